"""Scheduling of timers for parked executions. A hint names the execution; the store has its waits (I42)."""

from __future__ import annotations

from collections.abc import Callable

from loom.ids import Sequence
from loom.kernel.calls import OpenPark, ReadPark
from loom.kernel.model.hints import ExecutionParked, Hint
from loom.kernel.model.parks import TimerWait
from loom.kernel.schedules.rows import HINT_KIND
from loom.stores.event_store import EventStore
from loom.stores.timer_store import WAKE, RetirePassed, Schedule, TimerKey, TimerStore
from loom.tracing import current


class TimerScheduler:
    """Keeps an execution's timers in step with its open park.

    The worker that parks doesn't write them, because it may have lost its token by then (H5).
    """

    def __init__(
        self, store: EventStore, timers: TimerStore, on_schedule_change: Callable[[], None] = lambda: None
    ) -> None:
        self._on_schedule_change = on_schedule_change
        self._store = store
        self._timers = timers

    async def handle(self, hint: Hint) -> None:
        """Schedule a timer for each timer wait of the open park, and retire those of earlier parks and incarnations.

        A park without timers needs nothing. If an earlier park has left timers behind, it has a hint of its own, with
        no `wait_kinds`. So hints must not be coalesced. If that one is lost, its timers are retired when they are due.
        """
        assert isinstance(hint, ExecutionParked)
        if HINT_KIND in hint.wait_kinds:
            self._on_schedule_change()
        if hint.wait_kinds and "timer" not in hint.wait_kinds:
            return
        park = await self._store.ask(
            ReadPark(namespace=hint.namespace, execution_id=hint.execution, incarnation=hint.incarnation)
        )
        await self._timers.retire_passed(RetirePassed(execution=park.execution, park_seq=_first_open(park)))
        for schedule in wake_rows(park, current()):
            await self._timers.schedule(schedule)


def wake_rows(park: OpenPark, traceparent: str | None) -> list[Schedule]:
    """Return a timer for each timer wait, in the trace of the park. Empty if no open park is known."""
    if park.park_seq is None:
        return []
    return [
        Schedule(
            key=TimerKey.of(park.execution, park.park_seq, wait.id, WAKE),
            wake_at=wait.timer.wake_at,
            traceparent=traceparent,
        )
        for wait in park.waits
        if isinstance(wait, TimerWait) and wait.timer.wake_at is not None  # a wait for a budget has no time
    ]


def _first_open(park: OpenPark) -> Sequence:
    """Return the smallest park that may still be open: 0 if a newer version wrote events that hide which one is."""
    if park.park_seq is not None:
        return park.park_seq
    return Sequence(0 if park.unknown_tail else park.last_seq + 1)
