"""The invariants that an execution's rows must keep in any interleaving, whatever the oracle says (invariants.md)."""

from __future__ import annotations

from collections.abc import Iterator

from loom.ids import Token
from loom.kernel.model.events import Event
from loom.kernel.model.fold import fold
from loom.kernel.model.heads import ENDED, Head, Status
from tests.fixtures.kernel.drift import why_drifted
from tests.fixtures.kernel.scripts import check_log
from tools.drills.interleavings.tables import Tables


def why_broken(before: Tables, after: Tables) -> str | None:
    """Return the first invariant that the rows break, or None. Rows that were damaged before aren't checked."""
    if any(_list_violations(before, before)):
        return None
    return next(_list_violations(before, after), None)


def _list_violations(before: Tables, after: Tables) -> Iterator[str]:
    tokens = {(head.execution_id, head.link): head.token for head in before.heads.values()}
    for number, head in after.heads.items():
        log = after.events[number]
        if head.token < tokens.get((head.execution_id, head.link), Token(0)):
            yield f"I19: the token of {head.execution_id} decreased"
        if head.status is Status.DELETED:
            if log:
                yield f"I46: the tombstone {head.execution_id} has events"
            continue
        yield from _check_log(head, log)
        yield from _check_messages(head, after)
        yield from _check_grants(head, log, after)
    yield from _check_edges(after)


def _check_log(head: Head, log: list[Event]) -> Iterator[str]:
    if [event.seq for event in log] != list(range(1, head.last_seq + 1)):
        yield f"I1: the sequences of {head.execution_id} have a gap"
    drifted = why_drifted(head, fold(log))
    if drifted:
        yield f"I8: of {head.execution_id}, {drifted}"
    try:
        check_log(log)
    except AssertionError as error:
        yield f"{str(error).splitlines()[0]} in {head.execution_id}"


def _check_messages(head: Head, after: Tables) -> Iterator[str]:
    runs = [number for number, run in after.heads.items() if run.chain == head.chain]  # the next run takes the rows
    consumed = sorted(row.consumed_at_seq for run in runs for row in after.inbox[run] if row.consumed_at_seq)
    if consumed != sorted(event.seq for run in runs for event in after.events[run] if event.kind == "MESSAGE_CONSUMED"):
        yield f"I16: the consumed messages of {head.execution_id} differ from those in its log"
    numbers = [message.inbox_seq for message in after.inbox[head.row_id]]
    if len(numbers) != len(set(numbers)):
        yield f"I16: two messages of {head.execution_id} have the same number"


_BUMPS = frozenset(
    {"EXECUTION_RESUMED", "EXECUTION_CANCELLED", "EXECUTION_FAILED", "MESSAGE_CONSUMED", "CHILD_OUTCOME"}
)


def _check_grants(head: Head, log: list[Event], after: Tables) -> Iterator[str]:
    """Check that a recorded grant, or an event that bumps the token, introduced every fence."""
    granted = {grant.token for grant in after.grants[head.row_id]}
    fence = log[0].fence if log else Token(0)
    for event in log:
        if event.fence != fence and event.fence not in granted and event.kind not in _BUMPS:
            yield f"I19: nobody was given the fence of {event.kind} in {head.execution_id}"
        fence = event.fence
    if len(granted) != len(after.grants[head.row_id]):
        yield f"I20: one token of {head.execution_id} was granted twice"


def _check_edges(after: Tables) -> Iterator[str]:
    for edge in after.edges:
        child = after.head_of(edge.child.incarnation)
        parent = after.head_of(edge.parent.incarnation)
        if child is not None and child.status is not Status.DELETED:
            ended = child.status in ENDED and child.status is not Status.CONTINUED
            if ended != edge.ended:
                yield f"I41: the edge {edge.child_key} is {edge.status}, its child {child.status}"
        if parent is None or edge.consumed_at_seq is None:
            continue
        event = next((event for event in after.events[parent.row_id] if event.seq == edge.consumed_at_seq), None)
        if event is None or event.kind != "CHILD_OUTCOME":
            yield f"I17: the edge {edge.child_key} is consumed by no event"
