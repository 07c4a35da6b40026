"""Calls that claim an execution, and renew or end its lease."""

from __future__ import annotations

from loom.ids import (
    Credential,
    ExecutionId,
    GrantSecret,
    Incarnation,
    Instant,
    Namespace,
    SeenIncarnation,
    Token,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.append import PendingWork
from loom.kernel.calls.call import Call, Query
from loom.kernel.calls.start import StartIfAbsent
from loom.kernel.model.heads import Head


@lenient_dataclass
class Claimed:
    """A claimed execution. Only the responses to claims contain the grant secret.

    `log`: the whole log or its tail, if it came with the response. It is the JSON text that ReadEvents would return,
    and not a part of this response, because older clients don't read payloads in it.

    `pending`: the work that waits for the new owner, as after an append. Only polls with `replay` get it.
    """

    credential: Credential
    lease_until: Instant
    ttl_ms: int
    head: Head
    log: str | None = None
    pending: PendingWork | None = None


@strict_dataclass
class Claim(Call[Claimed]):
    """Claim one execution, if it still has the incarnation and token that the caller saw (I24).

    With a `start`, you need not have seen it: claim the execution if it exists, or start it with this owner. A
    `delay_ms` then has no effect. While a limit of its group or a pause holds it, the call fails with `not-yet`.

    `takes_back`: you were the owner with this `token`, and have outlived your lease. The lost claim then doesn't count
    towards quarantine, and no delay applies. Older stores reject it, so wait for the gate `replay-8`.

    To retry the call, send the same grant secret.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation | None = None
    token: Token | None = None
    start: StartIfAbsent | None = None
    grant_secret: GrantSecret
    owner: str
    ttl_ms: int
    takes_back: bool = False


@lenient_dataclass
class Renewed:
    lease_until: Instant
    ttl_ms: int
    pending: PendingWork


@strict_dataclass
class Renew(Call[Renewed]):
    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential
    ttl_ms: int


@lenient_dataclass
class BatchRenewed:
    """One item for each credential, in the same order. It is null if this lease was not renewed."""

    items: tuple[Renewed | None, ...]


@strict_dataclass
class RenewBatch(Call[BatchRenewed]):
    """Renew several leases of a worker, each independently of the others.

    Leases that the worker has lost are skipped, as are executions that another call is writing to. Send `renew` for a
    skipped lease: it waits for the other call, or returns the reason.
    """

    namespace: Namespace
    credentials: tuple[Credential, ...]  # 1 to 1000, each execution once
    ttl_ms: int


@lenient_dataclass
class NewsItem:
    """Work that waits for the owner of one execution. `pending` is null if the owner has lost the execution.

    Send `mark` with the next request, so that the same work is not reported again.
    """

    execution_id: ExecutionId
    pending: PendingWork | None
    mark: str


@lenient_dataclass
class News:
    """The executions with new pending work, and those that their owner has lost. The others are left out."""

    items: tuple[NewsItem, ...]


@strict_dataclass
class Watched:
    """One execution that a worker owns. `mark`: the one from the last response that listed it."""

    execution_id: ExecutionId
    incarnation: Incarnation
    token: Token
    mark: str | None = None


@strict_dataclass
class ReadNews(Query[News]):
    """Read new work for running executions: messages, ended children and cancel requests. Also lists lost executions.

    `wait_ms`: how long the service may wait for new work before it returns an empty list. This call renews no lease.
    """

    namespace: Namespace
    items: tuple[Watched, ...]  # 1 to 1000
    wait_ms: int = 0


@lenient_dataclass
class Released:
    token: Token


@strict_dataclass
class Release(Call[Released]):
    """Release the lease, so that another worker can claim the execution. The claim doesn't count towards quarantine.

    `delay_ms`: how long nobody can claim it.

    `failure`: why the worker could not run the execution, for example because its process died or the log is damaged.
    Then the claim counts, and the third failure in a row without progress blocks the execution.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential
    delay_ms: int | None = None
    failure: str | None = None


@strict_dataclass
class Evict(Call[Released]):
    """Take a running execution from its worker, if `token` is still current. Another worker can then claim it.

    The log records the reason, in an ANNOTATED event with the payload `{"evicted": owner, "reason"}`.

    For a quarantined execution without a worker, this lifts the quarantine, and the owner is null.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    token: Token
    reason: str | None = None
