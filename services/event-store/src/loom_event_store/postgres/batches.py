"""Calls that arrive while the database is busy share the next statement, and so its commit."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Hashable, Sequence
from dataclasses import dataclass
from itertools import islice, takewhile
from typing import Generic, TypeVar

from loom.errors import Busy

WRITERS = 2
"""The greatest number of batches in progress. New items wait for one of them to end."""
PATIENCE_S = 0.02
"""A second batch begins only if the first takes longer than this, or if a full one is waiting. Otherwise both would end
at about the same time, and this process and the database would take turns at being idle."""
SPLIT_FROM = 32
"""If more items wait, a batch takes this many, or half of all. Their responses are sent while the rest is written."""
ITEMS_MAX = 64
BYTES_MAX = 256 * 1024
QUEUED_S = 4.0
"""The longest wait for a batch, and for the lock of an execution. Together they are shorter than a client's timeout."""

T = TypeVar("T")
R = TypeVar("R")


@dataclass(slots=True)
class _Entry(Generic[T, R]):
    item: T
    size: int
    added_at: float
    result: asyncio.Future[R | None]


class Batches(Generic[T, R]):
    """Passes items to `write` in batches. It returns the result of each item, or None if the item needs another way.

    An item never waits for more to come, only for batches in progress. If `write` fails, it fails for the whole batch.
    """

    def __init__(self, write: Callable[[Sequence[T]], Awaitable[Sequence[R | None]]], wait_s: float = QUEUED_S) -> None:
        self._write = write
        self._wait_s = wait_s
        self._loop = asyncio.get_running_loop()
        self._waiting: dict[Hashable, _Entry[T, R]] = {}
        self._writers: dict[asyncio.Task[None] | None, float] = {}  # each with the time when its batch began
        self._patience: asyncio.TimerHandle | None = None

    async def add(self, key: Hashable, item: T, size: int) -> R | None:
        """Write the item with the next batch, even if the caller is cancelled meanwhile. `size`: in bytes.

        A batch has one item for each key. If another one waits already, return None at once. Raises Busy if a batch
        ends and the item has waited for `wait_s`. It is then never written.
        """
        if key in self._waiting:
            return None
        entry: _Entry[T, R] = _Entry(item, size, time.monotonic(), self._loop.create_future())
        self._waiting[key] = entry
        if not self._writers or len(self._waiting) > ITEMS_MAX:
            self._start_writer()
        elif self._patience is None:
            self._renew_patience()
        return await entry.result

    def _start_writer(self) -> None:
        if len(self._writers) < WRITERS:
            self._writers[asyncio.create_task(self._run_writer())] = time.monotonic()

    def _renew_patience(self) -> None:
        """If items wait, start another writer when the oldest batch has taken PATIENCE_S."""
        if self._patience is not None:
            self._patience.cancel()
            self._patience = None
        if self._waiting and self._writers:
            left_s = min(self._writers.values()) + PATIENCE_S - time.monotonic()
            self._patience = self._loop.call_later(max(0, left_s), self._start_writer)

    async def _run_writer(self) -> None:
        writer = asyncio.current_task()
        try:
            while self._waiting:
                self._writers[writer] = time.monotonic()
                await self._write_next()
                self._refuse_overdue()
                if len(self._writers) > 1 and len(self._waiting) <= ITEMS_MAX:
                    break  # the other writer goes on
        finally:  # not in a callback of the task: until that runs, new items would wait for a writer that has ended
            del self._writers[writer]
            self._renew_patience()

    async def _write_next(self) -> None:
        batch = self._take_batch()
        self._renew_patience()
        try:
            results = await self._write([entry.item for entry in batch])
        except Exception as error:
            for entry in batch:
                if not entry.result.cancelled():
                    entry.result.set_exception(error)
        else:  # callers continue after the next statement has left, so that the database works meanwhile
            self._loop.call_soon(_set_results, [*zip(batch, results, strict=True)])

    def _refuse_overdue(self) -> None:
        """Shorten a backlog, so that new calls don't wait behind calls whose clients have given up."""
        overdue_at = time.monotonic() - self._wait_s
        for key, entry in list(takewhile(lambda pair: pair[1].added_at <= overdue_at, self._waiting.items())):
            del self._waiting[key]
            if not entry.result.cancelled():
                entry.result.set_exception(Busy(f"the database was busy for more than {self._wait_s:g} s: try again"))

    def _take_batch(self) -> list[_Entry[T, R]]:
        batch: list[_Entry[T, R]] = []
        size, count = 0, min(ITEMS_MAX, max(SPLIT_FROM, len(self._waiting) // 2))
        for key in list(islice(self._waiting, count)):
            size += self._waiting[key].size
            if batch and size > BYTES_MAX:
                break
            batch.append(self._waiting.pop(key))
        return batch


def _set_results(results: Sequence[tuple[_Entry[T, R], R | None]]) -> None:
    for entry, result in results:
        if not entry.result.cancelled():
            entry.result.set_result(result)
