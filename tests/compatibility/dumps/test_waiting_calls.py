"""A call of an event store of e5541ca that waits while `loom migrate` adds columns to the table that it returns."""

import asyncio
from types import SimpleNamespace
from uuid import uuid4

import asyncpg
import pytest

from loom_embedded.schemas import SCHEMAS
from loom_servicekit.background.retries import poll
from loom_servicekit.database import migrations
from loom_servicekit.database.migrations import migrate
from tests.compatibility.dumps.keeping import POSTGRES, restored_database

RELEASED = POSTGRES / "event_store.9-timers.1-retention.1.sql.xz"
REPEATED = (asyncpg.InvalidCachedStatementError, asyncpg.InvalidSQLStatementNameError)
"""The errors after which that release repeats a call. It responds to others with status 500."""

WAITING = """SELECT count(*) >= $2 FROM pg_locks WHERE relation = $1::text::regclass AND NOT granted
                AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"""
CALLS = [
    ("event_store.heads", "SELECT * FROM event_store.claims_v1('n', 'q', '{w@0}', 1, 'hash', 'owner', 1000)"),
    ("event_store.heads", "SELECT * FROM event_store.heads_named_v1('{n}', '{e}')"),
    ("event_store.events", "SELECT * FROM event_store.logs_v1('{1}', '{1}')"),
]
PENDING = """SELECT namespace, queue, workflow || '@' || code_version FROM event_store.heads
              WHERE status = 'pending' AND queue IS NOT NULL AND not_before IS NULL"""
CLAIM = "SELECT * FROM event_store.claims_v1('{}', '{}', ARRAY['{}'], 1, '{}', 'owner', 1000)"
FREE = "UPDATE event_store.heads SET grant_hash = NULL, owner = NULL, lease_until = NULL WHERE head = ANY ($1)"


async def call_as_released(connection, query):
    """Run the query as the pool of that release does."""
    try:
        return await connection.fetch(query)
    except REPEATED:
        await connection.reload_schema_state()
        return await connection.fetch(query)


@pytest.mark.parametrize(("table", "query"), CALLS, ids=["claim", "head", "log"])
async def test_a_call_that_waits_for_a_new_column_succeeds(postgres, table, query, monkeypatch):
    """It ends with an error that the release repeats. Afterwards no function is left in its temporary form."""
    monkeypatch.setattr(migrations, "REPEAT_S", 0.2)
    async with restored_database(postgres, RELEASED) as name:
        url = postgres.database_url(name)
        holder, service = await asyncpg.connect(url), await asyncpg.connect(url)
        before = await service.fetch(query)

        async def until_waiting(sessions):
            assert await poll(lambda: holder.fetchval(WAITING, table, sessions), every_s=0.005, within_s=60)

        async with holder.transaction():
            await holder.execute(f"LOCK TABLE {table} IN ACCESS SHARE MODE")
            migrating = asyncio.create_task(migrate(url, SCHEMAS))
            await until_waiting(1)
            calling = asyncio.create_task(call_as_released(service, query))
            await until_waiting(2)
        after, _ = await asyncio.gather(calling, migrating)

        assert len(after) == len(before)
        assert not await holder.fetch("SELECT FROM pg_proc WHERE prosrc LIKE '%RAISE invalid_sql_statement_name%'")
        await holder.close()
        await service.close()


async def test_claims_succeed_between_the_migrations(postgres, monkeypatch):
    """Building the indexes of a large store takes minutes, and the functions are only replaced after that.

    The release repeats a call only once, so `loom migrate` pauses after each migration that adds columns.
    """
    claimed = {}

    async def claim(seconds=0):
        found = await call_as_released(service, CLAIM.format(*waiting, uuid4()))
        claimed[await service.fetchval("SELECT max(number) FROM loom.migrations")] = len(found)
        await service.execute(FREE, [head["head"] for head in found])

    monkeypatch.setattr(migrations, "asyncio", SimpleNamespace(sleep=claim))
    async with restored_database(postgres, RELEASED) as name:
        service = await asyncpg.connect(postgres.database_url(name))
        waiting = await service.fetchrow(PENDING)
        await claim()

        await migrate(postgres.database_url(name), SCHEMAS)
        await service.close()

    assert [claimed[number] for number in (9, 11, 12, 19)] == [1] * 4
