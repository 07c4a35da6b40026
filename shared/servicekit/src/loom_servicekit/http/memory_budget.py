"""A limit on memory: requests use a number of bytes, and wait in order until there is room."""

from __future__ import annotations

import asyncio

from loom.errors import Busy


class MemoryBudget:
    """At most `room_bytes` are in use at a time. A request for more than that waits until it is alone."""

    def __init__(self, room_bytes: int) -> None:
        self.used_bytes = 0
        self._room_bytes = room_bytes
        self._waiting = asyncio.Lock()  # taken while waiting for room, so that later requests wait behind
        self._freed = asyncio.Event()

    def take_if_free(self, size: int) -> bool:
        """Take `size` bytes until you `free` them. Return False if they don't fit now, or if others wait."""
        if self._waiting.locked() or self.used_bytes + size > self._room_bytes:
            return False
        self.used_bytes += size
        return True

    async def take(self, size: int, *, patience_s: float) -> None:
        """Wait for `size` bytes, and keep them until you `free` them. Raises Busy after `patience_s`."""
        try:
            async with asyncio.timeout(patience_s), self._waiting:
                while self.used_bytes and self.used_bytes + size > self._room_bytes:
                    self._freed.clear()
                    await self._freed.wait()
        except TimeoutError:
            detail = f"requests of {self.used_bytes} bytes are under way: try again, or send less at a time"
            raise Busy(detail) from None
        self.used_bytes += size

    def free(self, size: int) -> None:
        """Free this many bytes for the requests that wait for room."""
        self.used_bytes -= size
        self._freed.set()
