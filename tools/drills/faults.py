"""Kills and freezes on a stack with two event stores and two workers."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import cycle
from pathlib import Path

from tests.fixtures.stack import Stack, running_stack
from tools.drills.waiting import LOOK_S
from tools.drills.workers import Worker, running_workers

REPLICAS = {"event-store": 2, "timers": 1}


class Faults:
    """The faults of a stack and its workers. Each is added to `counts`."""

    def __init__(self, stack: Stack, workers: list[Worker], counts: Counter[str]) -> None:
        self.stack = stack
        self._workers = workers
        self._counts = counts
        self._turns = cycle(zip(workers, stack.of("event-store"), strict=True))
        self._killing = asyncio.Lock()  # so that one event store always runs

    async def kill(self) -> None:
        """Kill a worker and an event store, and start both again."""
        async with self._killing:
            worker, replica = next(self._turns)
            worker.restart()
            for act in (replica.kill, replica.start, replica.await_ready):
                await asyncio.to_thread(act)
        self._counts.update(("workers killed", "event stores killed"))

    async def thaw_forever(self, after_s: float) -> None:
        """Continue each worker that has stopped itself, after this time."""
        while True:
            await asyncio.sleep(LOOK_S)
            for worker in filter(Worker.has_frozen, self._workers):
                worker.thaw_after(after_s)
                self._counts["workers frozen"] += 1


@contextmanager
def running_faults(
    folder: Path, program: str, counts: Counter[str], *, with_kafka: bool, **environ: str
) -> Iterator[Faults]:
    """Run the stack and two workers of this program, whose only argument is the stack's URL."""
    with (
        running_stack(replicas=REPLICAS, with_kafka=with_kafka, environ=environ, folder=folder) as stack,
        running_workers(folder, program, [stack.url], [stack.url]) as workers,
    ):
        yield Faults(stack, workers, counts)
