"""A queue of commands with a due time: sleeps that end, and steps that get another attempt."""

from __future__ import annotations

import heapq
import itertools
from collections.abc import Iterator
from typing import Generic, TypeVar

from loom.ids import Instant
from loom.worker.commands.commands import Command

C = TypeVar("C", bound=Command)


class Deadlines(Generic[C]):
    """Commands in the order of their due times. Cancelled commands are skipped."""

    def __init__(self) -> None:
        self.is_used = False
        self._heap: list[tuple[Instant, int, C]] = []
        self._added = itertools.count()  # breaks ties: the command that was added first comes first

    def __bool__(self) -> bool:
        return bool(self._heap) and self.due_at is not None

    def __iter__(self) -> Iterator[C]:
        return (command for _, _, command in self._heap if command.open)

    def add(self, at: Instant, command: C) -> None:
        """Add a command that is due at `at`."""
        self.is_used = True
        heapq.heappush(self._heap, (at, next(self._added), command))

    @property
    def due_at(self) -> Instant | None:
        """The earliest due time, or None if the queue is empty."""
        while self._heap and not self._heap[0][-1].open:
            heapq.heappop(self._heap)
        return self._heap[0][0] if self._heap else None

    def take_due(self, now: Instant) -> C | None:
        """Remove and return the command that is due first, or None if none is due yet."""
        while self._heap and self._heap[0][0] <= now:
            command = heapq.heappop(self._heap)[-1]
            if command.open:
                return command
        return None
