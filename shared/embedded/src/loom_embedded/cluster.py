"""All four services in one process, on the same folder or database. Each is built as it is when it runs on its own."""

from __future__ import annotations

from collections.abc import AsyncIterator, Container, Mapping
from contextlib import asynccontextmanager, nullcontext
from dataclasses import replace
from pathlib import Path

from loom_embedded.schemas import SCHEMAS
from loom_event_store.app import build_service as build_event_store
from loom_event_store.monitoring.gauges import measure as measure_store
from loom_event_store.polls.wakeups import NotifyingStore
from loom_event_store.settings import EventStoreSettings
from loom_event_store.store import open_store
from loom_retention.app import build_service as build_retention
from loom_retention.schema import SCHEMA as RETENTION
from loom_retention.settings import RetentionSettings
from loom_retention.store import SqlCatalogue
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.database.storage import open_tables
from loom_servicekit.service import Service
from loom_servicekit.settings import read_settings
from loom_supervisor.app import build_redriver
from loom_supervisor.app import build_service as build_supervisor
from loom_supervisor.settings import SupervisorSettings
from loom_timers.app import build_service as build_timers
from loom_timers.gauges import measure as measure_timers
from loom_timers.schema import SCHEMA as TIMERS
from loom_timers.settings import TimersSettings
from loom_timers.store import SqlTimerStore

OWNER = "loom-dev"
"""Owner of all leader leases. Only one process can have the folder or database, so the previous owner with this name is
dead, and its leases can be taken over without waiting.
"""


@asynccontextmanager
async def open_cluster(
    data: Path, environ: Mapping[str, str], only: Container[str], postgres: str | None = None
) -> AsyncIterator[tuple[Service, ...]]:
    """Open the data and build the services whose names are in `only`.

    The data is in files in `data`, or in Postgres if `postgres` is set: the URL of the database's owner. That database
    is migrated first and locked against other processes. Raises MigrationFault if the migration fails, and DatabaseHeld
    if another process serves the database.

    The services call the event store and timers directly instead of over HTTP. The event store comes last, so that
    the consumers of its hints start before it and stop after it.
    """
    # These settings only have to be valid: the caller decides where to listen and whether to ask for keys.
    environ = {**environ, "LOOM_DATA": str(data), "LOOM_HOST": "127.0.0.1", "LOOM_DEV": "1"}
    event_store = replace(read_settings(EventStoreSettings, environ), db_url=postgres)
    supervisor = read_settings(SupervisorSettings, environ)
    timers = replace(read_settings(TimersSettings, environ), db_url=postgres)
    retention = replace(read_settings(RetentionSettings, environ), db_url=postgres)
    async with (
        nullcontext() if postgres is None else _migrate_and_lock(postgres),
        open_store(event_store) as (store, store_checks),
        open_tables(timers, TIMERS) as (timer_tables, timer_checks),
        open_tables(retention, RETENTION) as (retention_tables, retention_checks),
    ):
        bus, rows, notifying = InProcessBus(), SqlTimerStore(timer_tables), NotifyingStore(store)
        redrivers = [build_redriver(notifying)]
        services = (
            build_supervisor(supervisor, store=notifying, timers=rows, bus=bus, owner=OWNER),
            build_timers(timers, store=notifying, timers=rows, bus=bus, redrivers=redrivers, owner=OWNER),
            build_retention(retention, store=notifying, catalogue=SqlCatalogue(retention_tables), owner=OWNER),
            build_event_store(
                event_store, store=store, bus=bus, owner=OWNER, notifying=notifying, forwards="retention" not in only
            ),
        )
        checks = (*store_checks, *timer_checks, *retention_checks)
        gauges = (*measure_store(event_store, store, OWNER), *measure_timers(timers, store, rows, OWNER))
        yield *checks, *gauges, *(service for service in services if service.name in only)


@asynccontextmanager
async def _migrate_and_lock(url: str) -> AsyncIterator[None]:
    """Migrate the database and lock it. Imports the driver here, because `loom dev` on files doesn't need it."""
    from loom_servicekit.database.migrations import migrate
    from loom_servicekit.database.postgres import hold_database

    await migrate(url, SCHEMAS, application=None)
    async with hold_database(url):
        yield
