"""The call with which a worker polls a queue for runnable executions."""

from __future__ import annotations

from loom.ids import (
    GrantSecret,
    Namespace,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.call import Call
from loom.kernel.calls.jobs import BegunJob, JobStart
from loom.kernel.calls.leases import Claimed


@lenient_dataclass
class Claims:
    items: tuple[Claimed, ...]
    """The executions that you now own. The list is empty if none became runnable in time."""
    begun: tuple[BegunJob, ...] = ()
    """The new jobs among your `starts` whose step the store has recorded as started. You own them, too."""

    @property
    def count(self) -> int:
        return len(self.items) + len(self.begun)


@strict_dataclass
class KindOfWork:
    """The executions of one workflow in one group, or without a group."""

    workflow_key: str
    """The workflow's `name@version`."""
    group: str | None = None
    """The group, such as a tenant.

    The groups of a queue take turns, and may have limits. Children and next runs inherit it.
    """


@strict_dataclass
class WorkerBacklog:
    """The steps that wait in a full worker."""

    priority: int = 0
    """The highest priority among the waiting steps."""
    kinds: tuple[KindOfWork, ...] = ()
    """The kinds of work that have many waiting steps at this priority."""


@strict_dataclass
class ClaimRunnable(Call[Claims]):
    """Claim up to `max` runnable executions of `workflows` (`name@version`), oldest first.

    A higher priority goes first, and groups take turns within their limits. A paused queue has none.

    To retry the call, send the same grant secret. You get the executions that it still owns.
    """

    namespace: Namespace
    queue: str
    """The queue to claim from."""
    workflows: tuple[str, ...]
    """The workflows that you can run, each as `name@version`."""
    max: int
    """The most executions to claim."""
    grant_secret: GrantSecret
    """A secret of at least 128 random bits, which the claimer chooses and its credential repeats."""
    owner: str
    """The name of your worker, which people see."""
    ttl_ms: int = 10_000
    """How long the lease lasts from now, in milliseconds."""
    wait_ms: int = 0
    """How long the service may wait for an execution before it returns an empty list."""
    replay: int | None = None
    """The newest set of replay rules that the worker knows.

    It gets no executions with a newer set, and short logs come with the response. Leave it out if your engine does not
    replay Loom's logs, and you get all executions.
    """
    quarantined: bool = False
    """Claim only executions whose last claims all ended without progress.

    Run each in a process of its own, because it may have killed its workers. Without this flag they are never claimed.
    """
    tails_from: int | None = None
    """A log with at least this many events comes from its last answered park on, for a worker that keeps parked
    workflows in memory.
    """
    cancelled: bool = False
    """Claim only parents with open children that nobody has claimed since their cancel request, also beyond a `running`
    limit. Cancel their children and release them, but begin no step. This call never waits.
    """
    spares_expired: bool = False
    """Leave executions whose lease has expired to their last owners.

    Send it for some seconds after an outage, because these may have results to record.
    """
    backlog: WorkerBacklog | None = None
    """Claim nothing of a lower priority, and nothing of the backlog's kinds at the same priority.

    If nothing else is runnable, claim one such execution that has a cancel request. This call never waits.
    """
    starts: tuple[JobStart, ...] = ()
    """The jobs among the workflows whose new executions the store may begin, as in an exchange.

    This needs `replay`, and has no effect with `quarantined`, `cancelled` or `backlog`. A retry returns all in `items`.
    """
