"""A lock for each execution, budget or rate. Its calls wait here, where they occupy no connection that others need."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Hashable, Iterable
from contextlib import ExitStack, asynccontextmanager

from loom.errors import Busy


class KeyedLock:
    """Lets one caller at a time use each key, in the order of their arrival. A free key takes no memory."""

    def __init__(self, wait_s: float) -> None:
        self._wait_s = wait_s
        self._queues: dict[Hashable, deque[asyncio.Future[None]] | None] = {}  # None: in use, and nobody waits

    @asynccontextmanager
    async def take(self, keys: Iterable[Hashable]) -> AsyncIterator[None]:
        """Acquire the keys in this order, and release them after the block."""
        with ExitStack() as taken:
            for key in keys:
                await self.acquire(key)
                taken.callback(self.release, key)
            yield

    async def acquire(self, key: Hashable) -> None:
        """Wait for the key's lock, which you must `release`. Raises Busy after `wait_s`."""
        if key not in self._queues:
            self._queues[key] = None
            return
        waiter = asyncio.get_running_loop().create_future()
        queue = self._queues[key] = self._queues[key] or deque()
        queue.append(waiter)
        try:
            async with asyncio.timeout(self._wait_s):
                await self._wait_for(key, waiter)
        except TimeoutError:
            raise Busy(
                f"earlier calls for this execution, budget or rate took more than {self._wait_s:g} s: try again"
            ) from None

    async def _wait_for(self, key: Hashable, waiter: asyncio.Future[None]) -> None:
        try:
            await waiter
        except asyncio.CancelledError:
            if not waiter.cancelled():  # it got the lock at the same moment
                self.release(key)
            raise

    def release(self, key: Hashable) -> None:
        """Give the lock to the next caller that still waits."""
        queue = self._queues[key]
        while queue:
            if not (waiter := queue.popleft()).cancelled():
                return waiter.set_result(None)
        del self._queues[key]
