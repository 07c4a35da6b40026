"""The call with which a worker polls a queue for runnable executions."""

from __future__ import annotations

from loom.ids import (
    GrantSecret,
    Namespace,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.call import Call
from loom.kernel.calls.leases import Claimed


@lenient_dataclass
class Claims:
    items: tuple[Claimed, ...]


@strict_dataclass
class KindOfWork:
    """The executions of one workflow in one group, or without a group. `workflow_key`: its `name@version`."""

    workflow_key: str
    group: str | None = None


@strict_dataclass
class WorkerBacklog:
    """The steps that wait in a full worker. `priority`: their highest. `kinds`: those of that priority with many."""

    priority: int = 0
    kinds: tuple[KindOfWork, ...] = ()


@strict_dataclass
class ClaimRunnable(Call[Claims]):
    """Claim up to `max` runnable executions of `workflows` (`name@version`), oldest first.

    A higher priority goes first, and groups take turns within their limits. A paused queue has none.

    To retry the call, send the same grant secret. You get the executions that it still holds.

    `wait_ms`: how long the service may wait for an execution before it returns an empty list.

    `replay`: the newest set of replay rules that the worker knows. It gets no executions with a newer set, and short
    logs come with the response. Leave it out if your engine does not replay Loom's logs, and you get all executions.

    `quarantined`: claim only executions whose last claims all ended without progress. Run each in a process of its own,
    because it may have killed its workers. Without this flag they are never claimed.

    `tails_from`: a log with at least this many events comes from its last answered park on, for a worker that keeps
    parked workflows in memory. Older stores reject it, so wait for the gate `replay-5`.

    `cancelled`: claim only parents with open children that nobody has claimed since their cancel request, also beyond
    a `running` limit. Cancel their children and release them, but begin no step. This call never waits, and needs the
    gate `replay-8`.

    `spares_expired`: leave executions whose lease has expired to their last owners. Send it for some seconds after an
    outage, because these may have results to record. It needs the gate `replay-8`.

    `backlog`: claim nothing of a lower priority, and nothing of the backlog's kinds at the same priority. If nothing
    else is runnable, claim one such execution that has a cancel request. This call never waits, and needs the gate
    `replay-9`.
    """

    namespace: Namespace
    queue: str
    workflows: tuple[str, ...]
    max: int
    grant_secret: GrantSecret
    owner: str
    ttl_ms: int = 10_000
    wait_ms: int = 0
    replay: int | None = None
    quarantined: bool = False
    tails_from: int | None = None
    cancelled: bool = False
    spares_expired: bool = False
    backlog: WorkerBacklog | None = None
