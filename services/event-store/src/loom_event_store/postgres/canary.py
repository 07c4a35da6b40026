"""A regular check that Postgres lets only one of two racing writers win, as every guard requires (H24)."""

from __future__ import annotations

import asyncio

from loom_event_store.postgres.statements import Statements
from loom_servicekit.database.postgres import Connection, Database

BLOCKED_S = 1.0  # less than the role's lock timeout, which would abort the rival
POLL_S = 0.005


async def is_fence_intact(database: Database) -> bool | None:
    """Let two connections change one row, each on condition that it hasn't changed. Return True if only one succeeds.

    The second must wait for the first, check the row again and change nothing. A database that checks the row as it was
    before the wait lets both win. None if the second came too late to race, for example in a busy pool.
    """

    async def race(connection: Connection) -> bool | None:
        at = Statements(connection)
        term = await at.number("plant_canary")
        async with connection.transaction():
            won = await at.number("take_canary", term=term)
            rival = asyncio.create_task(database.run(lambda other: Statements(other).number("take_canary", term=term)))
            has_raced = await _is_blocked(at, rival)
        lost = await rival == 0
        return bool(won) and lost if has_raced else None

    return await database.run(race)


async def _is_blocked(at: Statements, rival: asyncio.Task[int]) -> bool:
    """Wait until the rival is blocked, or has ended without being blocked. Return False after BLOCKED_S."""
    for _ in range(round(BLOCKED_S / POLL_S)):
        if rival.done() or await at.number("canary_rivals"):
            return True
        await asyncio.sleep(POLL_S)
    return False
