"""Gauges that are read from a database, by one replica at a time, so that nothing is counted twice."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from loom.instruments import Gauge
from loom.stores.event_store import EventStore
from loom_servicekit.background.loops import Loop
from loom_servicekit.replicas.leadership import Leadership

EVERY_MS = 10_000
LEADER_TTL_MS = 30_000


class GaugeReader:
    """A background that calls `read` to set the gauges every `every_ms`, in the replica that has the leader lease.

    In the others, and while `read` fails, the gauges have no value: an old one would look like a healthy system.
    """

    def __init__(
        self,
        store: EventStore,
        name: str,
        owner: str,
        gauges: tuple[Gauge, ...],
        read: Callable[[], Awaitable[None]],
        *,
        every_ms: int = EVERY_MS,
    ) -> None:
        self._leadership = Leadership(store, name, owner, ttl_ms=LEADER_TTL_MS)
        self._gauges = gauges
        self._read = read
        self._loop = Loop(name, self.step, every_ms=every_ms)

    async def start(self) -> None:
        await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()
        self._clear()
        await self._leadership.resign()

    def why_unready(self) -> str | None:
        """Return None: a service works without its metrics."""
        return None

    async def step(self) -> None:
        """Read the gauges if this replica has the leader lease, else clear them."""
        try:
            if await self._leadership.acquire_or_renew():
                await self._read()
                self._leadership.mark_run()
            else:
                self._clear()
        except Exception:
            self._clear()
            raise

    def _clear(self) -> None:
        for gauge in self._gauges:
            gauge.clear()
