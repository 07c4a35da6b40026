"""When retention sweeps: in one replica at a time, at an interval and on request."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from loom import metrics
from loom.errors import IllegalTransition, LeaseHeld
from loom.kernel.calls import ReadStore
from loom.retention.sweeps import Report
from loom.stores.event_store import EventStore
from loom_retention.catalogue import Catalogue
from loom_retention.erasure.eraser import Eraser
from loom_retention.sweep import Sweeper
from loom_servicekit.background.loops import Loop
from loom_servicekit.database.server_clock import why_too_far_ahead
from loom_servicekit.replicas.leadership import Leadership

log = logging.getLogger(__name__)

LOOK_MS = 30_000
LEADER_TTL_MS = 60_000


class SweepLoop:
    """Runs a sweep every `every_ms` in one replica, at once if one is overdue at the start, and on request.

    With `has_default_file` it refuses to sweep an event store on Postgres, because it wouldn't know the policies there.
    Without `keeps_lease`, the replica only leads during a round, so that a request may reach any of them.
    The `eraser` runs before each look at the time, and between the pages of a sweep, which may take hours.
    """

    def __init__(
        self,
        store: EventStore,
        sweeper: Sweeper,
        catalogue: Catalogue,
        owner: str,
        *,
        every_ms: int,
        has_default_file: bool = False,
        keeps_lease: bool = True,
        eraser: Eraser | None = None,
    ) -> None:
        self._eraser = eraser
        self._keeps_lease = keeps_lease
        self._store = store
        self._has_default_file = has_default_file
        self._sweeper = sweeper
        self._catalogue = catalogue
        self._every_ms = every_ms
        self._leadership = Leadership(store, "retention.sweep", owner, ttl_ms=LEADER_TTL_MS)
        self._loop = Loop("retention", self.step, every_ms=min(every_ms, LOOK_MS))
        self._lock = asyncio.Lock()

    async def start(self) -> None:
        await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()
        await self._leadership.resign()

    def why_unready(self) -> str | None:
        return self._loop.why_unready()

    def wake(self) -> None:
        """Look for work now."""
        self._loop.wake()

    async def step(self) -> int | None:
        """In the leader, erase and sweep if that is due. Return the milliseconds until a round that is due soon."""
        async with self._open_round():
            if not await self._leadership.acquire_or_renew():
                metrics.RETENTION_BACKLOG.clear()
                metrics.PINNED_OLDEST.clear()
                return None
            is_due = self._leadership.is_due(self._every_ms)
            wait_ms = await self._erase(recovers=is_due)
            if is_due and self._leadership.is_leader:
                report = await self._sweep_if_clock_is_right()
                if report is not None and report.finished:
                    self._leadership.mark_run()
            return wait_ms if wait_ms is not None and wait_ms < min(self._every_ms, LOOK_MS) else None

    async def _sweep_if_clock_is_right(self) -> Report | None:
        """Return None if the store's clock would make fresh executions look old. The next round looks again."""
        reason = why_too_far_ahead(self._leadership.now())
        if reason is not None and (await self._store.ask(ReadStore())).database == "postgres":
            log.error("%s", reason)
            metrics.RETENTION_ERRORS.add(reason="delete")
            return None
        return await self._sweep(dry_run=False, postponed=False)

    async def _erase(self, *, recovers: bool = False) -> int | None:
        if self._eraser is None:
            return None
        return await self._eraser.run(self._leadership.acquire_or_renew, recovers=recovers)

    async def _proceed(self) -> bool:
        if await self._leadership.acquire_or_renew():
            await self._erase()
        return self._leadership.is_leader

    async def sweep(self, *, dry_run: bool) -> Report:
        """Sweep now, and look at postponed executions too. Raises LeaseHeld if another replica is the leader."""
        async with self._open_round():
            if not await self._leadership.acquire_or_renew():
                raise LeaseHeld(
                    "another replica of retention is the leader: send the request to that one, or retry later"
                )
            return await self._sweep(dry_run=dry_run, postponed=True)

    @asynccontextmanager
    async def _open_round(self) -> AsyncIterator[None]:
        await self._check_storage()
        async with self._lock:
            yield
            if not self._keeps_lease:
                await self._leadership.resign()

    async def _check_storage(self) -> None:
        if self._has_default_file and (await self._store.ask(ReadStore())).database == "postgres":
            raise IllegalTransition(
                "retention deletes nothing, because the event store is on Postgres, but retention would read its "
                "policies from a SQLite file: set LOOM_DB_URL, or LOOM_DATA to an absolute path if that is intended"
            )

    async def _sweep(self, *, dry_run: bool, postponed: bool) -> Report:
        report = await self._sweeper.run(
            self._leadership.now(), dry_run=dry_run, postponed=postponed, proceed=self._proceed
        )
        await self._catalogue.write_sweep(report)
        if report.counts and not dry_run:
            log.info(
                "a sweep of retention has ended: %s", ", ".join(f"{n} {fate}" for fate, n in report.counts.items())
            )
        return report
