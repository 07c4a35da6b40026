"""Queries for people: who owned an execution, why it doesn't progress, and what needs action."""

from __future__ import annotations

from dataclasses import field

from loom.ids import ExecutionId, ExecutionRef, Instant, Namespace, Sequence, Token, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Query
from loom.kernel.calls.failing import FailureGroup
from loom.kernel.events import Event
from loom.kernel.heads import GrantRow, Head, RefusalRow
from loom.kernel.parks import Edge
from loom.kernel.records import Meta


@lenient_dataclass
class Ownership:
    """The history of ownership, by token.

    `grants`: changes of ownership without an event. `writes`: which events were written under each token.
    `refusals`: late writes that were rejected.
    """

    token: Token
    owner: str | None
    lease_until: Instant | None
    grants: tuple[GrantRow, ...]
    refusals: tuple[RefusalRow, ...]
    writes: tuple[Writes, ...]
    head: int = field(default=0, compare=False, metadata={"hidden": True})


@strict_dataclass
class ReadOwnership(Query[Ownership]):
    namespace: Namespace
    execution_id: ExecutionId


@lenient_dataclass
class TokenRecord:
    """One token, its owner and its events. `first_seq` is null if nothing was written under it."""

    token: Token
    display: str
    rule: str
    owner: str | None
    at: Instant | None
    first_seq: Sequence | None
    last_seq: Sequence | None
    events: int
    refused: tuple[RefusalRow, ...]


@lenient_dataclass
class Writes:
    """The events written under a token: the first and last sequence, and their number."""

    token: Token
    first_seq: Sequence
    last_seq: Sequence
    count: int


@lenient_dataclass
class Reason:
    """One reason why an execution does not progress. The `code` is stable, and decides which other fields are set.

    `text` is the reason in words, without its subject: "sleeps for another 3m04s". `execution` is the child that the
    execution waits for. With `no-worker`, `count` is the number of workers that are too old for its replay rules.
    """

    code: str
    text: str = ""
    execution: ExecutionRef | None = None
    key: str | None = None  # of a child or a message
    message: str | None = None  # the name of a message
    owner: str | None = None  # of a lease or a pin
    detail: str | None = None
    since: Instant | None = None
    until: Instant | None = None
    count: int | None = None  # of `total`, if there is one
    total: int | None = None
    pollers: int | None = None  # workers that ask for quarantined executions like this one


@lenient_dataclass
class Cause:
    """A child that the execution waits for, and what it waits for itself. Direct children have the `depth` 1."""

    depth: int
    head: Head
    reasons: tuple[Reason, ...]


@lenient_dataclass
class Why:
    """The reasons why an execution does not progress.

    `causes`: the children that it waits for, each after its parent. `culprit`: the execution that holds up the others.
    `sentence` explains this in words. `next` says how the culprit continues, or what you have to do.
    """

    now: Instant
    head: Head
    reasons: tuple[Reason, ...]
    causes: tuple[Cause, ...]
    culprit: ExecutionRef
    sentence: str
    next: str

    @property
    def explained(self) -> tuple[Cause, ...]:
        """The execution asked about, at depth 0, and the causes below it."""
        return Cause(depth=0, head=self.head, reasons=self.reasons), *self.causes


@strict_dataclass
class ReadWhy(Query[Why]):
    """Explain why an execution does not progress, down to the child that holds it up."""

    namespace: Namespace
    execution_id: ExecutionId


@lenient_dataclass
class Story:
    """Everything about one execution, from a single snapshot.

    `records` has an entry for each token. `children` are the first ones, `events` the last ones.
    """

    why: Why
    own_meta: Meta = Meta()
    records: tuple[TokenRecord, ...]
    children: tuple[Edge, ...]
    events: tuple[Event, ...]


@strict_dataclass
class ReadStory(Query[Story]):
    """Read everything about one execution at once: reasons, owners, children and the last `limit` events.

    `brief`: leave out children, events and which token wrote them. The call then takes as long for any log.
    """

    namespace: Namespace
    execution_id: ExecutionId
    limit: int = 100
    brief: bool | None = None


@lenient_dataclass
class Need:
    """Executions that need the same action from you. `more`: there may be more than `count`.

    `since`: when the first of them began to wait. `oldest`: the few that have waited longest. `workflow` is set if all
    have the same, `queue` if it is paused or has no worker for them.

    `failure`: their error, if the code is `failed` or `blocked`. `message`: always null, because an execution that
    listens for a message needs no action.

    `schedule`: the name of the first of `count` schedules that need action. `oldest` then has at most the execution
    that holds it up.
    """

    code: str
    text: str
    namespace: Namespace
    workflow: str | None = None
    queue: str | None = None
    message: str | None = None
    key: str | None = None  # of the approval that the first of `oldest` waits for
    schedule: str | None = None
    count: int
    more: bool
    since: Instant
    oldest: tuple[ExecutionRef, ...]
    failure: FailureGroup | None = None


@lenient_dataclass
class Needs:
    """Executions that need action. `others` is a sentence about those that continue by themselves.

    `other_failures`: the groups that need no action, because they are children whose parents got the error, or because
    their latest failure is more than three days old. `is_partial`: the store is still finding the causes of some
    failures, which are missing. Ask again.
    """

    now: Instant
    items: tuple[Need, ...]
    others: str
    other_failures: tuple[FailureGroup, ...] = ()
    is_partial: bool = False


@strict_dataclass
class ListNeeds(Query[Needs]):
    """List executions that need action, in all namespaces.

    They have a finding of the audit, are blocked, have failed, have no worker, are overdue or wait for an approval.
    Paused queues and schedules in trouble are listed, too, perhaps without executions.
    The call reads a limited number of rows, however many executions there are.
    """


@strict_dataclass
class ListNamespaceNeeds(Query[Needs]):
    """List the executions of one namespace that need action."""

    namespace: Namespace


@lenient_dataclass
class HeldGroup:
    """A group whose executions wait for its limits. `count`: how many of the queue's `limited` ones it has.

    `running`: its limit of running executions, if it has one. `open`: its limit of open ones.
    """

    group: str
    count: int
    running: int | None = None
    open: int | None = None


@lenient_dataclass
class Backlog:
    """A queue and the number of executions that wait in it for a worker. `more`: there may be more than `waiting`.

    `oldest` has been claimable since `since`. `text` explains why no worker has claimed it.

    `limited`: how many others wait for a limit of their group, or for the end of a pause. `more_limited`: there may be
    more of these. `paused_at`: since when the queue is paused, or null. `paused_by`: by whom.
    `held`: the ten groups that have most of the `limited` ones, unless the queue is paused.
    """

    namespace: Namespace
    queue: str
    waiting: int
    more: bool
    oldest: ExecutionRef | None = None
    since: Instant | None = None
    text: str = ""
    limited: int = 0
    more_limited: bool = False
    held: tuple[HeldGroup, ...] = ()
    paused_at: Instant | None = None
    paused_by: str | None = None


@lenient_dataclass
class Queues:
    """The queues. `hint_since`: when the oldest hint that is still in the outbox was written."""

    now: Instant
    items: tuple[Backlog, ...]
    hint_since: Instant | None


@strict_dataclass
class ListQueues(Query[Queues]):
    """List the queues of all namespaces that are paused or have executions, and how long the oldest has waited."""
