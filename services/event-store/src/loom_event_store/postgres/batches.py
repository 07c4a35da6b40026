"""Calls that arrive while the database is busy share the next statement, and so its commit."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Hashable, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import Generic, TypeVar

LANES = 2
"""The greatest number of batches in progress. New items wait for one of them to end."""
ITEMS_MAX = 64
BYTES_MAX = 256 * 1024

T = TypeVar("T")
R = TypeVar("R")


@dataclass(frozen=True, slots=True)
class _Entry(Generic[T, R]):
    item: T
    size: int
    result: asyncio.Future[R | None]


class Batches(Generic[T, R]):
    """Passes items to `write` in batches. It returns the result of each item, or None if the item needs another way.

    An item never waits for more to come, only for batches in progress. If `write` fails, it fails for the whole batch.
    """

    def __init__(self, write: Callable[[Sequence[T]], Awaitable[Sequence[R | None]]]) -> None:
        self._write = write
        self._waiting: dict[Hashable, _Entry[T, R]] = {}
        self._lanes: set[asyncio.Task[None]] = set()

    async def add(self, key: Hashable, item: T, size: int) -> R | None:
        """Write the item with the next batch, even if the caller is cancelled meanwhile. `size`: in bytes.

        A batch has one item for each key. If another one waits already, return None at once.
        """
        if key in self._waiting:
            return None
        entry: _Entry[T, R] = _Entry(item, size, asyncio.get_running_loop().create_future())
        self._waiting[key] = entry
        if len(self._lanes) < LANES:
            self._lanes.add(asyncio.create_task(self._run_lane()))
        return await entry.result

    async def _run_lane(self) -> None:
        try:
            await self._write_waiting()
        finally:  # not in a callback of the task: until that runs, new items would wait for a lane that has ended
            self._lanes.discard(asyncio.current_task())

    async def _write_waiting(self) -> None:
        while self._waiting:
            batch = self._take_batch()
            try:
                results = await self._write([entry.item for entry in batch])
            except Exception as error:
                for entry in batch:
                    if not entry.result.cancelled():
                        entry.result.set_exception(error)
            else:
                for entry, result in zip(batch, results, strict=True):
                    if not entry.result.cancelled():
                        entry.result.set_result(result)

    def _take_batch(self) -> list[_Entry[T, R]]:
        batch: list[_Entry[T, R]] = []
        size = 0
        for key in list(islice(self._waiting, ITEMS_MAX)):
            size += self._waiting[key].size
            if batch and size > BYTES_MAX:
                break
            batch.append(self._waiting.pop(key))
        return batch
