"""A read-only inspection of a database, as a service would find it."""

from __future__ import annotations

import secrets
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import asyncpg

from loom.errors import StoreUnavailable
from loom_servicekit.database.connecting import FAULTS, connect
from loom_servicekit.database.migrations import SQL, Record, Schema, read_lost_keys, read_record
from loom_servicekit.database.postgres import Connection, reads_standby
from loom_servicekit.database.roles import ROLE_SETTINGS

DURABILITY = ("fsync", "full_page_writes")  # settings that must not be off
SESSIONS_TRIED = 20  # Pgpool-II draws a server for the reads of each session, so one session proves nothing


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenSnapshot:
    """A snapshot that keeps Postgres from removing dead rows. `age`: the transactions that have written since.

    `open_s` is None if the role may not read it.
    """

    age: int
    holder: str
    open_s: float | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Inspection:
    """`settings`: those of ROLE_SETTINGS and DURABILITY as the role has them. `record`: the applied migrations, None
    if the role may not read them. `lost_keys`: see `read_lost_keys`. `version`: the server's major version.

    `keeps_statements` is false behind a pooler that gives each transaction another server connection, on which a
    prepared statement isn't known.
    """

    settings: Mapping[str, str]
    record: Record | None
    lost_keys: Mapping[str, str]
    oldest_snapshot: OpenSnapshot | None
    version: int
    keeps_statements: bool
    reads_standby: bool


async def inspect_database(url: str, schemas: Sequence[Schema]) -> Inspection:
    """Connect as the services do, by the URL of their role. Raises StoreUnavailable."""
    try:
        first = await connect(url, statement_cache_size=0)
        try:
            second = await connect(url, statement_cache_size=0)
            try:
                record = await _read_record(first)
                return Inspection(
                    settings=await _read_settings(first),
                    record=record,
                    lost_keys=await read_lost_keys(first, schemas, record or {}),
                    oldest_snapshot=await read_oldest_snapshot(first),
                    version=first.get_server_version().major,
                    keeps_statements=await _keeps_statements(first, second),
                    reads_standby=await _may_read_standby(url),
                )
            finally:
                second.terminate()
        finally:
            first.terminate()
    except FAULTS as error:
        raise StoreUnavailable(f"the database can't be used: {str(error) or type(error).__name__}") from error


async def read_oldest_snapshot(connection: asyncpg.Connection[asyncpg.Record] | Connection) -> OpenSnapshot | None:
    """Return the oldest snapshot of other sessions, standbys and prepared transactions. None if they have none."""
    row = await connection.fetchrow(SQL["oldest_snapshot"].text)
    return None if row is None else OpenSnapshot(**dict(row))


async def _read_settings(connection: asyncpg.Connection[asyncpg.Record]) -> dict[str, str]:
    rows = await connection.fetch(SQL["read_settings"].text, [*ROLE_SETTINGS, *DURABILITY])
    return {row["name"]: row["value"] for row in rows}


async def _read_record(connection: asyncpg.Connection[asyncpg.Record]) -> Record | None:
    """Return the record; empty before the first `loom migrate`."""
    try:
        return await read_record(connection)
    except (asyncpg.UndefinedTableError, asyncpg.InvalidSchemaNameError):
        return {}
    except asyncpg.InsufficientPrivilegeError:
        return None


async def _may_read_standby(url: str) -> bool:
    for _ in range(SESSIONS_TRIED):
        connection = await connect(url, statement_cache_size=0)
        try:
            if await reads_standby(connection):
                return True
        finally:
            await connection.close()
    return False


async def _keeps_statements(
    first: asyncpg.Connection[asyncpg.Record], second: asyncpg.Connection[asyncpg.Record]
) -> bool:
    """Prepare a statement, occupy the server connection that a pooler has free, and try the statement again."""
    probe = SQL["probe"].text
    prepared = await first.prepare(probe, name=f"loom_{secrets.token_hex(8)}")
    await prepared.fetchval()
    async with second.transaction():
        await second.execute(probe)
        try:
            await prepared.fetchval()
        except asyncpg.InvalidSQLStatementNameError:
            return False
    return True
