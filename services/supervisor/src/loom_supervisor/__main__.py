"""The supervisor as a process of its own, against the REST APIs of an event store and of timers."""

from __future__ import annotations

from loom.client.event_store import HttpEventStore
from loom.client.http.timers import HttpTimerStore
from loom_servicekit.bus.opening import open_bus
from loom_servicekit.process.standalone import run_service, serve_until_stopped
from loom_servicekit.replicas.leadership import new_owner
from loom_servicekit.replicas.local_store import LocalStore
from loom_supervisor.app import build_service
from loom_supervisor.settings import SupervisorSettings


def main() -> None:
    """Serve until SIGINT or SIGTERM, then finish the hints in progress and resign the leader leases."""
    run_service(SupervisorSettings, serve)


async def serve(settings: SupervisorSettings) -> None:
    """Open the clients and the bus, and serve until SIGINT or SIGTERM."""
    opening_bus = open_bus(settings.kafka, service="supervisor", db_url=settings.db_url, pooler=settings.db_pooler)
    async with (
        HttpEventStore(settings.event_store_url, own_shard=settings.shard) as store,
        HttpTimerStore(settings.timers_url) as timers,
        opening_bus as (bus, checks),
    ):
        service = build_service(settings, store=LocalStore(store), timers=timers, bus=bus, owner=new_owner())
        await serve_until_stopped([*checks, service], settings, title="Loom supervisor")


if __name__ == "__main__":
    main()
