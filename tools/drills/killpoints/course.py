"""A workflow whose worker is killed at each of its writes, once before and once after it."""

from __future__ import annotations

import asyncio
import signal
import sys
from asyncio.subprocess import PIPE
from collections import Counter
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

import loom
from loom.kernel.model.heads import Status
from tests.fixtures.cli.processes import environ, loom_dev
from tools.drills.killpoints.worker import order

NAME = "abcd"
PAID_ONCE = Counter(["reserve", *(f"part {number}" for number in range(len(NAME)))])
AT_ONCE = 4


@dataclass(frozen=True, slots=True)
class Point:
    """A place at which the worker was killed, and what came of it.

    `repeated`: effects that happened twice. `faults`: what should not be so.
    """

    write: str
    side: str
    repeated: tuple[str, ...]
    faults: tuple[str, ...]

    def __str__(self) -> str:
        repeated = ", ".join(self.repeated) or "nothing"
        return f"{self.side:6} {self.write:58} repeated: {repeated:10} {'; '.join(self.faults)}".rstrip()


def run_course(folder: Path, say: Callable[[str], None] = print) -> list[Point]:
    """Kill a worker at each write. Return the points."""
    with loom_dev(folder) as (_, started):
        return asyncio.run(_run(started["url"], folder, say))


async def _run(url: str, folder: Path, say: Callable[[str], None]) -> list[Point]:
    points: list[Point] = []
    first = 1
    while True:
        group = [(nth, side) for nth in range(first, first + AT_ONCE // 2) for side in ("before", "after")]
        found = await asyncio.gather(*(_kill_at(url, folder, nth, side) for nth, side in group))
        points += [point for point in found if point is not None]
        for point in found:
            say(str(point or "no further write"))
        if None in found:
            return points
        first += AT_ONCE // 2


async def _kill_at(url: str, folder: Path, nth: int, side: str) -> Point | None:
    """Run an execution whose first worker dies at its nth write. Return None if it has fewer writes."""
    queue, paid = f"{side}-{nth}", folder / f"{side}-{nth}.txt"
    paid.touch()
    async with loom.Client(url) as client:
        started = await client.start(order.options(id=queue, queue=queue), NAME)
        async with _worker(url, queue, paid, nth, side) as first:
            ended = asyncio.create_task(started.result())
            died = asyncio.create_task(first.communicate())
            await asyncio.wait([ended, died], return_when=asyncio.FIRST_COMPLETED, timeout=60)
            if not died.done() and not ended.done():
                return Point("?", side, (), ("nothing happened within a minute",))
            with suppress(ProcessLookupError):
                first.terminate()  # it waits for the response to its last write, which may still kill it
            write = (await died)[0].decode().strip()
        if first.returncode == 0:
            return None
        async with _worker(url, queue, paid, 0, side):
            result = await asyncio.wait_for(ended, 60)
        faults = [] if first.returncode == -signal.SIGKILL else [f"the worker exited with {first.returncode}"]
        return await _judge(client, queue, write, side, result, paid, faults)


async def _judge(
    client: loom.Client, id: str, write: str, side: str, result: list[int], paid: Path, faults: list[str]
) -> Point:
    head = await client.get(id)
    events = [event async for event in client.events(id)]
    ends = [event for event in events if event.kind.startswith("EXECUTION_COMPLETED")]
    effects = _read_effects(paid)
    repeated = effects - PAID_ONCE
    checks = {
        "wrong result": result != list(range(len(NAME))),
        "not completed": head.status is not Status.COMPLETED,
        "ended more than once": len(ends) != 1,
        "gap in the log": [event.seq for event in events] != list(range(1, len(events) + 1)),
        "an effect is missing": bool(PAID_ONCE - effects),
        "more than one effect repeated": sum(repeated.values()) > 1,
        "wrong status": await client.status(id) != "builds",
    }
    wrong = (*faults, *(fault for fault, is_so in checks.items() if is_so))
    return Point(write, side, tuple(repeated), wrong)


def _read_effects(paid: Path) -> Counter[str]:
    return Counter(paid.read_text().splitlines())


@asynccontextmanager
async def _worker(url: str, queue: str, paid: Path, nth: int, side: str) -> AsyncIterator[asyncio.subprocess.Process]:
    """Run a worker. Kill it at the end, if it lives."""
    script = str(Path(__file__).with_name("worker.py"))
    process = await asyncio.create_subprocess_exec(
        sys.executable, script, url, queue, str(nth), side, env=environ(PAID=str(paid)), stdout=PIPE
    )
    try:
        yield process
    finally:
        if process.returncode is None:
            process.kill()
            await process.wait()
