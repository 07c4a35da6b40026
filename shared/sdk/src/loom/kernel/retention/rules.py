"""Decisions about sets of ended executions: which have expired, and their deletion (I45, I46)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from loom.errors import TooLarge
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.heads import LIVE, Head, Status
from loom.kernel.model.objects import ARCHIVE, ObjectName
from loom.kernel.model.pins import AUDIT_OWNER, Ties, is_in_force, why_pinned
from loom.kernel.model.store_limits import TOGETHER_MAX, Limits
from loom.kernel.model.tombstones import make_tombstone
from loom.kernel.rules.ancestor_pins import find_pinned_ancestors
from loom.kernel.rules.budgets import forget_budgets
from loom.kernel.rules.fleet import DAY_MS, list_purges
from loom.kernel.rules.outcomes import STOPPED, release_edges
from loom.kernel.store.change import Change, RemovePointer, TxContext, UseValues, Write, WriteHead, WriteTombstones
from loom.kernel.store.flow_control import list_lane_removals
from loom.kernel.store.view import View
from loom.kernel.text.debts import why_indebted, why_owing

PAGE_EVENTS, PAGE_LOG_BYTES = 20_000, 64 << 20
"""A page ends when its logs have this much together, so that deleting it takes a fraction of a call's timeout."""

COUNT_MAX = 1_000_000
PURGED_TOMBSTONES = 2_000
WAITING = "it has unread messages that wait for the next run of its id"
LISTED_OBJECTS = 100


def list_ended_workflows(view: View, call: c.ListEndedWorkflows, limits: Limits) -> c.EndedWorkflows:
    """Return a page of the workflows that have ended executions."""
    return c.EndedWorkflows(items=view.ended_workflows(call))


def list_ended(view: View, call: c.ListEnded, limits: Limits) -> c.Candidates:
    """Return a page of ended executions, each with the reason why it is pinned."""
    found = view.ended(call)
    page, now = tuple(fit_logs(found)), view.now()
    pinned = find_pinned(view, page, view.ties(page), now)
    is_last = len(page) == len(found) < call.limit
    items = tuple(c.Candidate(head=head, pinned=pinned.get(head.row_id)) for head in page)
    return c.Candidates(items=items, after=None if is_last else page[-1].row_id)


def fit_logs(heads: Sequence[Head]) -> Iterator[Head]:
    """Yield the first heads, whose logs fit into a page."""
    events = size = 0
    for head in heads:
        if events >= PAGE_EVENTS or size >= PAGE_LOG_BYTES:
            return
        events, size = events + head.last_seq, size + head.log_bytes
        yield head


def count_ended(view: View, call: c.CountEnded, limits: Limits) -> c.EndedCount:
    """Count ended executions, up to COUNT_MAX."""
    return view.count_ended(call, COUNT_MAX)


def delete_ended(view: View, call: c.DeleteEnded, tx: TxContext) -> Change:
    """Delete each execution that has ended, is as the caller saw it, and is not pinned."""
    seen = locate_logs(view, call)
    heads = [head for head, _ in seen]
    ties = view.ties(heads)
    reasons = find_pinned(view, heads, ties, tx.now) | {
        head.row_id: why for head, log in seen if (why := why_changed(head, log))
    }
    going = [head for head in heads if head.row_id not in reasons]
    there = {head.incarnation for head in heads}
    deletions = c.Deletions(
        kept=tuple(c.KeptLog(incarnation=h.incarnation, why=reasons[h.row_id]) for h in heads if h.row_id in reasons),
        gone=tuple(log.incarnation for log in call.items if log.incarnation not in there),
    )
    return Change(list_deletions(view, going, ties, tx.now, call.reason), deletions)


def list_deletions(
    view: View, going: Sequence[Head], ties: dict[int, Ties], now: Instant, reason: str
) -> tuple[Write, ...]:
    """Return the writes that delete these executions."""
    as_child = [edge for head in going for edge in ties[head.row_id].as_child]
    emptied = release_edges(view, as_child, STOPPED | LIVE, {head.row_id for head in going})
    tombstones = WriteTombstones(
        tuple(make_tombstone(head, now, reason) for head in going),
        tuple(edge for head in going for edge in ties[head.row_id].as_parent),
    )
    return (*emptied, tombstones, *list_lane_removals(going)) if going else ()


def why_changed(head: Head, log: c.SeenLog) -> str | None:
    """Return how the execution differs from an ended one with this log, or None."""
    if not head.ended:
        return f"{head.execution_id} is {head.display_status}: only ended executions can be deleted"
    if head.last_seq != log.last_seq:
        return f"{head.execution_id} has {head.last_seq} events now, not {log.last_seq}"
    return None


def postpone(view: View, call: c.Postpone, tx: TxContext) -> Change:
    """Remember when to list each execution again. Those that are not pinned any more stay as they are."""
    heads = [head for head, _ in locate_logs(view, call) if head.ended]
    ties = view.ties(heads)
    pinned = find_pinned(view, heads, ties, tx.now)
    writes = tuple(
        WriteHead(replace(head, postponed_until=choose_next_look(head, ties[head.row_id], tx.now)))
        for head in heads
        if head.row_id in pinned
    )
    return Change(writes, c.Postponed(count=len(writes)))


def choose_next_look(head: Head, ties: Ties, now: Instant) -> Instant:
    """Return when a pinned execution may be free, but at most a day from now.

    The removal of an operator's pin ends the postponement. Nothing does so for a relative or a finding, so the time
    between two looks doubles.
    """
    pins = [pin for pin in ties.pins if pin.owner != AUDIT_OWNER and is_in_force(pin, now)]
    waits_ms = [DAY_MS if pin.expiry is None else pin.expiry - now for pin in pins]
    return Instant(now + min(DAY_MS, max(waits_ms, default=now - (head.ended_at or now))))


def locate_logs(view: View, call: c.DeleteEnded | c.Postpone | c.EraseExecutions) -> list[tuple[Head, c.SeenLog]]:
    """Return the executions that still exist, each once. Raises TooLarge if the call names too many."""
    if len(call.items) > TOGETHER_MAX:
        raise TooLarge(f"the call names {len(call.items)} executions: send at most {TOGETHER_MAX} at a time")
    named = ((view.head_named(call.namespace, log.execution_id), log) for log in call.items)
    found = {head.row_id: (head, log) for head, log in named if head and is_seen(head, log)}
    return list(found.values())


def is_seen(head: Head, log: c.SeenLog) -> bool:
    """Return whether this is the execution that the caller saw, and not its tombstone or a later one with its id."""
    return head.incarnation == log.incarnation and head.status is not Status.DELETED


def find_pinned(view: View, heads: Sequence[Head], ties: dict[int, Ties], now: Instant) -> dict[int, str]:
    """Return the reason of each execution that retention must keep, by `row_id`."""
    pinned = find_pinned_ancestors(view, heads, now)
    pinned |= {head.row_id: reason for head in heads if (reason := why_indebted(head))}
    return pinned | find_needed(view, heads, ties, now)


def find_needed(view: View, heads: Sequence[Head], ties: dict[int, Ties], now: Instant) -> dict[int, str]:
    """Return the reason of each execution that an erasure must keep, too, by `row_id`."""
    wanted = {edge.parent.incarnation for each in ties.values() for edge in each.as_child}
    parents = view.heads_of(sorted(wanted)) if wanted else {}
    pinned = dict.fromkeys(_list_with_waiting_messages(view, heads), WAITING)
    pinned |= {head.row_id: reason for head in heads if (reason := why_owing(head))}
    for row_id, each in ties.items():
        as_child = [(edge, parents.get(edge.parent.incarnation)) for edge in each.as_child]
        if reason := why_pinned(as_child, each.as_parent, each.pins, now):
            pinned[row_id] = reason
    return pinned


def _list_with_waiting_messages(view: View, heads: Sequence[Head]) -> list[int]:
    """Return the `row_id` of each run whose messages wait for its successor. Only a request may delete these."""
    last_runs = [head for head in heads if head.is_serial and not head.is_renamed]
    pending = view.pending_items(last_runs) if last_runs else {}
    return [row_id for row_id, items in pending.items() if items.inbox_seq and view.messages_for_next_run(row_id)]


def purge(view: View, call: c.Purge, tx: TxContext) -> Change:
    """Delete old tombstones and unused values. Report whether there may be more, and which objects can be deleted."""
    if max(len(call.deleted), len(call.archived)) > TOGETHER_MAX:
        raise TooLarge(f"the call names more than {TOGETHER_MAX} objects: send less at a time")
    tombstones, values = list_purges(tx, PURGED_TOMBSTONES)
    removed = (RemovePointer(name.namespace, name.digest, values.before) for name in _sort(call.deleted))
    named = {*call.deleted, *call.archived}
    unused = [name for name in view.unused_objects(values.before, LISTED_OBJECTS + len(named)) if name not in named]
    purged = c.Purged(more=view.has_more(tombstones, values), objects=tuple(unused[:LISTED_OBJECTS]))
    forgotten = (tombstones, values) if named else (tombstones, values, forget_budgets(tx.now))
    return Change((*_keep_for_archive(view, call.archived), *removed, *forgotten), purged)


def _keep_for_archive(view: View, names: Sequence[ObjectName]) -> Iterator[UseValues]:
    for namespace in sorted({name.namespace for name in names}):
        digests = tuple(name.digest for name in _sort(names) if name.namespace == namespace)
        if stored := view.stored_values(namespace, digests):
            yield UseValues(ARCHIVE, namespace, stored)


def _sort(names: Sequence[ObjectName]) -> list[ObjectName]:
    """Return each name once, in the order in which values are locked."""
    return sorted(set(names), key=lambda name: (name.digest, name.namespace))
