"""The keys of Loom's tables: each table has one, and a database that lacks one is noticed."""

import asyncpg
import pytest

from loom_cli.commands.migrate import SCHEMAS
from tests.fixtures.event_stores import migrated_database

WITHOUT_IDENTITY = """
SELECT oid::regclass::text FROM pg_class AS own
 WHERE relkind IN ('r', 'p') AND relnamespace::regnamespace::text = ANY ($1) AND relreplident <> 'f' AND NOT EXISTS (
    SELECT FROM pg_index WHERE indrelid = own.oid AND (indisreplident OR indisprimary AND own.relreplident = 'd')
)
"""


@pytest.fixture
async def database(postgres):
    """Create a migrated database of the test's own."""
    async with migrated_database(postgres) as database:
        yield database


@pytest.fixture
async def owner(database):
    """Connect as the database's owner."""
    connection = await asyncpg.connect(database.owner)
    yield connection
    await connection.close()


async def test_every_table_has_a_replica_identity(owner):
    """Without one, a publication FOR ALL TABLES makes Postgres refuse its updates and deletes."""
    names = ["loom", *(schema.name for schema in SCHEMAS)]
    assert await owner.fetch(WITHOUT_IDENTITY, names) == []

    await owner.execute("ALTER TABLE retention.sweeps DROP CONSTRAINT sweeps_pkey")

    assert await owner.fetchval(WITHOUT_IDENTITY, names) == "retention.sweeps"
