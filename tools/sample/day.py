"""The events of the day: customers order, staff approve refunds, and a few things go wrong."""

from __future__ import annotations

import asyncio
import logging
import sqlite3
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import asynccontextmanager, closing
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Any

import loom
from loom.clock import ManualClock
from loom.testing import run_virtually
from loom_event_store.sqlite.store import SqliteEventStore
from tools.sample import workflows as w
from tools.sample.stage import LoopClock, QuietStore

NAMESPACE = "shop"
NOW = int(datetime(2026, 3, 10, 14, 20, 30, tzinfo=UTC).timestamp()) * 1_000
DAY_MIN = 24 * 60
TEAS = ("sencha", "earl grey", "oolong", "rooibos", "matcha whisk", "jasmine pearls", "cast iron pot")
STORES = ["berlin", "paris", "utrecht", "vienna", "lisbon", "ghent", "turin"]
TENANTS = ("acme", "globex", "initech")

Happening = tuple[float, Callable[[], Awaitable[object]]]
"""The minutes before `NOW`, and the call to make then."""


def write_sample(path: Path, orders: int = 8) -> None:
    """Write a SQLite store as it is at `NOW`, with this many ordinary orders beside those that have a story."""
    logging.disable(logging.ERROR)  # workers log the failures, which are deliberate
    try:
        with TemporaryDirectory() as folder:
            run_virtually(partial(_live_day, Path(folder) / "day.db", path, orders))
    finally:
        logging.disable(logging.NOTSET)


@asynccontextmanager
async def open_sample(path: Path) -> AsyncIterator[SqliteEventStore]:
    """Open a store that `write_sample` has written. Its clock stands at `NOW`."""
    with closing(SqliteEventStore.open(path, clock=ManualClock(NOW))) as store:
        yield store


async def _live_day(path: Path, copy: Path, orders: int) -> None:
    clock = LoopClock(NOW - DAY_MIN * 60_000)
    with closing(SqliteEventStore.open(path, clock=clock, rng=Random(1))) as store:
        quiet = QuietStore(store)
        client = loom.Client(quiet, namespace=NAMESPACE)
        workers = [
            loom.Worker(client, flows, queue=queue, name=f"{queue}-worker", idle_ms=10, rng=Random(queue))
            for queue, flows in w.BY_QUEUE.items()
        ]
        sweeping, working = asyncio.create_task(quiet.sweep_forever()), asyncio.gather(*(one.run() for one in workers))
        for minutes, call in sorted((*_list_orders(client, orders), *_list_others(client)), key=lambda each: -each[0]):
            await clock.sleep_until(NOW - int(minutes * 60_000))
            await call()
        await clock.sleep_until(NOW)
        with closing(sqlite3.connect(path)) as source, closing(sqlite3.connect(copy)) as target:
            source.backup(target)  # while steps are running
            with target:
                target.execute("DELETE FROM outbox")  # no relay has run
        async with open_sample(copy) as copied:
            for poll in quiet.polls.values():  # a store records polls only once in a second of real time
                await copied.ask(replace(poll, wait_ms=0))
            await copied.tallies.count()
        sweeping.cancel()
        for worker in workers:
            worker.stop()
        quiet.is_closing = True
        quiet.notify()
        await working


def _list_orders(client: loom.Client, count: int) -> Iterator[Happening]:
    """Yield ordinary orders, most of them by day and in the last hour, and orders that go wrong."""
    rng = Random(2)
    busy = [
        (1 + 6 * max(0, 1 - abs((14.3 - ago / 60) % 24 - 14) / 8)) * (2.5 if ago < 60 else 1) for ago in range(DAY_MIN)
    ]
    times = [ago + rng.random() for ago in rng.choices(range(DAY_MIN), busy, k=count)]
    kinds: list[tuple[float, dict[str, Any]]] = [
        *((ago, {"card": rng.choices(("valid", "slow", "declined"), (90, 7, 3))[0]}) for ago in times),
        *((ago, {"card": "unreachable"}) for ago in (41, 38, 36)),
        *((ago, {"country": "PT"}) for ago in (95, 17)),
        (12, {"card": "declined"}),
        (6, {"card": "slow", "express": True}),
        (0.02, {}),
    ]
    for number, (ago, kind) in enumerate(sorted(kinds, key=lambda each: -each[0]), 1001):
        usual: dict[str, Any] = {"items": rng.sample(TEAS, rng.randint(1, 3)), "express": rng.random() < 0.2}
        cart = w.Order(number, rng.randrange(900, 12_000), **usual | kind)
        yield ago, partial(client.start, w.order.options(id=f"order-{number}"), cart)


def _list_others(client: loom.Client) -> Iterator[Happening]:
    def start(workflow: Any, id: str, *arguments: object, **options: Any) -> Callable[[], Awaitable[object]]:
        return partial(client.start, workflow.options(id=id, **options), *arguments)

    yield 740, start(w.nightly_report, "report-2026-03-09", STORES, queue="reports")
    yield 610, start(w.subscription, "subscription-311", "yearly")
    yield 130, start(w.subscription, "subscription-312")
    yield 300, start(w.refund, "refund-977", 977, 2_390)
    yield 245, partial(client.decide, "refund-977", "refund", True, decided_by="finance")
    yield 190, start(w.refund, "refund-982", 982, 11_900, "wrong teapot")
    yield 22, start(w.refund, "refund-996", 996, 1_450)
    yield 160, start(w.support_agent, "ticket-5120", "My parcel didn't arrive", 964)
    yield 64, partial(_approve_refund_of, client, "ticket-5120")
    yield 48, start(w.support_agent, "ticket-5127", "Is the oolong organic?", 990)
    yield 9, start(w.support_agent, "ticket-5131", "The second box didn't arrive", 971)
    yield 27, start(loom.workflow_ref("send_newsletter"), "newsletter-march", queue="mail")
    for number, tenant in enumerate((*TENANTS, "acme", "acme")):
        yield 1.5 - number / 10, start(w.export_catalog, f"catalog-{number + 1}", tenant, queue="reports", group=tenant)


async def _approve_refund_of(client: loom.Client, ticket: str) -> None:
    async for child in client.list(id_prefix=f"{ticket}~"):
        await client.decide(child.execution_id, "refund", True, decided_by="finance")
