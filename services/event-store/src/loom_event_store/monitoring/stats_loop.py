"""The background that keeps the stats up to date while executions change, and sorts new troubles."""

from __future__ import annotations

from loom.stores.event_store import EventStore
from loom_event_store.storage.store import SqlEventStore
from loom_servicekit.background.loops import Loop

EVERY_MS = 10_000  # more than SETTLE_MS, so that the second round after a write counts it
FIRST_MS = 3_000  # the work that has gathered during a restart goes first
CATCHING_UP_MS = 200  # between rounds that leave work, so that calls get their share of the database


class StatsLoop:
    """Runs two rounds after each write of this replica, and none while it is idle. Any number of replicas may count."""

    def __init__(self, store: EventStore) -> None:
        self._store = store if isinstance(store, SqlEventStore) else None
        self._rounds_due = 1
        self._loop = Loop("counting", self.step, every_ms=EVERY_MS, first_ms=FIRST_MS)

    async def start(self) -> None:
        await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()

    def why_unready(self) -> str | None:
        """Return None: a service works without its charts."""
        return None

    def track_write(self) -> None:
        """Remember that a call may have changed an execution."""
        self._rounds_due = 2

    async def step(self) -> int | None:
        """Run a round if one is due."""
        if self._store is None or not self._rounds_due:
            return None
        self._rounds_due -= 1
        is_left = True  # also after an error
        try:
            is_left = await self._store.stats.count() | await self._store.sort_troubles()
        finally:
            self._rounds_due = max(self._rounds_due, is_left)
        return CATCHING_UP_MS if is_left else None
