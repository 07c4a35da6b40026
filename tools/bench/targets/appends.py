"""Appends in this process, which share statements while Postgres is busy."""

from __future__ import annotations

import asyncio
import secrets
import time
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import asynccontextmanager, contextmanager
from itertools import cycle, takewhile
from typing import Any
from unittest.mock import patch

from loom.ids import Credential
from loom.stores.event_store import EventStore
from loom_event_store.postgres.batches import ITEMS_MAX, WRITERS, Batches
from tools.bench import calls
from tools.bench.callers import call_for_each
from tools.bench.guards import postgres_store
from tools.bench.targets.measurements import Bench, Round

CONNECTIONS = 32  # with more of them, appends with a statement each are no faster
OVERLOAD = 3


@contextmanager
def without_sharing() -> Iterator[None]:
    """Give each call a statement of its own."""

    async def add(self: Batches[Any, Any], key: object, item: Any, size: int) -> Any:
        (result,) = await self._write([item])
        return result

    with patch.object(Batches, "add", add):
        yield


async def start_many(store: EventStore, number: int) -> list[Credential]:
    """Start so many executions and claim them."""
    owners: list[Credential] = []

    async def start_one(id: str) -> None:
        owners.append(await calls.start_owned(store, id))

    await call_for_each([secrets.token_hex(8) for _ in range(number)], start_one)
    return owners


async def append_for(store: EventStore, owners: Sequence[Credential], callers: int, seconds: float) -> list[float]:
    """Append to one execution after the other until the time is over. Return the seconds that each append took."""
    until = time.perf_counter() + seconds
    items = takewhile(lambda _: time.perf_counter() < until, cycle(owners))
    return await call_for_each(items, lambda owner: store.ask(calls.append(owner, secrets.token_hex(8))), callers)


@asynccontextmanager
async def append_at_once(bench: Bench) -> AsyncIterator[Round]:
    """Measure appends that share statements, and appends that don't."""
    async with postgres_store(bench.server, size=CONNECTIONS) as store:

        async def run_round() -> None:
            owners = await start_many(store, 4 * max(bench.callers))
            for callers in bench.callers:
                with bench.measure(f"shared append, {callers} at a time") as took:
                    took += await append_for(store, owners, callers, bench.seconds)
                with without_sharing(), bench.measure(f"single append, {callers} at a time") as took:
                    took += await append_for(store, owners, callers, bench.seconds)

        yield run_round


@asynccontextmanager
async def append_too_often(bench: Bench) -> AsyncIterator[Round]:
    """Measure how long appends take if three times as many arrive as there could be with a statement each."""
    async with postgres_store(bench.server, size=CONNECTIONS) as store:

        async def run_round() -> None:
            owners = cycle(await start_many(store, 1024))
            rate = OVERLOAD * bench.series["single append, 64 at a time"].values[-1]
            took, waiting = await send_at(rate, bench.seconds, store, owners)
            p99_ms = sorted(took)[len(took) * 99 // 100] * 1000
            idle_ms = bench.series["shared append, 1 at a time"].p50_ms[-1]
            bench.add("overload, p99 / p50 of one caller", p99_ms / idle_ms)
            bench.add("overload, share of appends left waiting", max(0, waiting - WRITERS * ITEMS_MAX) / len(took))

        yield run_round


async def send_at(
    rate: float, seconds: float, store: EventStore, owners: Iterator[Credential]
) -> tuple[list[float], int]:
    """Send appends at this rate, whether or not there were responses to the ones before.

    Return the seconds from the time that each append was due to its response, and how many had no response at the end.
    """
    took: list[float] = []

    async def send(due: float) -> None:
        await store.ask(calls.append(next(owners), secrets.token_hex(8)))
        took.append(time.perf_counter() - due)

    began = time.perf_counter()
    async with asyncio.TaskGroup() as sending:
        for number in range(int(rate * seconds)):
            due = began + number / rate
            if (early_s := due - time.perf_counter()) > 0:  # late ones arrive together, as from the sockets of a server
                await asyncio.sleep(early_s)
            sending.create_task(send(due))
        waiting = number + 1 - len(took)
    return took, waiting
