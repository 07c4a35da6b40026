"""A service before, during and after the migration of its database."""

from __future__ import annotations

from collections.abc import AsyncIterator

import pytest

from loom.errors import StoreUnavailable
from loom_embedded.schemas import SCHEMAS
from loom_servicekit.database.migrations import APPLICATION, migrate, migrations_of
from loom_servicekit.database.postgres import DatabaseInUse, lock_database, open_pool
from loom_servicekit.database.schema_check import SchemaCheck, migrated_database
from tests.fixtures.postgres import Postgres
from tests.fixtures.waiting import await_new_round


@pytest.fixture
async def name(postgres: Postgres) -> AsyncIterator[str]:
    """Create an empty database and return its name."""
    name = await postgres.create_database()
    yield name
    await postgres.drop_database(name)


async def test_a_service_is_unready_until_the_database_is_migrated(postgres: Postgres, name: str) -> None:
    """Services only read the checksums. They may start before the migration, and become ready by themselves."""
    async with migrated_database(postgres.database_url(name, APPLICATION), SCHEMAS) as (database, service):
        (given,) = service.background
        assert given.why_unready()
        check = SchemaCheck(database, SCHEMAS, every_ms=10)
        await check.start()
        await check._loop.wait_for_rounds(2)
        assert "loom migrate" in str(check.why_unready())

        await migrate(postgres.database_url(name), SCHEMAS)
        await postgres.execute("INSERT INTO loom.migrations VALUES ('timers', 99, 'later', 'c')", name)
        last = migrations_of(SCHEMAS[-1])[-1]
        await postgres.execute(f"DELETE FROM loom.migrations WHERE checksum = '{last.checksum}'", name)
        await await_new_round(check)
        assert check.why_unready() == f"run `loom migrate`: retention is at {last.number - 1} of {last.number}"

        await postgres.execute(f"INSERT INTO loom.migrations VALUES ('retention', {last.number}, 'x', 'c')", name)
        await await_new_round(check)
        assert "was applied with a different text" in str(check.why_unready())

        await postgres.execute(f"UPDATE loom.migrations SET checksum = '{last.checksum}' WHERE name = 'x'", name)
        await await_new_round(check)
        assert check.why_unready() is None
        await check.stop()


async def test_calls_are_unavailable_until_the_database_exists(postgres: Postgres) -> None:
    """A service does not exit because its database starts later."""
    pool = await open_pool("postgresql://postgres@127.0.0.1:1/none", wait=True)

    with pytest.raises(StoreUnavailable):
        await pool.run(lambda connection: connection.fetchval("SELECT 1"))
    await pool.close()

    with pytest.raises(StoreUnavailable):
        await open_pool("postgresql://postgres@127.0.0.1:1/none")


async def test_only_one_process_can_lock_a_database(postgres: Postgres, name: str) -> None:
    """Like the lock of a data folder: others get an error, and the end of the holder frees it."""
    url = postgres.database_url(name)
    async with lock_database(url):
        with pytest.raises(DatabaseInUse):
            async with lock_database(url, wait_s=0):
                pass
    async with lock_database(url):
        pass


@pytest.mark.exhaustive
async def test_connections_from_before_the_migration_are_replaced(postgres: Postgres, name: str) -> None:
    """H25: a session gets the role's settings when it starts, so older sessions must not be used."""
    shown = "SELECT current_setting('lock_timeout')"
    async with migrated_database(postgres.database_url(name, APPLICATION), SCHEMAS) as (database, _):
        before = await database.run(lambda connection: connection.fetchval(shown))
        check = SchemaCheck(database, SCHEMAS, every_ms=10)
        await check.start()
        await migrate(postgres.database_url(name), SCHEMAS)
        await await_new_round(check)
        after = await database.run(lambda connection: connection.fetchval(shown))
        await check.stop()

        assert (before, after) == ("0", "2s")
