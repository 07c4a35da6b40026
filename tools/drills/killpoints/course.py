"""A workflow whose worker is killed at each of its writes, once before and once after it."""

from __future__ import annotations

import asyncio
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

import loom
from loom.kernel.model.heads import Status
from tests.fixtures.cli.processes import loom_dev
from tools.drills.findings import Findings
from tools.drills.killpoints.worker import EFFECTS, LAST_WRITE, order
from tools.drills.waiting import wait_for
from tools.drills.workers import running_workers

NAME = "abcd"
PAID_ONCE = Counter(["reserve", *(f"part {number}" for number in range(len(NAME)))])
AT_ONCE = 4
POINTS_MIN = 12
PATIENCE_S = 60
PROGRAM = "tools.drills.killpoints.worker"
UNKNOWN = "?"  # the write of a worker that didn't kill itself
REPEATS = "points with a repeated effect"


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


def run_course(folder: Path) -> Findings:
    """Kill a worker at each write, and print a line for each point."""
    with loom_dev(folder) as (_, started):
        points = asyncio.run(_run(started["url"], folder))
    violations = [str(point) for point in points if point.faults]
    if len(points) < POINTS_MIN:
        violations.append(f"the workflow has only {len(points)} of at least {POINTS_MIN} points")
    counts = {"points": len(points), REPEATS: sum(bool(point.repeated) for point in points)}
    return Findings((REPEATS,), Counter(counts), violations)


async def _run(url: str, folder: Path) -> list[Point]:
    points: list[Point] = []
    first = 1
    while True:
        group = [(nth, side) for nth in range(first, first + AT_ONCE // 2) for side in ("before", "after")]
        found = await asyncio.gather(*(_kill_at(url, folder, nth, side) for nth, side in group))
        points += [point for point in found if point is not None]
        for point in found:
            print(point or "no further write", flush=True)
        if any(point is None or point.write == UNKNOWN for point in found):
            return points
        first += AT_ONCE // 2


async def _kill_at(url: str, folder: Path, nth: int, side: str) -> Point | None:
    """Run an execution whose first worker dies at its nth write. Return None if it has fewer writes."""
    queue = f"{side}-{nth}"
    (place := folder / queue).mkdir()
    (place / EFFECTS).touch()
    async with loom.Client(url) as client:
        started = await client.start(order.options(id=queue, queue=queue), NAME)
        with running_workers(place, PROGRAM, [url, queue, place, nth, side]) as (worker,):
            ended = asyncio.create_task(started.result())
            if not await wait_for(lambda: ended.done() or not worker.runs, PATIENCE_S):
                return Point(UNKNOWN, side, (), ("nothing happened within a minute",))
            code = await asyncio.to_thread(worker.stop)  # the response to its last write may still kill it
            if code == 0:
                return None
            if not worker.was_killed:
                return Point(UNKNOWN, side, (), (f"the worker exited with {code}",))
            worker.words = [url, queue, place, 0, side]
            worker.start()
            result = await asyncio.wait_for(ended, PATIENCE_S)
        return await _judge(client, queue, side, result, place)


async def _judge(client: loom.Client, id: str, side: str, result: list[int], place: Path) -> Point:
    head = await client.get(id)
    events = [event async for event in client.events(id)]
    ends = [event for event in events if event.kind.startswith("EXECUTION_COMPLETED")]
    effects = Counter((place / EFFECTS).read_text().splitlines())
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
    faults = tuple(fault for fault, is_so in checks.items() if is_so)
    return Point((place / LAST_WRITE).read_text(), side, tuple(repeated), faults)
