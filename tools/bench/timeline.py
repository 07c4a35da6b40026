"""`make bench-timeline`: the time that the page of an execution takes on Postgres, as its log grows.

The exit code is 1 if the first view or an update grows faster than the log.
"""

from __future__ import annotations

import argparse
import asyncio
import sys
import time
from collections.abc import Awaitable, Callable

from loom.kernel.model.events import NewEvent
from loom_conformance import Subject
from loom_conformance.harness import Execution, Harness
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.postgres import running_postgres
from tests.fixtures.timelines import make_steps, open_console

BOUND = 1.25  # for the time per event in the longest log, divided by that in the shortest
ROUNDS = 3


async def measure(store: PostgresEventStore, events: int) -> tuple[float, float, int]:
    """Return the seconds of the first view and of an update after one more step, and the size of the page."""
    execution = await Harness(Subject(name="postgres", store=store), f"log-{events}").start_owned()
    await _append(execution, make_steps(range(events // 2), failing=(1, 2, 3)))
    address = f"console/executions/{execution.ref.namespace}/{execution.ref.execution_id}"
    firsts, updates = [], []
    for number in range(ROUNDS):
        async with open_console(store) as read:
            await read("console/executions/other/none", 404)  # the first request builds the routes
            firsts.append(await _time(read, address))
            await _append(execution, make_steps([events + number]))
            updates.append(await _time(read, address))
            size = len(await read(address))
    return min(firsts), min(updates), size


async def _append(execution: Execution, events: list[NewEvent]) -> None:
    for first in range(0, len(events), 100):
        await execution.append(*events[first : first + 100])


async def _time(read: Callable[[str], Awaitable[str]], address: str) -> float:
    began_at = time.perf_counter()
    await read(address)
    return time.perf_counter() - began_at


async def main(events_max: int) -> int:
    """Print a line for each size, and return the exit code."""
    costs = []
    with running_postgres() as server:
        async with migrated_database(server) as database:
            store = await PostgresEventStore.open(database.application, size=1)
            try:
                for events in (events_max // 8, events_max // 4, events_max // 2, events_max):
                    first, update, size = await measure(store, events)
                    print(f"{events:>7,} events: first view {first:.3f} s, update {update:.3f} s, {size:,} characters")
                    costs.append((first / events, update / events))
            finally:
                await store.close()
    growth = max(longest / shortest for longest, shortest in zip(costs[-1], costs[0], strict=True))
    print(f"time per event in the longest log: {growth:.2f} of that in the shortest, at most {BOUND} is allowed")
    return int(growth > BOUND)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--events", type=int, default=20_000, help="length of the longest log")
    sys.exit(asyncio.run(main(parser.parse_args().events)))
