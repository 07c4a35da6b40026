"""The firing of schedules. Every replica does it, without a leader, because the store lets only one firing count."""

from __future__ import annotations

import asyncio
import logging
from random import Random

from loom import metrics
from loom.errors import Contended, NotYet
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.schedules.firing_plans import plan_firing
from loom.stores.event_store import EventStore

log = logging.getLogger(__name__)

PAGE = 500
AT_ONCE = 8
RETRY_MS = 1_000  # after a round in which all firings failed


class ScheduleFirer:
    """The step of the loop that fires schedules. `poll_ms`: the longest interval, in case a hint is lost."""

    def __init__(self, store: EventStore, rng: Random, *, poll_ms: int) -> None:
        self._store = store
        self._rng = rng
        self._poll_ms = poll_ms

    async def step(self) -> int | None:
        """Fire one time of each schedule that is due. Return the milliseconds until the next one is."""
        due = await self._store.ask(c.ListDueSchedules(within_ms=2 * self._poll_ms, limit=PAGE))
        if not due.items:
            return None if due.look_at is None else min(due.look_at - due.now, self._poll_ms)
        waiting = self._rng.sample(due.items, len(due.items))  # so that replicas seldom meet at one schedule
        changed = await asyncio.gather(*(self._fire_all(waiting, due.now) for _ in range(AT_ONCE)))
        return 0 if any(changed) else RETRY_MS

    async def _fire_all(self, waiting: list[c.ScheduleState], now: Instant) -> bool:
        has_changed = False
        while waiting:
            has_changed |= await self._fire(waiting.pop(), now)
        return has_changed

    async def _fire(self, schedule: c.ScheduleState, now: Instant) -> bool:
        """Return whether the schedule has changed. No error of one schedule reaches the others."""
        name = f"{schedule.namespace}/{schedule.name}"
        try:
            fired = await self._store.ask(plan_firing(schedule, now))
        except Exception as error:
            level = logging.DEBUG if isinstance(error, NotYet) else logging.WARNING
            log.log(level, "could not fire the schedule %s: %r", name, error, exc_info=not isinstance(error, Contended))
            return False
        metrics.SCHEDULE_FIRINGS.add(outcome=fired.outcome)
        if fired.outcome == "faulty":
            log.warning("paused the schedule %s, because it can't fire: see `loom schedule show`", name)
        return True
