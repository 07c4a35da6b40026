"""The part of the store in memory that keeps schedules."""

from __future__ import annotations

from collections.abc import Iterable, MutableMapping
from heapq import nsmallest
from itertools import islice

from loom.ids import ExecutionId, Incarnation, Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.schedules.rows import FIRINGS_KEPT, RemoveSchedule, WriteSchedule, trouble_at, without_input


class ScheduleRows:
    """The tables of schedules as dicts, with the methods of `ScheduleView`. `Rows` inherits them."""

    heads: MutableMapping[int, Head]
    ids: dict[tuple[Namespace, ExecutionId], int]

    def __init__(self) -> None:
        super().__init__()
        self.schedule_rows: dict[tuple[Namespace, str], c.ScheduleState] = {}
        self.firing_rows: dict[Incarnation, list[c.Firing]] = {}

    def schedule(self, namespace: Namespace, name: str) -> c.ScheduleState | None:
        return self.schedule_rows.get((namespace, name))

    def schedules(self, namespace: Namespace, prefix: str, after: str, limit: int) -> tuple[c.ScheduleState, ...]:
        rows = (row for row in self.schedule_rows.values() if row.namespace == namespace and row.name > after)
        return _list_first(((0, row) for row in rows if row.name.startswith(prefix)), limit)

    def next_schedules(self, until: Instant, limit: int) -> tuple[c.ScheduleState, ...]:
        rows = self.schedule_rows.values()
        return _list_first(((at, row) for row in rows if (at := row.look_at) is not None and at <= until), limit)

    def troubled_schedules(
        self, namespace: Namespace | None, now: Instant, ahead_at: Instant, limit: int
    ) -> tuple[c.ScheduleState, ...]:
        rows = [row for row in self.schedule_rows.values() if namespace in (None, row.namespace)]
        troubled = ((at, row) for row in rows if (at := trouble_at(row)) is not None and at < now)
        ahead = ((row.decided_at, row) for row in rows if row.decided_at > ahead_at)
        return (*_list_first(troubled, limit), *_list_first(ahead, limit))

    def firings(self, schedule: Incarnation, before: int, limit: int) -> tuple[c.Firing, ...]:
        return tuple(islice((row for row in reversed(self.firing_rows[schedule]) if row.number < before), limit))

    def heads_with_ids(self, namespace: Namespace, ids: Iterable[ExecutionId]) -> dict[ExecutionId, Head]:
        return {id: self.heads[self.ids[namespace, id]] for id in ids if (namespace, id) in self.ids}

    def apply_to_schedule(self, write: WriteSchedule | RemoveSchedule) -> None:
        """Apply one write of a change."""
        schedule = write.schedule
        if isinstance(write, RemoveSchedule):
            del self.schedule_rows[schedule.namespace, schedule.name], self.firing_rows[schedule.incarnation]
            return
        self.schedule_rows[schedule.namespace, schedule.name] = schedule
        firings = self.firing_rows.setdefault(schedule.incarnation, [])
        firings += write.firings
        del firings[:-FIRINGS_KEPT]


def _list_first(ranked: Iterable[tuple[int, c.ScheduleState]], limit: int) -> tuple[c.ScheduleState, ...]:
    first = nsmallest(limit, ranked, key=lambda each: (each[0], each[1].namespace, each[1].name))
    return tuple(without_input(row) for _, row in first)
