"""List the work that sweeps have to do. Each decision needs only heads and edges."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from itertools import chain

from loom.ids import Incarnation, Instant, Sequence, lenient_dataclass
from loom.kernel import calls as c
from loom.kernel.model.heads import LIVE, Head
from loom.kernel.model.parks import Edge, TimerWait, UnreadableWait, answer_from_children, children_of
from loom.kernel.model.store_limits import Limits
from loom.kernel.rules import budgets, pauses
from loom.kernel.rules.awaited import read_deciding_edges
from loom.kernel.rules.cancel_deadlines import is_cancel_overdue
from loom.kernel.store.view import UncheckedEdge, View

MEMBERS_MAX = 10_000
"""How many children the parents of one page may wait for in total. A single parent may wait for more."""

AMONG_TURNS = "0"
"""Begins a cursor that is a position in the waitlist of a pause. The number of an edge never begins with it."""


@dataclass(frozen=True, slots=True)
class Unmet:
    """A parent that can't continue yet, although these of its children have ended.

    `park_seq` is that of the park which the sweep saw, None if the parent was not parked.
    """

    parent: Incarnation
    park_seq: Sequence | None
    child_keys: tuple[str, ...]


@lenient_dataclass
class Looked(c.DueList):
    """A page, and the parents that the store need not check again until something changes."""

    unmet: tuple[Unmet, ...] = field(metadata={"hidden": True})


def list_due(view: View, call: c.ListDue, limits: Limits) -> c.DueList:
    """Return a page of executions that need the `kind` of work that the call names.

    The store finds candidates by an index, and each is checked here, so a page may be empty although others follow.
    """
    match call.kind:
        case "satisfied":
            return _add_outbox_age(view, _list_resumable(view, call))
        case "overdue":
            return _add_outbox_age(view, _list_heads(view, call))
        case _:
            return _list_heads(view, call)


def _add_outbox_age(view: View, page: c.DueList) -> c.DueList:
    since = view.oldest_hint()
    if since is None:
        return page
    return replace(page, outbox_age_ms=max(0, view.now() - since))


def _list_heads(view: View, call: c.ListDue) -> c.DueList:
    assert call.kind != "satisfied"
    after = int(call.cursor) if call.cursor else 0
    now = view.now()
    before = Instant(now - (call.grace_ms if call.kind == "overdue" else 0))
    heads = view.due(call.kind, after, call.limit, before)
    cursor = str(heads[-1].row_id) if len(heads) == call.limit else None
    if call.kind == "deadlines":
        # A pause may have stopped the time.
        deadlines = pauses.locate_deadlines(view, heads, now)
        heads = tuple(head for head in heads if _is_past(deadlines[head.row_id], now))
    found = tuple(due for head in heads if (due := _find_due(view, call, head, before, now)) is not None)
    return c.DueList(items=found, cursor=cursor)


def _list_resumable(view: View, call: c.ListDue) -> c.DueList:
    """Return the turns after pauses first, then the waits for budgets, and then the parents."""
    cursor = call.cursor or ""
    if cursor and not cursor.startswith(AMONG_TURNS):
        return _list_satisfied(view, int(cursor), call.limit)
    turns = view.once(pauses.list_turns, int(cursor) if cursor else -1, call.limit)
    items = tuple(due for _, due in turns)
    if len(turns) == call.limit:
        last_position, _ = turns[-1]
        return c.DueList(items=items, cursor=f"{AMONG_TURNS}{last_position}")
    items += view.once(budgets.list_admitted, (call.limit - len(items)) // 2)
    page = _list_satisfied(view, 0, call.limit - len(items))
    return replace(page, items=page.items + items)


def _find_due(view: View, call: c.ListDue, head: Head, before: Instant, now: Instant) -> c.Due | None:
    match call.kind:
        case "overdue":
            return _find_overdue(head, before, now)
        case "cancels":
            due = is_cancel_overdue(view, head, now)
            return c.Due(execution=head.ref, chain=head.chain, cancel_seq=head.cancel_seq) if due else None
        case "deadlines":
            due = head.cancel_seq is None and _is_past(head.deadline_at, before)
            return c.Due(execution=head.ref, chain=head.chain) if due else None
        case _:
            return _find_close(view, head)


def _is_past(instant: Instant | None, before: Instant) -> bool:
    return instant is not None and instant <= before


def _find_overdue(head: Head, before: Instant, now: Instant) -> c.Due | None:
    if head.park_seq is None:
        return None
    for wait in head.waits:
        wake_at = wait.timer.wake_at if isinstance(wait, TimerWait) else None
        if wake_at is not None and wake_at <= before:
            late_ms = now - wake_at
            return c.Due(execution=head.ref, chain=head.chain, park_seq=head.park_seq, wait=wait.id, late_ms=late_ms)
    return None


def _list_satisfied(view: View, after: int, limit: int) -> Looked:
    """List parked parents whose children have ended. Those that still can't continue are returned in `unmet`.

    The store marks these, so that no parent is checked twice for the end of the same child.
    """
    found = view.unchecked_edges(after, limit)
    parents = view.heads_of(dict.fromkeys(edge.parent for edge in found))
    page = _cut_to_bound(found, parents)
    ended = defaultdict[Incarnation, list[str]](list)
    for edge in page:
        ended[edge.parent].append(edge.child_key)
    looked = [parents[parent] for parent in ended if parent in parents]
    awaited = read_deciding_edges(view, looked)
    due = {head.incarnation: _find_satisfied(head, awaited[head.incarnation]) for head in looked}
    items = tuple(_add_late_ms(view, looked, awaited, due))
    unmet = tuple(
        Unmet(parent=head.incarnation, park_seq=head.park_seq, child_keys=tuple(ended[head.incarnation]))
        for head in looked
        if due[head.incarnation] is None and _is_readable(head)
    )
    has_more = len(page) < len(found) or len(found) == limit
    return Looked(items=items, cursor=str(page[-1].number) if has_more else None, unmet=unmet)


def _is_readable(head: Head) -> bool:
    """Return whether this version understands what the head waits for. Otherwise a newer version has to check it."""
    return not head.unknown_tail and not any(isinstance(wait, UnreadableWait) for wait in head.waits)


def _cut_to_bound(found: tuple[UncheckedEdge, ...], parents: Mapping[Incarnation, Head]) -> tuple[UncheckedEdge, ...]:
    """Return the first edges, cut before the parent with which the page would exceed `MEMBERS_MAX` children."""
    members = 0
    seen: set[Incarnation] = set()
    for position, edge in enumerate(found):
        if edge.parent in seen or edge.parent not in parents:
            continue
        members += sum(len(children_of(wait)) for wait in parents[edge.parent].waits)
        if seen and members > MEMBERS_MAX:
            return found[:position]
        seen.add(edge.parent)
    return found


def _find_satisfied(head: Head, edges: Mapping[str, Edge]) -> c.Due | None:
    if head.park_seq is None:
        return None
    for wait in head.waits:
        answer = answer_from_children(wait, edges)
        if answer is not None:
            return c.Due(
                execution=head.ref, chain=head.chain, park_seq=head.park_seq, wait=answer.wait, keys=answer.keys
            )
    return None


def _add_late_ms(
    view: View,
    parents: Iterable[Head],
    awaited: Mapping[Incarnation, Mapping[str, Edge]],
    due: Mapping[Incarnation, c.Due | None],
) -> Iterator[c.Due]:
    """Yield what is due, with the time since the parent parked or the last child ended, whichever was later."""
    now = view.now()
    found = [(parent, finding) for parent in parents if (finding := due[parent.incarnation]) is not None]
    children = {
        parent.incarnation: [awaited[parent.incarnation][key].child.incarnation for key in finding.keys]
        for parent, finding in found
    }
    heads = view.heads_of(dict.fromkeys(chain.from_iterable(children.values())))
    for parent, finding in found:
        ends = (heads[child].ended_at or 0 for child in children[parent.incarnation] if child in heads)
        yield replace(finding, late_ms=now - max([parent.status_at, *ends]))


def _find_close(view: View, head: Head) -> c.Due | None:
    """Return what to do with a child whose parents have ended, or None.

    The strictest policy counts: terminate, then cancel, then abandon. If a cancel is already requested, there is
    nothing to do.
    """
    closes = {
        edge.on_parent_close
        for edge in view.edges_of_child(head.ref)
        if _has_ended(view.head_of(edge.parent.incarnation))
    }
    if "terminate" in closes:
        return c.Due(execution=head.ref, chain=head.chain, on_parent_close="terminate")
    due = "cancel" in closes and head.cancel_seq is None
    return c.Due(execution=head.ref, chain=head.chain, on_parent_close="cancel") if due else None


def _has_ended(parent: Head | None) -> bool:
    return parent is None or parent.status not in LIVE
