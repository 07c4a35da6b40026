"""`make bench-fence`: the cost of fencing on memory, SQLite and Postgres, as cycles per second and median cycle.

A cycle that runs an execution is start, claim, append, complete. The others are start, claim, park and an answer. All
of them take turns, so that a noisy machine affects them alike.

No test checks a time.
"""

from __future__ import annotations

import argparse
import asyncio
import secrets
import statistics
import sys
import tempfile
import time
from collections.abc import Awaitable, Callable
from contextlib import nullcontext
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path

from loom.ids import Credential
from loom.kernel import calls as c
from loom.stores.event_store import EventStore
from loom.stores.memory import MemoryEventStore
from loom_event_store.sqlite.store import SqliteEventStore
from tests.fixtures.postgres import DURABLE, running_postgres
from tools.bench import calls
from tools.bench.callers import call_for_each
from tools.bench.document import format_table
from tools.bench.guards import postgres_store, without_guards


@dataclass
class Variant:
    """One kind of cycle, on stores with or without guards."""

    title: str
    cycle: Callable[[EventStore, str], Awaitable[None]]
    fenced: bool = True
    rates: list[float] = field(default_factory=list)
    medians: list[float] = field(default_factory=list)

    @property
    def shown(self) -> str:
        return f"{statistics.median(self.rates):.0f}/s, {statistics.median(self.medians) * 1000:.1f} ms"


async def run_through(store: EventStore, id: str) -> None:
    """Start, claim, append, complete."""
    owner = await calls.start_owned(store, id)
    await store.ask(calls.append(owner, "a"))
    await store.ask(calls.append(owner, "c", "EXECUTION_COMPLETED"))


async def park(store: EventStore, id: str) -> tuple[Credential, c.Parked]:
    """Start, claim, park."""
    owner = await calls.start_owned(store, id)
    return owner, await store.ask(calls.park(owner))


async def resume(store: EventStore, id: str) -> None:
    """Park and answer the park in one transaction."""
    await store.ask(calls.resume(*await park(store, id)))


async def acquire(store: EventStore, id: str) -> None:
    """Park, acquire the park, then answer it with the new grant."""
    owner, parked = await park(store, id)
    acquired = await store.ask(calls.acquire(owner, parked))
    await store.ask(calls.resume(owner, parked, acquired.credential))


VARIANTS = (
    Variant("run, without guards", run_through, fenced=False),
    Variant("run", run_through),
    Variant("resume, without guards", resume, fenced=False),
    Variant("acquire + resume, without guards", acquire, fenced=False),
    Variant("acquire + resume", acquire),
    Variant("resume", resume),
)


async def measure(variant: Variant, store: EventStore, cycles: int) -> None:
    """Run this many cycles, 64 at once."""
    ids = [f"{secrets.token_hex(6)}-{number}" for number in range(cycles)]
    began = time.perf_counter()
    took = await call_for_each(ids, partial(variant.cycle, store))
    variant.rates.append(cycles / (time.perf_counter() - began))
    variant.medians.append(statistics.median(took))


async def bench(name: str, fenced: EventStore, unfenced: EventStore, arguments: argparse.Namespace) -> list[str]:
    """Measure the cycles on one store in turn, and return its column."""
    variants = [replace(variant, rates=[], medians=[]) for variant in VARIANTS]
    print(f"measuring {name}", file=sys.stderr)
    for _ in range(arguments.rounds):
        for variant in variants:
            with nullcontext() if variant.fenced or name == "Postgres" else without_guards():
                await measure(variant, fenced if variant.fenced else unfenced, arguments.cycles)
    return [name, *(variant.shown for variant in variants)]


async def main(arguments: argparse.Namespace) -> None:
    """Measure memory, SQLite, and Postgres with fsync."""
    columns = [await bench("memory", MemoryEventStore(), MemoryEventStore(), arguments)]
    with tempfile.TemporaryDirectory() as folder:
        file = SqliteEventStore.open(Path(folder) / "events.db")
        columns.append(await bench("SQLite", file, file, arguments))
        file.close()
    with running_postgres(DURABLE) as server:
        async with postgres_store(server) as fenced, postgres_store(server, fenced=False) as unfenced:
            columns.append(await bench("Postgres", fenced, unfenced, arguments))
    heads, *rows = zip(["cycle", *(variant.title for variant in VARIANTS)], *columns, strict=True)
    print(format_table(heads, rows))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Measure what the guards of writes cost on each store.")
    parser.add_argument("--cycles", type=int, default=3_000, help="cycles in each round (default: 3000)")
    parser.add_argument("--rounds", type=int, default=5, help="rounds of each cycle (default: 5)")
    asyncio.run(main(parser.parse_args()))
