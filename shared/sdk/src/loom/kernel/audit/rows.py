"""The rows that an audit reads, and those in which it remembers how far it got and what it found."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Generic, NamedTuple, Protocol, TypeVar

from loom.ids import ExecutionId, ExecutionRef, Incarnation, Instant, Namespace, Sequence, Token, lenient_dataclass
from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.fold import Execution
from loom.kernel.model.heads import Head, Pin
from loom.kernel.model.log_digests import EMPTY_LOG
from loom.kernel.model.parks import EdgeStatus
from loom.kernel.model.pins import AUDIT_OWNER
from loom.kernel.store.change import Write
from loom.kernel.store.view import View

REPAIRS_SHOWN = 100

A = TypeVar("A")


class SequenceSum(NamedTuple):
    """The number of some events, and the sum of their sequences. It compares two sets without storing either."""

    number: int = 0
    total: int = 0

    def add(self, seq: Sequence) -> SequenceSum:
        return SequenceSum(self.number + 1, self.total + seq)


@lenient_dataclass
class AuditProgress:
    """Everything that the audit needs of the events that it has read, so that it need not read them again."""

    port_version: int  # of the server that read them
    fold: Execution = Execution()
    digest: str = EMPTY_LOG
    size: int = 0  # in bytes
    has_begun: bool = False  # so the execution can't be pending
    workflow: str | None = None
    ended_at: Instant | None = None
    result_digest: str | None = None
    children: int = 0
    outcomes: SequenceSum = SequenceSum()
    messages: SequenceSum = SequenceSum()
    approvals: int = 0  # requested, and not closed
    replay: int = 0  # the least replay number that its events need
    dangling_steps: tuple[str, ...] = ()
    faults: tuple[str, ...] = ()  # why the fold can't be trusted
    unknown_kind: str | None = None  # of the first event of a newer server


class Seal(NamedTuple):
    """The digest of a log up to `seq`, as an audit first read it."""

    seq: Sequence = Sequence(0)
    digest: str = EMPTY_LOG


@lenient_dataclass
class AuditRow:
    """The memory of the audits of one execution.

    `version` grows with each write, so that an audit of an older snapshot can't undo a repair or an acceptance. While
    a log is read again, `progress` is behind `seal`.
    """

    head: int
    version: int = 0
    incarnation: Incarnation | None = None  # a head's row is used again by a later execution with its id
    is_live: bool = False  # the log hadn't ended, so the continuous audit comes back
    seal: Seal = Seal()
    progress: AuditProgress | None = None
    findings: tuple[c.AuditFinding, ...] = ()  # open
    accepted: tuple[str, ...] = ()  # the evidence of suspect findings

    @property
    def pin(self) -> Pin | None:
        """The pin that the execution must have, or None."""
        return Pin(owner=AUDIT_OWNER, reason=summarize(self.findings[0])) if self.findings else None


def summarize(finding: c.AuditFinding) -> str:
    """Return the finding's class and evidence."""
    return f"{finding.code}: {finding.evidence}"


@lenient_dataclass
class AuditedHead:
    """A head and the totals of the rows beside it, from one statement.

    Without a `head`, it can't be read if there is an `execution`, and is missing otherwise.
    """

    number: int  # the head's `row_id`
    head: Head | None
    execution: ExecutionRef | None
    stored: AuditRow
    is_pinned: bool  # by the audit
    log_end: Sequence  # the greatest sequence of its events, or 0
    greatest_grant: Token
    children: int
    outcomes: SequenceSum  # where its edges say that the log has their outcomes
    messages: SequenceSum  # the same for its inbox
    has_unread: bool  # messages
    lost_child: str | None  # the key of an open edge whose child has no head, or only a tombstone
    is_attached: bool  # it has an open edge to an execution that it may not have started
    has_awaited: bool  # it has an edge that is marked as awaited, and whose outcome isn't consumed
    approvals: int  # its rows that are open, or were until its head ended
    lost_values: int  # large values that it is recorded to use, and that aren't stored


class ParentEdge(NamedTuple):
    """An edge as its child sees it. `outcome_digest` stands for the outcome, which may be large."""

    child: Incarnation
    parent: ExecutionRef
    child_key: str
    status: EdgeStatus
    outcome_digest: str | None
    is_consumed: bool


class Wanted(NamedTuple):
    """Up to `limit` events of a head, after the sequence `after`."""

    head: int
    after: Sequence
    limit: int


@dataclass(frozen=True, slots=True)
class Remembered(Generic[A]):
    """The response of an audit, and what the store remembers of it in a transaction of its own.

    A row is only written if it follows the stored version. If one of `needed` isn't, the store audits again.
    """

    answer: A
    rows: tuple[AuditRow, ...]
    needed: frozenset[int]
    cursor: tuple[c.AuditLane, int] | None = None


@dataclass(frozen=True, slots=True)
class WriteAudit(Write):
    """Insert the row, or replace it under the next version. Set or remove the pin of its findings."""

    row: AuditRow


@dataclass(frozen=True, slots=True)
class WriteRepair(Write):
    head: int
    record: c.RepairRecord


class AuditView(View, Protocol):
    """A view with the reads of audits. Heads are named by their `row_id`, and each method is a single read."""

    def number_named(self, namespace: Namespace, execution_id: ExecutionId) -> int | None: ...

    def numbers_of(self, namespace: Namespace, incarnations: tuple[Incarnation, ...]) -> tuple[int, ...]: ...

    # The next three return up to `limit` numbers above `after`, in their order.

    def numbers_in_namespace(self, namespace: Namespace, after: int, limit: int) -> tuple[int, ...]:
        """Return heads of this namespace, without tombstones that have no events."""

    def numbers_in_lane(self, lane: c.AuditLane, after: int, limit: int) -> tuple[int, ...]:
        """Return the heads that the lane visits.

        `live`: those that are live by their status or their AuditRow, or have findings. `new`: all but tombstones.
        `all`: these, and every number that has events or findings.
        """

    def numbers_with_findings(self, namespace: Namespace | None, after: int, limit: int) -> tuple[int, ...]:
        """Return heads with open findings. None matches any namespace, and numbers without a head."""

    def subjects(self, numbers: tuple[int, ...]) -> tuple[AuditedHead, ...]:
        """Return a subject for each of these numbers, in their order."""

    def wanted_events(self, wanted: tuple[Wanted, ...]) -> tuple[tuple[int, Event], ...]:
        """Return a page of these events, each with its head, in the order of `wanted` (`loom.kernel.model.pages`)."""

    def parent_edges(self, children: tuple[Incarnation, ...]) -> tuple[ParentEdge, ...]: ...

    def unread_names(self, heads: tuple[int, ...]) -> tuple[tuple[int, str, str | None], ...]:
        """Return the head, name and key of the unread messages in these inboxes."""

    def lane_cursor(self, lane: c.AuditLane) -> int:
        """Return the last head that the lane has visited, or 0."""

    def repairs(self, head: int) -> tuple[c.RepairRecord, ...]:
        """Return the last REPAIRS_SHOWN, oldest first."""
