"""A store with 500,000 executions and 10 million events beside one with a hundredth.

Appends go to the newest 2,000 executions, to 2,000 random ones, and to all of them after a checkpoint, when Postgres
writes whole pages. A list by a prefix takes longer if few of the newest executions have the prefix.

The parts about retention and the audit have modules of their own.
"""

from __future__ import annotations

import argparse
import math
import random
import sys
import time
from asyncio import Runner
from contextlib import AsyncExitStack
from typing import Any

import uvloop

from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from tests.fixtures.postgres import DURABLE, running_postgres
from tools.bench.calls import NAMESPACE
from tools.bench.growth import audit, retention
from tools.bench.growth.filled_store import EVENTS, FIRST, FilledStore, filled_store, name_copy
from tools.bench.targets.appends import append_for
from tools.bench.targets.floors import Target
from tools.bench.targets.measurements import Bench
from tools.bench.targets.report import format_targets

SETTINGS = {**DURABLE, "wal_compression": "lz4", "max_wal_size": "8GB"}  # as docs/operate/postgres.md recommends
SHARE = 100
FEW = 2_000
RARE = 4  # the small store has enough rare executions for such a page, so both stores return as many rows
TRIES = 20
"""Each query runs so often in a round. Its least time counts, because noise only adds to it."""

APPENDS = {"new executions": 0.8, "random executions": 0.6, "all executions": 0.3}
"""The floor for appends to each selection of executions."""

QUERIES: dict[str, c.Query[Any]] = {
    "list the newest": c.ListExecutions(namespace=NAMESPACE, limit=10),
    "list failed ones": c.ListExecutions(namespace=NAMESPACE, statuses=(Status.FAILED,), limit=RARE),
    "list cancelled ones (none)": c.ListExecutions(namespace=NAMESPACE, statuses=(Status.CANCELLED,)),
    "list a rare workflow": c.ListExecutions(namespace=NAMESPACE, workflow="rare", limit=RARE),
    "list an unknown workflow": c.ListExecutions(namespace=NAMESPACE, workflow="unknown"),
    "list a prefix of one id": c.ListExecutions(namespace=NAMESPACE, id_prefix=name_copy(FIRST + 10)[:8]),
    "list a prefix of every 256th id": c.ListExecutions(namespace=NAMESPACE, id_prefix="ab", limit=10),
    "list the children of a parent": c.ReadChildren(namespace=NAMESPACE, execution_id=name_copy(FIRST + 10)),
    "count by status": c.CountExecutions(namespace=NAMESPACE),
}

_CACHED = "An append may only slow down as far as its pages are no longer cached, or are written whole."
_INDEXED = "A query reads an index, and never all executions."

TARGETS = (
    *(
        Target(measured=f"append to {name}, large", beside=f"append to {name}, small", floor=floor, reason=_CACHED)
        for name, floor in APPENDS.items()
    ),
    *(
        Target(
            measured=f"ms to {name}, large", beside=f"ms to {name}, small", floor=1.5, is_ceiling=True, reason=_INDEXED
        )
        for name in QUERIES
    ),
)


async def measure_appends(bench: Bench, name: str, filled: FilledStore) -> None:
    """Measure appends to each selection of executions."""
    few = min(FEW, filled.size)
    selections = {
        "new executions": range(filled.size - few, filled.size),
        "random executions": random.Random(few).sample(range(filled.size), few),  # the same in each round
        "all executions": random.sample(range(filled.size), filled.size),
    }
    for selection, numbers in selections.items():
        owners = filled.list_owners(numbers)
        if selection == "all executions":
            await bench.server.execute("CHECKPOINT")
        with bench.measure(f"append to {selection}, {name}") as took:
            took += await append_for(filled.store, owners, 64, bench.seconds)


async def measure_queries(bench: Bench, stores: dict[str, FilledStore]) -> None:
    """Measure the least time of each query. The stores take turns, so that a noisy machine affects them alike."""
    for about, query in QUERIES.items():
        least = dict.fromkeys(stores, math.inf)
        for name in [*stores] * TRIES:
            began = time.perf_counter()
            await stores[name].store.ask(query)
            least[name] = min(least[name], time.perf_counter() - began)
        for name, seconds in least.items():
            bench.add(f"ms to {about}, {name}", seconds * 1000)


async def measure(bench: Bench, executions: int, rounds: int) -> None:
    """Fill both stores, and measure them in turn."""
    async with AsyncExitStack() as opened:
        stores = {}
        for name, size in (("small", executions // SHARE), ("large", executions)):
            print(f"filling a store with {size} executions and {size * EVENTS} events", file=sys.stderr)
            stores[name] = await opened.enter_async_context(filled_store(bench.server, size))
        for number in range(rounds):
            print(f"round {number + 1} of {rounds}", file=sys.stderr)
            await measure_queries(bench, stores)
            for name, filled in stores.items():
                await measure_appends(bench, name, filled)


def main(options: argparse.Namespace) -> None:
    """Run the parts that were asked for."""
    parts = options.only.split(",")
    if "events" in parts:
        measure_events(options)
    if "retention" in parts or "disks" in parts:
        is_full = all(getattr(options, name) == parser.get_default(name) for name in ("rounds", "seconds"))
        retention.main(
            rounds=min(options.rounds, 3),
            seconds=2 * options.seconds,
            is_full=is_full,
            with_steady="retention" in parts,
        )
    if "audit" in parts:
        audit.main(rounds=min(options.rounds, 4), seconds=2.5 * options.seconds)


def measure_events(options: argparse.Namespace) -> None:
    """Measure, and print the table."""
    with running_postgres(SETTINGS) as server, Runner(loop_factory=uvloop.new_event_loop) as runner:
        bench = Bench(server=server, seconds=options.seconds)
        runner.run(measure(bench, options.executions, options.rounds))
    print(format_targets(TARGETS, bench.series, with_values=True))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Measure the event store beside millions of events.")
    parser.add_argument("--executions", type=int, default=500_000, help="executions with 20 events (default: 500000)")
    parser.add_argument("--rounds", type=int, default=5, help="rounds (default: 5)")
    parser.add_argument("--seconds", type=float, default=4, help="seconds of each measurement (default: 4)")
    parser.add_argument(
        "--only",
        default="events,retention,audit",
        help="parts to run; disks is the first half of retention (default: %(default)s)",
    )
    main(parser.parse_args())
