"""A limit on memory: requests hold a number of bytes, and wait in order until there is room."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass

from loom.errors import Busy


class Room:
    """At most `room_bytes` are held at a time. A request for more than that waits until it is alone."""

    def __init__(self, room_bytes: int) -> None:
        self.held_bytes = 0
        self._room_bytes = room_bytes
        self._turn = asyncio.Lock()  # held while waiting for room, so that later requests wait behind
        self._freed = asyncio.Event()

    async def take(self, size: int, *, patience_s: float) -> Share:
        """Hold `size` bytes until the share's `with` block ends. Raises Busy if there is no room in `patience_s`."""
        if self._turn.locked() or not self.fits(size):
            await self._wait_for(size, patience_s)
        self.held_bytes += size
        return Share(self, size)

    async def _wait_for(self, size: int, patience_s: float) -> None:
        try:
            async with asyncio.timeout(patience_s), self._turn:
                while self.held_bytes and not self.fits(size):
                    self._freed.clear()
                    await self._freed.wait()
        except TimeoutError:
            detail = f"requests of {self.held_bytes} bytes are under way: try again, or send less at a time"
            raise Busy(detail) from None

    def fits(self, size: int) -> bool:
        """Return whether this many more bytes are free."""
        return self.held_bytes + size <= self._room_bytes

    def free(self, size: int) -> None:
        """Free this many bytes for the requests that wait for room."""
        self.held_bytes -= size
        self._freed.set()


@dataclass(slots=True)
class Share:
    """The `size` bytes of a room that one request holds."""

    room: Room
    size: int

    def __enter__(self) -> Share:
        return self

    def __exit__(self, *error: object) -> None:
        self.room.free(self.size)

    def move_to(self, other: Room) -> bool:
        """Hold them in another room instead. Return False if they don't fit in there now."""
        if other is self.room:
            return True
        if not other.fits(self.size):
            return False
        other.held_bytes += self.size
        self.room.free(self.size)
        self.room = other
        return True
