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
    """A claimed execution. Only the responses to claims contain the grant secret."""

    credential: Credential
    lease_until: Instant
    """When the lease expires, in milliseconds since 1970."""
    ttl_ms: int
    """How long the lease lasts from now, in milliseconds."""
    head: Head
    """The current state of the execution."""
    log: str | None = None
    """The whole log or its tail, if it came with the response.

    It is the JSON text that ReadEvents would return, and not a part of this response, because older clients don't read
    payloads in it.
    """
    pending: PendingWork | None = None
    """The work that waits for the new owner, as after an append. Only polls with `replay` get it."""


@strict_dataclass
class Claim(Call[Claimed]):
    """Claim one execution, if it still has the incarnation and token that the caller saw (I24).

    With a `start`, you need not have seen it: claim the execution if it exists, or start it with this owner. A
    `delay_ms` then has no effect. While a limit of its group or a pause holds it, the call fails with `not-yet`.

    To retry the call, send the same grant secret.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation | None = None
    token: Token | None = None
    """The fence token that you saw. The claim fails if it has changed."""
    start: StartIfAbsent | None = None
    """How to start the execution if it doesn't exist."""
    grant_secret: GrantSecret
    """A secret of at least 128 random bits, which the claimer chooses and its credential repeats."""
    owner: str
    """The name of your worker, which people see."""
    ttl_ms: int
    """How long the lease lasts from now, in milliseconds."""
    takes_back: bool = False
    """You were the owner with this `token`, and have outlived your lease.

    The lost claim then doesn't count towards quarantine, and no delay applies.
    """


@lenient_dataclass
class Renewed:
    lease_until: Instant
    """When the lease expires, in milliseconds since 1970."""
    ttl_ms: int
    """How long the lease lasts from now, in milliseconds."""
    pending: PendingWork
    """Work that waits for the owner: messages, ended children or a cancel request."""


@strict_dataclass
class Renew(Call[Renewed]):
    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential
    ttl_ms: int
    """How long the lease lasts from now, in milliseconds."""


@lenient_dataclass
class BatchRenewed:
    """One item for each credential, in the same order. It is null if this lease was not renewed."""

    items: tuple[Renewed | None, ...]
    """One item for each credential, in the same order. It is null if this lease wasn't renewed."""


@strict_dataclass
class RenewBatch(Call[BatchRenewed]):
    """Renew several leases of a worker, each independently of the others.

    Leases that the worker has lost are skipped, as are executions that another call is writing to. Send `renew` for a
    skipped lease: it waits for the other call, or returns the reason.
    """

    namespace: Namespace
    credentials: tuple[Credential, ...]  # 1 to 1000, each execution once
    """The credentials of the leases to renew, each execution once."""
    ttl_ms: int
    """How long the lease lasts from now, in milliseconds."""


@lenient_dataclass
class NewsItem:
    """Work that waits for the owner of one execution. `pending` is null if the owner has lost the execution.

    Send `mark` with the next request, so that the same work is not reported again.
    """

    execution_id: ExecutionId
    pending: PendingWork | None
    """Work that waits for you, or null if you have lost the execution."""
    mark: str
    """Send this with the next request, so that the same work isn't reported again."""


@lenient_dataclass
class News:
    """The executions with new pending work, and those that their owner has lost. The others are left out."""

    items: tuple[NewsItem, ...]
    """The executions that have new work, and those that you have lost."""


@strict_dataclass
class Watched:
    """One execution that a worker owns."""

    execution_id: ExecutionId
    incarnation: Incarnation
    token: Token
    mark: str | None = None
    """The mark from the last response that listed the execution."""


@strict_dataclass
class ReadNews(Query[News]):
    """Read new work for running executions: messages, ended children and cancel requests.

    Also lists lost executions.
    """

    namespace: Namespace
    items: tuple[Watched, ...]  # 1 to 1000
    """The executions that you own."""
    wait_ms: int = 0
    """How long the service may wait for new work before it returns an empty list. This call renews no lease."""


@lenient_dataclass
class Released:
    token: Token


@strict_dataclass
class Release(Call[Released]):
    """Release the lease, so that another worker can claim the execution. The claim doesn't count towards quarantine."""

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential
    delay_ms: int | None = None
    """The time for which no worker may claim the execution."""
    failure: str | None = None
    """Why the worker could not run the execution, for example because its process died or the log is damaged.

    Then the claim counts, and the third failure in a row without progress blocks the execution.
    """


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
    """The fence token that you saw. The call fails if it has changed."""
    reason: str | None = None
    """Why you take the execution away. The log records it."""
