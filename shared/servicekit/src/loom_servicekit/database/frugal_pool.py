"""A pool for the library, whose processes share a server's connections with each other and with the application."""

from __future__ import annotations

import asyncio
import logging
from collections import deque
from collections.abc import Generator, Sequence
from contextlib import suppress
from functools import cache
from math import inf
from time import monotonic
from typing import TYPE_CHECKING, Any

import asyncpg

from loom_servicekit.database.connecting import ServerFull

if TYPE_CHECKING:
    from asyncpg.pool import PoolConnectionProxy

log = logging.getLogger(__name__)

QUIET_CALLS = 30  # with fewer in a second, calls take turns on the open connections
TURN_S = 0.05  # the longest wait for such a turn, so that a slow call holds up no other
RUSH_CALLS = 100  # all loops of a process begin at once, and in a deploy so do those of all processes
RUSH_TURN_S = 2.0  # a deploy keeps the host too busy for TURN_S
FULL_S = 5.0  # until the pool tries to grow again after a refusal


class FrugalPool:
    """Opens a further connection only under load, and shares the open ones if the server has no further one.

    It has those methods of the driver's pool that `Database` calls. Each slot is such a pool with one connection,
    because a larger one can't be told to prefer a connection that is open.
    """

    def __init__(self, slots: Sequence[asyncpg.Pool[asyncpg.Record]]) -> None:
        self._slots = slots
        self._free = list(slots)  # the last one was used last, so that the others become idle and close
        self._lenders: dict[object, asyncpg.Pool[asyncpg.Record]] = {}  # by connection
        self._line = asyncio.Lock()  # serves the waiting calls in their order
        self._returned = asyncio.Event()
        self._asked_at = deque([-inf] * QUIET_CALLS, maxlen=QUIET_CALLS)
        self._grows_at = -inf
        self._rush_calls = 0  # that are still expected

    def __await__(self) -> Generator[Any, None, None]:
        for slot in self._slots:
            yield from slot.__await__()

    def expect_rush(self) -> None:
        """Let the next calls take turns. They are counted, because a start can take long on a busy host."""
        self._rush_calls = RUSH_CALLS

    async def acquire(self, *, timeout: float | None = None) -> PoolConnectionProxy[asyncpg.Record]:
        """Return a connection. Raises ServerFull only if this pool has none at all."""
        now = monotonic()
        if self._rush_calls:
            self._rush_calls -= 1
            patient_until = now + RUSH_TURN_S
        else:
            is_quiet = self._asked_at[0] < now - 1
            self._asked_at.append(now)
            patient_until = now + TURN_S if is_quiet else now
        while True:
            slot = await self._take_slot(patient_until)
            try:
                connection = await slot.acquire(timeout=timeout)
            except ServerFull as error:
                self._put_back(slot)
                if not self.get_size():
                    raise
                _warn_of_full_server(error.detail)
                self._grows_at = monotonic() + FULL_S
            except BaseException:
                self._put_back(slot)
                raise
            else:
                self._lenders[connection] = slot
                return connection

    async def _take_slot(self, patient_until: float) -> asyncpg.Pool[asyncpg.Record]:
        async with self._line:
            while True:
                for slot in reversed(self._free):
                    if slot.get_size():
                        self._free.remove(slot)
                        return slot
                left_s = max(patient_until, self._grows_at) - monotonic()
                is_unused = len(self._free) == len(self._slots)  # no connection is open, so none can come back
                if self._free and (is_unused or left_s <= 0):
                    return self._free.pop()
                self._returned.clear()
                with suppress(TimeoutError):
                    async with asyncio.timeout(left_s if self._free else None):
                        await self._returned.wait()

    async def release(self, connection: PoolConnectionProxy[asyncpg.Record], *, timeout: float | None = None) -> None:
        slot = self._lenders.pop(connection)
        try:
            await slot.release(connection, timeout=timeout)
        finally:
            self._put_back(slot)

    def _put_back(self, slot: asyncpg.Pool[asyncpg.Record]) -> None:
        self._free.append(slot)
        self._returned.set()

    def get_size(self) -> int:
        return sum(slot.get_size() for slot in self._slots)

    def get_idle_size(self) -> int:
        return sum(slot.get_idle_size() for slot in self._slots)

    def get_max_size(self) -> int:
        return len(self._slots)

    async def expire_connections(self) -> None:
        for slot in self._slots:
            await slot.expire_connections()

    async def close(self) -> None:
        await asyncio.gather(*(slot.close() for slot in self._slots))

    def terminate(self) -> None:
        for slot in self._slots:
            slot.terminate()


@cache  # once in each process
def _warn_of_full_server(detail: str) -> None:
    log.warning("calls share the connections that are open, because %s", detail)
