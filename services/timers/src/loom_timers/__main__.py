"""The timers service as a process of its own, against an event store's REST API."""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager

from loom.client.event_store import HttpEventStore
from loom.client.http.timers import HttpRedriver
from loom_servicekit.bus.opening import open_bus
from loom_servicekit.database.storage import open_tables
from loom_servicekit.process.standalone import run_service, serve_until_stopped
from loom_servicekit.replicas.leadership import new_owner
from loom_servicekit.replicas.local_store import LocalStore
from loom_timers.app import build_service
from loom_timers.gauges import measure
from loom_timers.schema import SCHEMA
from loom_timers.settings import TimersSettings
from loom_timers.store import SqlTimerStore


def main() -> None:
    """Serve until SIGINT or SIGTERM, then finish the timers in progress and resign the leader leases."""
    run_service(TimersSettings, serve)


async def serve(settings: TimersSettings) -> None:
    """Open the store, the event store's client and the bus, and serve until SIGINT or SIGTERM."""
    opening_bus = open_bus(settings.kafka, service="timers", db_url=settings.db_url, pooler=settings.db_pooler)
    async with (
        open_tables(settings, SCHEMA) as (tables, checks),
        HttpEventStore(settings.event_store_url, own_shard=settings.shard) as store,
        _open_redrivers(settings.redrivers) as redrivers,
        opening_bus as (bus, bus_checks),
    ):
        timers = SqlTimerStore(tables)
        owner = new_owner()
        service = build_service(
            settings, store=LocalStore(store), timers=timers, bus=bus, redrivers=redrivers, owner=owner
        )
        gauges = measure(settings, store, timers, owner)
        await serve_until_stopped([*checks, *bus_checks, *gauges, service], settings, title="Loom timers")


@asynccontextmanager
async def _open_redrivers(urls: Sequence[str]) -> AsyncIterator[list[HttpRedriver]]:
    async with AsyncExitStack() as stack:
        yield [await stack.enter_async_context(HttpRedriver(url)) for url in urls]


if __name__ == "__main__":
    main()
