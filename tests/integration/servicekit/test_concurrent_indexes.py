"""`loom migrate` builds an index while calls go on."""

import asyncio

import asyncpg
import pytest

from loom_cli.commands.migrate import SCHEMAS
from loom_servicekit.background.retries import poll
from loom_servicekit.database.migrations import MigrationFault, migrate
from tests.fixtures.event_stores import migrated_database

WRITE = "UPDATE event_store.heads SET note = note"
BUILDER = "SELECT pid FROM pg_stat_progress_create_index WHERE datname = current_database() AND phase LIKE 'waiting%'"
IS_VALID = "SELECT indisvalid FROM pg_index WHERE indexrelid = 'event_store.heads_expiring'::regclass"


async def test_an_index_delays_no_write_and_is_built_again_after_an_interruption(postgres, monkeypatch):
    """An open write holds the build back. A plain build would queue all later writes behind it."""
    async with migrated_database(postgres) as database, asyncpg.create_pool(database.owner, min_size=2) as pool:
        await pool.execute("DROP INDEX event_store.heads_expiring")
        await pool.execute("DELETE FROM loom.migrations WHERE schema = 'event_store' AND number = 13")
        async with pool.acquire() as slow, slow.transaction():
            await slow.execute(WRITE)
            migrating = asyncio.create_task(migrate(database.owner, SCHEMAS))
            assert await poll(lambda: pool.fetchval(BUILDER), every_s=0.01, within_s=30)

            await pool.execute(f"SET LOCAL lock_timeout = '1s'; {WRITE}")

            await pool.execute(f"SELECT pg_terminate_backend(({BUILDER}))")
            with pytest.raises(MigrationFault):
                await migrating
        assert await pool.fetchval(IS_VALID) is False

        await migrate(database.owner, SCHEMAS)

        assert await pool.fetchval(IS_VALID) is True
