"""A service's database, which only `loom migrate` changes. The service checks it and waits."""

from __future__ import annotations

import logging
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager

from loom import metrics
from loom.errors import LoomError
from loom_servicekit.background.loops import Loop
from loom_servicekit.database.migrations import (
    RESTORE_AGAIN,
    Record,
    Schema,
    list_behind,
    migrations_of,
    read_lost_keys,
    read_record,
    why_different,
)
from loom_servicekit.database.postgres import Connection, Database, open_pool
from loom_servicekit.service import Service
from loom_servicekit.settings import Pooler

log = logging.getLogger(__name__)

EVERY_MS = 1_000
UNCHECKED = "not checked yet"

WarmUp = Callable[[Database], Awaitable[None]]
"""Prepares the connections to a migrated database, before the service is ready."""


@asynccontextmanager
async def migrated_database(
    url: str, schemas: Sequence[Schema], *, pooler: Pooler = "session", warm_up: WarmUp | None = None
) -> AsyncIterator[tuple[Database, Service]]:
    """Yield the database, which may still be down, and a check that is unready until it has these schemas."""
    database = await open_pool(url, pooler=pooler, wait=True)
    try:
        check = SchemaCheck(database, schemas, warm_up=warm_up)
        yield database, Service(name="database", background=(check,))
    finally:
        await database.close()


class SchemaCheck:
    """A background that is unready until the database has the checksums of all migrations of this version.

    The database may have newer migrations, too. It is also unready while a table lacks one of its keys.
    """

    def __init__(
        self, database: Database, schemas: Sequence[Schema], *, every_ms: int = EVERY_MS, warm_up: WarmUp | None = None
    ) -> None:
        self._warm_up = warm_up
        self._database = database
        self._schemas = schemas
        self._needed = {schema.name: len(migrations_of(schema)) for schema in schemas}
        self._problem: str | None = UNCHECKED
        self._loop = Loop("schema", self._check, every_ms=every_ms)

    async def start(self) -> None:
        await self._loop.start()

    async def stop(self) -> None:
        await self._loop.stop()

    def why_unready(self) -> str | None:
        return self._problem

    async def _check(self) -> int | None:
        try:
            record, lost = await self._database.run(self._read)
        except LoomError as error:
            if self._problem not in (None, UNCHECKED, str(error)):  # the loop only logs its first failure
                log.warning("the database still can't be used: %s", error)
            self._problem = self._problem and str(error)
            raise
        found = {name: max(checksums) for name, checksums in record.items()}
        behind = list_behind(self._schemas, record)
        for name, needed in self._needed.items():
            metrics.SCHEMA_VERSION.set(found.get(name, 0), schema=name)
            metrics.SCHEMA_REQUIRED.set(needed, schema=name)
            for state, count in self._database.count_connections().items():
                metrics.DB_CONNECTIONS.set(count, schema=name, state=state)
        different = "; ".join(reason for schema in self._schemas if (reason := why_different(schema, record)))
        damaged = f"{'; '.join(lost.values())}: {RESTORE_AGAIN}" if lost else None
        if damaged and damaged != self._problem:
            log.error("%s", damaged)
        problem = different or damaged or (f"run `loom migrate`: {', '.join(behind)}" if behind else None)
        if self._problem and not problem:
            await self._database.renew()  # older connections don't have the role's new settings
            if self._warm_up:
                await self._warm_up(self._database)
        self._problem = problem
        return None

    async def _read(self, connection: Connection) -> tuple[Record, dict[str, str]]:
        record = await read_record(connection)
        return record, await read_lost_keys(connection, self._schemas, record)
