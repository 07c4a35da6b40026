"""Each page of the console beside 500,000 executions, and beside 10,000.

Both stores are in one Postgres, and requests take turns, so that a noisy machine affects both alike. The small store is
large enough to fill most lists. A second table shows how the page of an execution grows with its event log.
"""

from __future__ import annotations

import asyncio
import logging
import statistics
import sys
import time
from argparse import ArgumentParser
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import httpx

from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.console_pages import choose_richest, crawl
from tests.fixtures.console_server import create_console
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.postgres import Postgres, running_postgres
from tools.bench.console_stores import add_copies, run_sample, write_long_log

RATIO_MAX = 2.0
FILTERS = (
    *("", "scope=all", "status=failed", "status=blocked", "status=cancelled", "status=runnable", "workflow=shipment"),
    *("group=tenant-7", "group=nobody", "tag=express", "tag=nothing", "prefix=order", "prefix=order-ab12"),
    *("since=24h", "since=3d&until=2d", "status=failed&since=24h"),
    *("workflow=order&group=tenant-7", "workflow=export_catalog&group=tenant-7"),
)
"""Each has matches in both stores or in neither. Otherwise a full page would be compared with an empty one."""

Pages = dict[str, str]
"""Addresses, by the name of their line in the report."""


def connect(store: PostgresEventStore) -> httpx.AsyncClient:
    """Return a client of a new console, which has nothing cached and runs no background work."""
    return httpx.AsyncClient(base_url="http://loom", transport=httpx.ASGITransport(create_console(store)))


@asynccontextmanager
async def open_store(server: Postgres, size: int) -> AsyncIterator[tuple[PostgresEventStore, Pages]]:
    """Yield a store with so many executions, and the addresses to measure: one of each route, and filtered lists."""
    async with migrated_database(server) as database:
        store = await PostgresEventStore.open(database.application)
        try:
            await run_sample(store)
            found = await crawl(connect(store), "console", "console/executions/shop/report-2026-03-09", each_max=8)
            await add_copies(database.owner, size)
            while await store.stats.count():
                pass
            lists = {f"list?{query}": f"console/executions/shop?{query}" for query in FILTERS}
            yield store, {route: choose_richest(pages) for route, pages in found.items()} | lists
        finally:
            await store.close()


async def time_page(http: httpx.AsyncClient, address: str) -> float:
    """Return the milliseconds of one request."""
    began_at = time.perf_counter()
    (await http.get(f"/{address}")).raise_for_status()
    return (time.perf_counter() - began_at) * 1_000


async def compare_sizes(sides: list[tuple[PostgresEventStore, Pages]], rounds: int) -> list[str]:
    """Print the median of each page in both stores, and return the pages that are too slow."""
    clients, slow = [(connect(store), pages) for store, pages in sides], []
    print(f"{'page':<64}{'small':>10}{'large':>10}{'ratio':>7}")
    for name in sides[0][1]:
        took = [[await time_page(http, pages[name]) for http, pages in clients] for _ in range(rounds)]
        small, large = map(statistics.median, zip(*took, strict=True))
        print(f"{name:<64}{small:7.1f} ms{large:7.1f} ms{large / small:7.2f}", flush=True)
        slow += [name] * (large > RATIO_MAX * small)
    return slow


async def compare_logs(store: PostgresEventStore, events: int, rounds: int) -> list[str]:
    """Print the time of an execution's page at its first visit, and return a complaint if it isn't linear."""
    addresses = {size: await write_long_log(store, size) for size in (events // 10, events)}
    consoles = [connect(store) for _ in range(min(rounds, 3))]
    took = [[await time_page(http, address) for address in addresses.values()] for http in consoles]
    short, long = map(statistics.median, zip(*took, strict=True))
    print(f"an execution with {events // 10:,} events: {short:.0f} ms; with {events:,}: {long:.0f} ms")
    return ["the page of a long log"] * (long > 10 * short)


async def measure(server: Postgres, small: int, large: int, events: int, rounds: int) -> list[str]:
    """Return the pages that miss their target."""
    async with open_store(server, small) as few, open_store(server, large) as many:
        return await compare_sizes([few, many], rounds) + await compare_logs(many[0], events, rounds)


if __name__ == "__main__":
    parser = ArgumentParser(description=__doc__)
    for flag, default in {"--small": 10_000, "--large": 500_000, "--events": 20_000, "--rounds": 7}.items():
        parser.add_argument(flag, type=int, default=default, help=f"default: {default}")
    logging.disable(logging.ERROR)  # the failures of the sample are deliberate
    with running_postgres() as postgres:
        missed = asyncio.run(measure(postgres, **vars(parser.parse_args())))
    sys.exit(f"too slow: {', '.join(missed)}" if missed else 0)
