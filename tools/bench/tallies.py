"""The CPU time that the console's counters and its groups of failures cost healthy workflows.

Two `loom dev`, each with its own database and worker, run the same workflows at the same time, so that a noisy machine
affects both alike. One has lost the triggers and indexes that serve the console, and counts nothing. The time is that
of the services, the worker and the database, until the last workflow is counted. The client's is left out.
"""

from __future__ import annotations

import asyncio
import sqlite3
import sys
import time
from argparse import ArgumentParser
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import loom
from loom_event_store.monitoring.stats_loop import EVERY_MS
from loom_event_store.storage.stats import SET_BACK_MS
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.cpu_time import read_cpu_s
from tests.fixtures.postgres import running_postgres

RATIO_MAX = 1.02
AT_ONCE = 20

PROGRAM = """
import loom

@loom.step
async def add(number: int) -> int:
    return number + 1

@loom.workflow
async def count(ctx: loom.Context) -> int:
    return await add(await add(await add(0)))
"""

STOP_COUNTING = "UPDATE tally_cursor SET counted_until = {ahead}; DROP INDEX heads_created;"
BARE_POSTGRES = (
    "SET search_path = event_store; DROP TRIGGER heads_failing ON heads; DROP TRIGGER heads_blocking ON heads;"
)
BARE_SQLITE = "DROP TRIGGER heads_troubled; DROP INDEX heads_by_end;"


class Side(NamedTuple):
    """A running Loom, and a function that returns the CPU seconds that it has used."""

    url: str
    read_cpu_s: Callable[[], float]


@contextmanager
def run_side(database: str, *, is_bare: bool) -> Iterator[Side]:
    """Run `loom dev` with a worker."""
    stop_counting = STOP_COUNTING.format(ahead=int(time.time() * 1000) + SET_BACK_MS)
    with ExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory()))
        (folder / "flows.py").write_text(PROGRAM)
        postgres = stack.enter_context(running_postgres()) if database == "postgres" else None
        options = ("--postgres", postgres.database_url("postgres")) if postgres else ()
        dev, announced = stack.enter_context(loom_dev(folder, "flows.py", "--port", "0", *options))
        stack.callback(dev.wait)
        stack.callback(dev.terminate)
        if is_bare and postgres:
            asyncio.run(postgres.execute(BARE_POSTGRES + stop_counting, "postgres"))
        elif is_bare:
            with closing(
                sqlite3.connect(str(next(folder.glob(".loom/event-store*-wal"))).removesuffix("-wal"))
            ) as file:
                file.executescript(BARE_SQLITE + stop_counting)
        processes = [dev, postgres.process if postgres else None]
        yield Side(announced["url"], lambda: sum(read_cpu_s(each.pid) for each in processes if each))


async def run_workflows(sides: list[Side], workflows: int) -> None:
    """Run so many on each side, in waves that begin together."""
    async with loom.Client(sides[0].url) as first, loom.Client(sides[1].url) as second:

        async def run_one(client: loom.Client) -> None:
            assert await (await client.start("count")).result() == 3

        for wave in range(workflows // AT_ONCE):
            clients = (first, second) if wave % 2 else (second, first)
            await asyncio.gather(*map(run_one, clients * AT_ONCE))


def measure(database: str, workflows: int, *, is_control: bool) -> float:
    """Print a row of the table, and return its ratio."""
    with run_side(database, is_bare=True) as bare, run_side(database, is_bare=is_control) as whole:
        sides = [bare, whole]
        asyncio.run(run_workflows(sides, 5 * AT_ONCE))
        before = [side.read_cpu_s() for side in sides]
        asyncio.run(run_workflows(sides, workflows))
        time.sleep(2 * EVERY_MS / 1000)  # for the last rounds
        without, counted = ((side.read_cpu_s() - s) * 1000 / workflows for side, s in zip(sides, before, strict=True))
    print(f"| {database} | {without:.2f} | {counted:.2f} | {counted / without:.3f} |", flush=True)
    return counted / without


def main() -> int:
    """Print the measurements as Markdown. Return 1 if a ratio is more than RATIO_MAX."""
    parser = ArgumentParser(prog="make bench NAME=tallies", description=__doc__)
    parser.add_argument("--workflows", type=int, default=5_000, help="on each side (default: 5000)")
    parser.add_argument("--only", choices=("postgres", "sqlite"))
    parser.add_argument("--control", action="store_true", help="strip both sides, which shows the noise")
    args = parser.parse_args()
    print("| database | CPU ms for a workflow, without | with | ratio |\n|---|---:|---:|---:|")
    databases = [args.only] if args.only else ["postgres", "sqlite"]
    ratios = [measure(database, args.workflows, is_control=args.control) for database in databases]
    return int(max(ratios) > RATIO_MAX)


if __name__ == "__main__":
    sys.exit(main())
