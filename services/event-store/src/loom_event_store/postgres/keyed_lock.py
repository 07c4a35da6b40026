"""A queue for each execution. Its calls wait here, where they don't hold a connection that other executions need."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Hashable

from loom.errors import Busy


class Turns:
    """Lets one caller at a time use each key, in the order of their arrival. A free key takes no memory."""

    def __init__(self, wait_s: float) -> None:
        self._wait_s = wait_s
        self._queues: dict[Hashable, deque[asyncio.Future[None]] | None] = {}  # None: in use, and nobody waits

    async def take(self, key: Hashable) -> None:
        """Wait for the turn, which you must `end`. Raises Busy after `wait_s`."""
        if key not in self._queues:
            self._queues[key] = None
            return
        turn = asyncio.get_running_loop().create_future()
        queue = self._queues[key] = self._queues[key] or deque()
        queue.append(turn)
        try:
            async with asyncio.timeout(self._wait_s):
                await self._wait_for(key, turn)
        except TimeoutError:
            raise Busy(f"earlier calls for this execution took more than {self._wait_s:g} s: try again") from None

    async def _wait_for(self, key: Hashable, turn: asyncio.Future[None]) -> None:
        try:
            await turn
        except asyncio.CancelledError:
            if not turn.cancelled():  # the turn came at the same moment
                self.end(key)
            raise

    def end(self, key: Hashable) -> None:
        """Give the turn to the next caller that still waits."""
        queue = self._queues[key]
        while queue:
            if not (turn := queue.popleft()).cancelled():
                return turn.set_result(None)
        del self._queues[key]
