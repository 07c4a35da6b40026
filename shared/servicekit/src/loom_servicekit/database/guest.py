"""Loom as a guest in an application's database. It changes no role, and its settings only apply to its own sessions."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Mapping, Sequence

from loom.errors import StoreUnavailable
from loom_servicekit.database import migrations as m
from loom_servicekit.database.connecting import FAULTS, ParameterRefused, ServerFull, log_in
from loom_servicekit.database.postgres import CALL_S, Connection, Database
from loom_servicekit.database.roles import ROLE_SETTINGS
from loom_servicekit.database.urls import repeat_in_options

log = logging.getLogger(__name__)

_MARK = "loom.is_direct"


async def is_direct(url: str) -> bool:
    """Return whether a connection gets the settings that it asks for. A pooler refuses or ignores them.

    Behind a pooler, `SET` and `LISTEN` would reach the application's sessions. Raises StoreUnavailable.
    """
    return await find_settings(url) is not None


async def find_settings(url: str) -> Mapping[str, str] | None:
    """Return Loom's settings in the form that reaches this server, or None behind a pooler. Raises StoreUnavailable."""
    try:
        if await _gets_mark(url, {_MARK: "on"}):
            return list_settings(url)
    except ParameterRefused:
        return None
    # Neon's direct host only passes `options` on. This is the second try, because Supavisor reads its tenant there.
    try:
        if await _gets_mark(url, repeat_in_options(url, {_MARK: "on"})):
            return repeat_in_options(url, list_settings(url))
    except ServerFull:
        raise  # this says nothing about the kind of server
    except StoreUnavailable:
        pass  # a pooler has let the first login in, and refuses the options
    return None


async def _gets_mark(url: str, settings: Mapping[str, str]) -> bool:
    connection = await log_in(url, server_settings=settings, statement_cache_size=0)
    try:
        async with asyncio.timeout(CALL_S):
            return bool(await connection.fetchval("SELECT current_setting($1, true)", _MARK))
    except FAULTS as error:
        raise StoreUnavailable(f"the database is unavailable ({type(error).__name__})") from None
    finally:
        connection.terminate()  # `close` would wait for a silent server


def list_settings(url: str) -> Mapping[str, str]:
    """Return the settings that a direct connection asks for."""
    return {**ROLE_SETTINGS, **({} if "application_name=" in url else {"application_name": "loom"})}


async def prepare_schemas(
    database: Database, url: str, schemas: Sequence[m.Schema], *, creates: bool, migrates: bool
) -> None:
    """Check that the database has the schemas of this version or a later one. Raises StoreUnavailable otherwise.

    With `creates`, create them if the database has none of Loom's. With `migrates`, upgrade earlier ones.
    """
    try:
        record = await database.run(_read_record)
        if record is None and creates:
            await m.create_schemas(url, schemas)
        elif record is not None and migrates and m.list_behind(schemas, record):
            await m.migrate(url, schemas, application=None, configures_role=False, report=log.info)
    except m.MigrationFault as fault:
        raise StoreUnavailable(f"could not prepare the database: {fault}") from None
    if reason := await database.run(lambda connection: _why_unusable(connection, schemas)):
        raise StoreUnavailable(reason)


async def _read_record(connection: Connection) -> m.Record | None:
    return await m.read_record(connection) if await connection.fetchval(m.SQL["has_record"].text) else None


async def _why_unusable(connection: Connection, schemas: Sequence[m.Schema]) -> str | None:
    record = await _read_record(connection)
    if record is None:
        return "this database has no tables of Loom: correct the URL, start a worker, or run `loom migrate --embedded`"
    if different := "; ".join(reason for schema in schemas if (reason := m.why_different(schema, record))):
        return different
    if lost := await m.read_lost_keys(connection, schemas, record):
        return f"{'; '.join(lost.values())}: {m.RESTORE_AGAIN}"
    if behind := m.list_behind(schemas, record):
        return (
            f"the database is of an earlier version of Loom ({', '.join(behind)}): "
            "run `loom migrate --embedded`, or pass migrate=True and a URL that bypasses any pooler"
        )
    return None
