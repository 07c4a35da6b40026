"""All four services in each of any number of processes, on an application's Postgres database."""

from __future__ import annotations

import asyncio
import os
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from dataclasses import replace
from random import Random

from tenacity import retry_if_exception_type, stop_after_delay

from loom_embedded.cluster import Storage, build_services, read_cluster_settings
from loom_embedded.options import Options
from loom_embedded.schemas import SCHEMAS
from loom_embedded.stand_by import MARK, StandByStore
from loom_event_store.postgres.warm_up import warm_up
from loom_retention.schema import SCHEMA as RETENTION
from loom_servicekit.background.retries import back_off
from loom_servicekit.bus.postgres import PostgresBus
from loom_servicekit.database import guest
from loom_servicekit.database.connecting import ServerFull
from loom_servicekit.database.postgres import Database, open_pool
from loom_servicekit.database.storage import tables_in
from loom_servicekit.replicas.leadership import new_owner
from loom_servicekit.service import Service
from loom_servicekit.settings import Pooler
from loom_timers.schema import SCHEMA as TIMERS

IDLE_S = 10.0  # until an unused connection is left to other processes
FULL_S = 3 * IDLE_S  # a starting worker waits so long at a full server, because others may be about to close theirs


@asynccontextmanager
async def open_shared_cluster(
    url: str, environ: Mapping[str, str], options: Options
) -> AsyncIterator[tuple[Service, ...]]:
    """Prepare the database, and build the services on one pool. Raises StoreUnavailable and SettingsError."""
    settings = read_cluster_settings(environ, url)
    stop = stop_after_delay(FULL_S if options.leads else 0)  # a command has a person who waits for it
    attempts = back_off(asyncio.Event(), Random(), cap_ms=2_000, retry=retry_if_exception_type(ServerFull), stop=stop)
    pool, own = await attempts.wraps(_open_pool)(url, settings.event_store.db_pooler, options.connections)
    is_direct = own is not None
    store = StandByStore(pool, limits=settings.event_store.limits, leads=options.leads)
    try:
        await guest.prepare_schemas(
            pool, url, SCHEMAS, creates=options.creates, migrates=options.migrates and is_direct
        )
        if options.leads:
            await warm_up(pool, connections=1)
        bus = PostgresBus(pool)
        listeners = [bus.make_listener(url, own)] if own else []
        storage = Storage(store=store, timers=tables_in(pool, TIMERS), retention=tables_in(pool, RETENTION))
        services = build_services(settings, storage, bus, f"{MARK}{os.getpid()}-{new_owner()}", is_alone=False)
        own_parts = Service(name="database", background=(store, *listeners))
        if options.leads:
            # A client has hardly any loops. Its own calls would use up the rush, and wait for each other meanwhile.
            pool.expect_rush()
        yield own_parts, *(services if options.leads else map(_idle, services))
    finally:
        await store.close()


async def _open_pool(url: str, pooler: Pooler, size: int) -> tuple[Database, Mapping[str, str] | None]:
    """Return the pool, and the settings of its sessions. Behind a pooler, these are None."""
    if pooler == "session" and (own := await guest.find_settings(url)):
        return await open_pool(url, size=size, settings=own, idle_s=IDLE_S), own
    return await open_pool(url, pooler="transaction", size=size, idle_s=IDLE_S), None


def _idle(service: Service) -> Service:
    """Return the service for a process that only makes calls. That needs the event store's polls, and no other loop."""
    return service if service.name == "event-store" else replace(service, background=())
