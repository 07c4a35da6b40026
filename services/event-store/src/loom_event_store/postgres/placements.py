"""The map of a Postgres database, and the fence that enforces it. `functions/shards.sql` has the fence's rule."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from functools import partial

import asyncpg

from loom.errors import Busy
from loom_event_store.placements import Placements
from loom_event_store.postgres.statements import Statements, return_row
from loom_servicekit.settings import MAIN

LOCK_WAITS_MS = (100, 100, 200, 200, 400, 400, 800, *[1500] * 8)
"""Writes queue behind each attempt, and give up after 2 s. Autovacuum only yields to a wait of more than 1 s."""


async def read_placements(at: Statements) -> Placements:
    """Read the map in one statement, which waits for no lock."""
    rows = await at.all("read_placements", return_row)
    return Placements(
        own=next((row["name"] for row in rows if row["is_own"]), MAIN),
        urls={row["name"]: row["url"] for row in rows},
        shards={namespace: row["name"] for row in rows for namespace in row["namespaces"]},
    )


async def write_placements(
    at: Statements, placements: Placements, beside: Callable[[], Awaitable[None]] | None = None
) -> None:
    """Replace the map, after all writes that the old one has admitted. Needs the database's owner. Raises Busy.

    `beside` runs in the same transaction, while nobody can write to any namespace.
    """

    async def write() -> None:
        urls, shards = placements.urls, placements.shards
        await at.run("lock_placements")
        await at.run("clear_placements")
        await at.run("write_shards", own=placements.own, names=list(urls), urls=list(urls.values()))
        await at.run("write_placements", namespaces=list(shards), shards=list(shards.values()))
        if beside is not None:
            await beside()

    await _run_between_writes(at, write)


async def install_fence(at: Statements) -> None:
    """Guard the tables that aren't guarded yet, one at a time. Needs the database's owner. Raises Busy."""
    for statement in await at.all("plan_fence", lambda row: str(row[0])):
        await _run_between_writes(at, partial(at.connection.execute, statement))


async def _run_between_writes(at: Statements, work: Callable[[], Awaitable[object]]) -> None:
    """Run a transaction that locks out writes. If that takes long, let the waiting writes pass, and try again."""
    for wait_ms in LOCK_WAITS_MS:
        try:
            async with at.connection.transaction(isolation="read_committed"):
                await at.connection.execute(f"SET LOCAL lock_timeout = {wait_ms}")
                await work()
        except (asyncpg.LockNotAvailableError, asyncpg.DeadlockDetectedError):
            await asyncio.sleep(wait_ms / 1000)
        else:
            return
    raise Busy("a long transaction has locked Loom's tables: find it in pg_stat_activity, end it, and try again")
