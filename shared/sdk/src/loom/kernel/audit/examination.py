"""The audit of a set of executions. It takes the same few reads however many there are."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import TypeVar

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.audit.checks import Difference, Facts, compare, list_log_faults
from loom.kernel.audit.deadlocks import find_circles
from loom.kernel.audit.flow_control import find_lost_lanes
from loom.kernel.audit.log_reader import NOTHING_READ, SHOWN_MAX, advance, choose_beginning, renew_seal
from loom.kernel.audit.rows import AuditedHead, AuditProgress, AuditRow, AuditView, Wanted
from loom.kernel.model.heads import ENDED, Head, Status
from loom.kernel.model.parks import MessageWait

EVENTS_MAX = 10_000
"""The limit of events that one call reads. With more, it would delay the server's other requests for too long."""

K = TypeVar("K")
T = TypeVar("T")


@dataclass(slots=True)
class Examined:
    """The audit of one execution. `row`: what to remember. `facts`: None unless its log could be compared."""

    subject: AuditedHead
    row: AuditRow
    verdict: c.AuditVerdict
    events: int  # read in this call
    size: int  # of these, in bytes
    facts: Facts | None

    @property
    def is_news(self) -> bool:
        """Whether `row` or its pin differs from what is stored."""
        return self.row.version != self.subject.stored.version


@dataclass(slots=True)
class Reading:
    """An execution, and where the audit continues to read its log."""

    subject: AuditedHead
    row: AuditRow
    progress: AuditProgress

    @classmethod
    def of(cls, subject: AuditedHead, *, full: bool = False) -> Reading:
        row = read_row(subject)
        return cls(subject, row, choose_beginning(row, subject.log_end, full=full))

    @property
    def head(self) -> Head | None:
        """The head, unless it is missing, unreadable or a tombstone. Then the log isn't read."""
        head = self.subject.head
        return None if head is None or head.status is Status.DELETED else head

    @property
    def unread(self) -> int:
        """An upper bound for the number of events that are left to read."""
        return 0 if self.head is None else self.subject.log_end - self.progress.fold.last_seq


def read_row(subject: AuditedHead) -> AuditRow:
    """Return what is remembered of this execution, and nothing of an earlier one that had its head's row."""
    stored, incarnation = subject.stored, subject.execution.incarnation if subject.execution else None
    if stored.incarnation == incarnation:
        return stored
    return AuditRow(head=subject.number, version=stored.version, incarnation=incarnation)


def examine(view: AuditView, readings: Sequence[Reading], *, events_max: int = EVENTS_MAX) -> list[Examined]:
    """Audit these executions, and read up to `events_max` events for it. The first that has new ones makes progress.

    All reads come before the work on their rows, because Postgres begins again after each read.
    """
    heads = [reading.head for reading in readings if reading.head is not None]
    wanted = tuple(_plan(readings, events_max))
    circles = find_circles(view, (each.head for each in readings if each.head and each.subject.is_attached))
    edges = view.parent_edges(tuple(head.incarnation for head in heads)) if heads else ()
    listening = tuple(reading.subject.number for reading in readings if _may_wait_for_message(reading))
    names = view.unread_names(listening) if listening else ()
    lanes = find_lost_lanes(view, heads)
    now = view.now()
    events = _group(view.wanted_events(wanted) if wanted else ())
    parents = _group((edge.child, edge) for edge in edges)
    unread = _group((number, (name, key)) for number, name, key in names)
    examined = []
    for reading in readings:
        subject, head, new = reading.subject, reading.head, events[reading.subject.number]
        progress = advance(reading.progress, reading.row.seal, new)
        facts = None
        if head is not None:
            circle, lost_lane = circles.get(head.incarnation, ()), lanes.get(head.row_id)
            facts = Facts(subject, head, progress, parents[head.incarnation], unread[head.row_id], circle, lost_lane)
        row, verdict, compared = _judge(reading, progress, facts, now)
        size = progress.size - reading.progress.size
        examined.append(Examined(subject, _number(subject, row), verdict, len(new), size, compared))
    return examined


def _plan(readings: Iterable[Reading], events_max: int) -> Iterator[Wanted]:
    for reading in readings:
        if limit := min(reading.unread, events_max):
            yield Wanted(reading.subject.number, reading.progress.fold.last_seq, limit)
            events_max -= limit


def _may_wait_for_message(reading: Reading) -> bool:
    """Return whether the inbox is needed. New events may be a park that the head doesn't show."""
    waits = reading.progress.fold.waits
    return reading.subject.has_unread and (reading.unread > 0 or any(isinstance(wait, MessageWait) for wait in waits))


def _group(pairs: Iterable[tuple[K, T]]) -> defaultdict[K, list[T]]:
    groups: defaultdict[K, list[T]] = defaultdict(list)
    for key, item in pairs:
        groups[key].append(item)
    return groups


def _judge(
    reading: Reading, progress: AuditProgress, facts: Facts | None, now: Instant
) -> tuple[AuditRow, c.AuditVerdict, Facts | None]:
    """Return the row to remember, the verdict, and the facts if the log was sound enough to be compared."""
    subject, row = reading.subject, reading.row
    if facts is not None:
        is_finished = progress.fold.last_seq >= subject.log_end
        is_live = not is_finished or progress.fold.status not in ENDED
        row = replace(row, progress=progress, seal=renew_seal(row.seal, progress), is_live=is_live)
        if not is_finished:
            return row, "unfinished", None
    else:
        row = replace(row, is_live=False)
    differences = list_log_faults(subject, row, progress)
    if differences:
        facts = None
    elif facts is not None and progress.unknown_kind is not None:
        return row, "unchecked", None  # findings of a newer server stay open
    elif facts is not None:
        differences = compare(facts)
    if differences or row.findings:
        left = (each for each in differences if each.evidence not in row.accepted)
        row = replace(row, findings=tuple(_build_finding(subject, row, each, now) for each in left))
    return row, "inconsistent" if row.findings else "consistent", facts


def _build_finding(subject: AuditedHead, row: AuditRow, difference: Difference, now: Instant) -> c.AuditFinding:
    progress = row.progress or NOTHING_READ
    return c.AuditFinding(
        code=difference.code,
        evidence=difference.evidence,
        found_at=next((earlier.found_at for earlier in row.findings if earlier.code == difference.code), now),
        execution=subject.execution,
        row=subject.number if subject.head is None else None,
        dangling_steps=progress.dangling_steps,
        open_waits=tuple(wait.id for wait in progress.fold.waits[:SHOWN_MAX]),
    )


def _number(subject: AuditedHead, row: AuditRow) -> AuditRow:
    """Give the row the next version if it has to be written. A number without anything to remember gets no row."""
    stored = subject.stored
    is_blank = not stored.version and row.progress is None and not row.findings
    is_stored = (is_blank or row == stored) and subject.is_pinned == bool(row.findings)
    return row if is_stored else replace(row, version=stored.version + 1)
