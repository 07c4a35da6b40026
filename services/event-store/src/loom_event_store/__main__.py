"""The event store as a process of its own, over a SQLite file or a Postgres database."""

from __future__ import annotations

from dataclasses import replace

from loom_event_store.app import build_service
from loom_event_store.monitoring.gauges import measure
from loom_event_store.settings import EventStoreSettings
from loom_event_store.store import open_store
from loom_servicekit.bus.opening import open_bus
from loom_servicekit.process.standalone import run_service, serve_until_stopped
from loom_servicekit.replicas.leadership import new_owner

RETENTION_BY_PORT = {7300: "http://127.0.0.1:7303"}
TIMERS_BY_PORT = {7300: "http://127.0.0.1:7302"}
"""The default addresses. Beside an event store on another port, they may belong to another installation."""


def main() -> None:
    """Serve until SIGINT or SIGTERM, then finish what was accepted and close the store."""
    run_service(EventStoreSettings, serve)


async def serve(settings: EventStoreSettings) -> None:
    """Open the store and the bus, and serve until SIGINT or SIGTERM."""
    settings = replace(
        settings,
        retention_url=settings.retention_url or RETENTION_BY_PORT.get(settings.port),
        timers_url=settings.timers_url or TIMERS_BY_PORT.get(settings.port),
    )
    opening_bus = open_bus(settings.kafka, service="event-store", db_url=settings.db_url, pooler=settings.db_pooler)
    async with (
        open_store(settings) as (store, checks),
        opening_bus as (bus, bus_checks),
    ):
        owner = new_owner()
        service = build_service(settings, store=store, bus=bus, owner=owner, contact=store.contact)
        gauges = measure(settings, store, owner)
        await serve_until_stopped([*checks, *bus_checks, *gauges, service], settings, title="Loom event store")


if __name__ == "__main__":
    main()
