"""Opening of the event store's storage: a SQLite file or a Postgres database."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import TYPE_CHECKING, Protocol

from loom_event_store.app import OwnStore
from loom_event_store.monitoring.gauges import MeasuredStore
from loom_event_store.postgres.schema import SCHEMA
from loom_event_store.settings import EventStoreSettings
from loom_event_store.sqlite.store import SqliteEventStore
from loom_servicekit.contact import Contact
from loom_servicekit.database.sqlite import SqliteFile
from loom_servicekit.database.storage import open_storage
from loom_servicekit.service import Service

if TYPE_CHECKING:
    from loom_servicekit.database.postgres import Database


class StoreInDatabase(OwnStore, MeasuredStore, Protocol):
    """An event store in a database, with its outbox and statistics."""

    @property
    def contact(self) -> Contact | None: ...


@asynccontextmanager
async def open_store(settings: EventStoreSettings) -> AsyncIterator[tuple[StoreInDatabase, tuple[Service, ...]]]:
    """Yield the store, and services that keep the process unready until its database is migrated."""
    async with open_storage(settings, SCHEMA, sqlite="loom_event_store.sqlite", warm_up=_warm_up) as (storage, checks):
        if isinstance(storage, SqliteFile):
            yield SqliteEventStore(storage, limits=settings.limits), checks
            return
        from loom_event_store.postgres.store import PostgresEventStore

        yield PostgresEventStore(storage, limits=settings.limits), checks


async def _warm_up(database: Database) -> None:
    from loom_event_store.postgres.warm_up import warm_up  # with the driver, which files don't need

    await warm_up(database)
