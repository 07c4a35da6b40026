"""The placements of this event store's database, kept in memory."""

from __future__ import annotations

import asyncio
import math
from collections.abc import Callable
from time import monotonic
from typing import TYPE_CHECKING, Protocol, runtime_checkable

from loom.errors import StoreUnavailable
from loom_event_store.placements import FRESH_S, Placements
from loom_servicekit.background.loops import Loop
from loom_servicekit.database.tables import Elsewhere
from loom_servicekit.settings import MAIN

if TYPE_CHECKING:  # it imports the web framework, which a client on the database doesn't need
    from loom_servicekit.service import Background

EVERY_MS = 400  # less than half of FRESH_S, so that no call has to wait for the map
SHARED_S = 0.05  # callers who doubt the map share the reads of this time


@runtime_checkable
class HasPlacements(Protocol):
    """A store that may be a shard."""

    async def read_placements(self) -> Placements: ...


class ShardMap:
    """A background that keeps the map fresh. `name`: the shard for which this process was started.

    An old map is good enough to forward a request, because the receiver checks its own.
    """

    def __init__(self, store: object, name: str) -> None:
        self.name = name
        self.placements = Placements()
        self.on_change: Callable[[], None] = lambda: None
        self.is_named = asyncio.Event()  # set once the database has had this process's name
        self._store = store
        self.is_fixed = self.is_known = not isinstance(store, HasPlacements)
        self._read_at = math.inf if self.is_fixed else -math.inf  # when the read of `placements` began
        self._reads: dict[asyncio.Task[None], float] = {}  # those under way, and when each began
        self._loop = Loop("placements", self._refresh, every_ms=EVERY_MS)

    async def start(self) -> None:
        if not self.is_fixed:
            await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()

    def why_unready(self) -> None:
        """Return None. A copy must already get traffic at the moment when it takes over."""

    @property
    def valid_until(self) -> float:
        """The time of `monotonic` before which no other shard writes to a namespace that the map has here."""
        return self._read_at + FRESH_S

    def check(self, namespace: str | None) -> None:
        """Raise StoreUnavailable if the database is another shard's copy, and Elsewhere if it lacks the namespace."""
        placements = self.placements
        if placements.own != self.name:
            raise StoreUnavailable(
                f"this event store is for the shard {self.name}, but its database has the name {placements.own}: "
                "finish `loom shard split`, or correct LOOM_SHARD",
                copy_of=placements.own,
            )
        if namespace is not None and placements.shards and not placements.is_here(namespace):
            shard = placements.locate(namespace)
            raise Elsewhere(f"the namespace {namespace} is on the shard {shard}, not on {self.name}", shard=shard)

    async def confirm(self, namespace: str | None) -> None:
        """Call this after a read. Raises Elsewhere if another shard may have written meanwhile, or Contended."""
        await self.read(FRESH_S)
        self.check(namespace)

    async def read(self, age_s: float = SHARED_S) -> None:
        """Read the map, unless it is younger than this. Raises Contended."""
        if self._read_at <= (since := monotonic() - age_s):
            shared = next((task for task, began_at in self._reads.items() if began_at > since), None)
            await asyncio.shield(shared or self._begin_read())

    def _begin_read(self) -> asyncio.Task[None]:
        task = asyncio.create_task(self._read())
        self._reads[task] = monotonic()
        task.add_done_callback(self._reads.pop)
        task.add_done_callback(lambda _: task.cancelled() or task.exception())  # nobody may be waiting for it
        return task

    async def _read(self) -> None:
        assert isinstance(self._store, HasPlacements)
        began_at, found = monotonic(), await self._store.read_placements()
        if began_at > self._read_at:
            before, self.placements, self._read_at, self.is_known = self.placements, found, began_at, True
            if found.own == self.name:
                self.is_named.set()
            if found != before:
                self.on_change()

    async def _refresh(self) -> None:
        if not self._reads:
            self._begin_read()  # calls report an outage, and a stop doesn't wait for it

    def defer(self, *backgrounds: Background) -> tuple[Background, ...]:
        """Return backgrounds that only start when the database is no longer a copy, on which they would fail."""
        return backgrounds if self.name == MAIN else tuple(_Deferred(each, self.is_named) for each in backgrounds)


class _Deferred:
    """A background that starts after an event, and counts as ready until then."""

    def __init__(self, background: Background, event: asyncio.Event) -> None:
        self._background = background
        self._event = event

    async def start(self) -> None:
        self._starting = asyncio.create_task(self._start_later())

    async def _start_later(self) -> None:
        await self._event.wait()
        await self._background.start()

    async def stop(self) -> None:
        self._starting.cancel()
        if self._event.is_set():
            await self._background.stop()

    def why_unready(self) -> str | None:
        return self._background.why_unready() if self._starting.done() else None
