"""List the queues and the executions that wait in them for a worker. It reads a limited number of rows."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.explain.queries import explain_alone
from loom.kernel.explain.why import claimable_since
from loom.kernel.model.store_limits import Limits
from loom.kernel.store.flow_control import Place, Waiter
from loom.kernel.store.view import View

QUEUES_MAX = 200
COUNTED_MAX = 1_000
HELD_MAX = 10  # groups of a queue


def list_queues(view: View, call: c.ListQueues, limits: Limits) -> c.Queues:
    """Return for each queue how many executions wait, and why the oldest one does."""
    now = view.now()
    paused = {Place(state.namespace, state.queue): state for state in view.paused_queues(QUEUES_MAX)}
    places = sorted({*map(Place._make, view.queues(QUEUES_MAX)), *paused})
    backlogs = (view.once(_backlog, place, paused.get(place), now, limits) for place in places)
    return c.Queues(now=now, items=tuple(backlogs), hint_since=view.oldest_hint())


def _backlog(view: View, place: Place, pause: c.QueueState | None, now: Instant, limits: Limits) -> c.Backlog:
    backlog, first = view.once(_count, place, pause, now)
    if first is None or (oldest := view.head_of(first.incarnation)) is None:
        return backlog
    text = explain_alone(view, oldest, limits).text
    return replace(backlog, oldest=oldest.ref, since=claimable_since(oldest), text=text)


def _count(view: View, place: Place, pause: c.QueueState | None, now: Instant) -> tuple[c.Backlog, Waiter | None]:
    """Return the numbers of a queue, and the execution that has waited longest for a worker."""
    waiting, limited = view.list_unclaimed(*place, now, COUNTED_MAX), view.list_limited(place, now, COUNTED_MAX)
    backlog = c.Backlog(
        namespace=place.namespace,
        queue=place.queue,
        waiting=len(waiting),
        more=len(waiting) == COUNTED_MAX,
        limited=len(limited),
        more_limited=bool(limited) and len(limited) + len(waiting) >= COUNTED_MAX,
        held=() if pause else _count_held(view, place, limited),
        paused_at=pause.paused_at if pause else None,
        paused_by=pause.paused_by if pause else None,
    )
    return backlog, min(waiting, key=claimable_since, default=None)


def _count_held(view: View, place: Place, limited: tuple[Waiter, ...]) -> tuple[c.HeldGroup, ...]:
    counts = Counter(sorted(each.group for each in limited if each.group)).most_common(HELD_MAX)
    rooms = view.rooms(place, tuple(group for group, _ in counts)) if counts else {}
    return tuple(
        c.HeldGroup(group=group, count=count, running=rooms[group].running, open=rooms[group].open)
        for group, count in counts
    )
