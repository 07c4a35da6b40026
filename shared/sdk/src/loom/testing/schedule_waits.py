"""The end of a wait that only schedules keep alive. With a schedule, the loop is never idle, so no deadlock shows."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass

from loom.ids import Incarnation
from loom.kernel.model.events import read_start
from loom.kernel.model.heads import Head
from loom.stores.memory import Rows

PATIENCE_S = 30.0
LOOK_S = 1.0  # between two looks; each reads all heads, of which a year of schedules leaves thousands
GAP_MAX_S = 5.0  # a longer time between two looks belongs to the test's own code, or to a debugger


@dataclass(frozen=True, slots=True)
class _Silence:
    """The number of events in a tree of executions, and the real time for which that number hasn't changed."""

    events: int
    lasted_s: float


class ScheduleWaits:
    """Measures in real time how long awaited executions stand still. A test may rightly wait a year for a schedule.

    `has_timer`: returns whether an execution will go on by itself.
    """

    def __init__(self, rows: Rows, has_timer: Callable[[Head], bool], patience_s: float) -> None:
        self.patience_s = patience_s
        self._rows = rows
        self._has_timer = has_timer
        self._looked_at = time.monotonic()
        self._silences: dict[Incarnation, _Silence] = {}  # by root

    def list_hopeless(self, awaited: Iterable[Head]) -> list[Head]:
        """Return the executions whose wait must fail. Call this when a schedule is due, and the test has no timer."""
        passed_s = time.monotonic() - self._looked_at
        if passed_s < min(LOOK_S, self.patience_s):
            return []
        self._looked_at += passed_s
        before, self._silences = self._silences, {}
        hopeless = []
        for head in awaited:
            if not self._only_schedules_go_on(head.root):
                continue
            events = sum(each.last_seq for each in self._rows.heads.values() if each.root == head.root)
            earlier = before.get(head.root)
            if earlier is None or earlier.events != events:
                lasted_s = 0.0
            else:
                lasted_s = earlier.lasted_s + min(passed_s, GAP_MAX_S)
            if lasted_s >= self.patience_s:
                hopeless.append(head)
            else:
                self._silences[head.root] = _Silence(events, lasted_s)
        return hopeless

    def _only_schedules_go_on(self, root: Incarnation) -> bool:
        """Return whether no timer is left in this tree, or in another one of the test, which might send a message."""
        roots = {head.root for head in self._rows.heads.values() if self._has_timer(head)}
        return root not in roots and all(map(self._is_scheduled, roots))

    def _is_scheduled(self, root: Incarnation) -> bool:
        head = self._rows.head_of(root)
        events = self._rows.log.get(head.row_id) if head else None
        return bool(events and read_start(events[0]).get("schedule"))
