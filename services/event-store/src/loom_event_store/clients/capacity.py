"""The limits that all streams of a process share, so that they can't crowd out workers and other clients."""

from __future__ import annotations

import asyncio
from typing import Any, TypeVar

from loom.errors import Busy
from loom.kernel import calls as c
from loom.stores.event_store import EventStore
from loom_servicekit.http.memory_budget import MemoryBudget

STREAMS_MAX = 20_000
READS_MAX = 8  # at a time; streams that have to wait get more with each read
ROOM_BYTES = 128 << 20  # for pages and large values on their way to readers
SMALL_BYTES = 32 << 10  # these need no room, so that slow readers of large values don't delay the words of a chat

A = TypeVar("A")


class Capacity:
    """The streams that are open, the memory that they use, and their reads of the store."""

    def __init__(self) -> None:
        self.streams = MemoryBudget(STREAMS_MAX)
        self.memory = MemoryBudget(ROOM_BYTES)
        self._reads = asyncio.Semaphore(READS_MAX)
        self._queued: dict[c.Call[Any], asyncio.Task[Any]] = {}

    async def read(self, store: EventStore, call: c.Call[A]) -> A:
        """Make a query within READS_MAX. Streams that queue the same one share it, as the readers of one step do.

        A query that has begun is never shared, because it may have missed the change that woke a later stream.
        """
        if call not in self._queued:
            task = self._queued[call] = asyncio.create_task(self._read_when_free(store, call))
            task.add_done_callback(lambda _: task.cancelled() or task.exception())  # all readers may have hung up
        answer: A = await asyncio.shield(self._queued[call])
        return answer

    async def _read_when_free(self, store: EventStore, call: c.Call[A]) -> A:
        async with self._reads:
            del self._queued[call]
            return await store.ask(call)


class Share:
    """The part of a room that one stream uses, until the end of the `with` block."""

    def __init__(self, room: MemoryBudget) -> None:
        self._room = room
        self._size = 0

    def __enter__(self) -> Share:
        return self

    def __exit__(self, *exc: object) -> None:
        self._room.free(self._size)

    def take(self, size: int) -> None:
        """Take this much more. Raises Busy at once, because a stream that waited would keep what it has read."""
        if not self._room.take_if_free(size):
            raise Busy("this event store sends too many updates at a time: try again, or add a replica")
        self._size += size
