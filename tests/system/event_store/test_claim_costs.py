"""The number of pages that a poll reads in Postgres: it depends on claimable work, not on waiting or running
executions.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Iterator

import asyncpg
import pytest

from tests.fixtures.event_stores import EventStoreDatabase, migrated_database
from tests.fixtures.pages import count_pages
from tests.fixtures.postgres import Postgres

ROOM = 1.5  # allowed growth in pages for the same work, since the index of a large table is deeper
HEADS = """ INSERT INTO event_store.heads ( namespace, execution_id, incarnation, chain, link, unfenced, token, status,
last_seq, unknown_tail, workflow, code_version, queue, root, claims_without_progress, log_bytes, created_at, status_at,
grant_hash, lease_until, not_before ) SELECT 'n', $1::text || number, number, number, 1, false, 0, $1, 1, false, 'w',
'0', 'q', number, 0, 0, $2::bigint - number, $2, CASE WHEN $1 = 'running' THEN 'grant' || number END, CASE WHEN $1 =
'running' THEN $2 + 3600000 END, CASE WHEN $3 THEN $2 + 604800000 END FROM generate_series($4::bigint, $5::bigint) AS
number
"""
POLL = """
SELECT * FROM event_store.claims_v2(
    p_namespace => 'n', p_queue => 'q', p_workflows => ARRAY['w@0', 'v@0'], p_max => 10, p_grant_hash => 'mine',
    p_owner => 'me', p_ttl_ms => 10000
)
"""


@pytest.fixture(scope="module")
def database(postgres: Postgres) -> Iterator[EventStoreDatabase]:
    """Create a migrated database for this module."""
    with asyncio.Runner() as runner:
        opened = migrated_database(postgres)
        yield runner.run(opened.__aenter__())
        runner.run(opened.__aexit__(None, None, None))


@pytest.fixture
async def connection(database: EventStoreDatabase) -> AsyncIterator[asyncpg.Connection]:
    """Empty the database and connect as its owner."""
    await database.empty()
    connection = await asyncpg.connect(database.owner)
    yield connection
    await connection.close()


async def add(connection: asyncpg.Connection, first: int, last: int, status: str, *, delayed: bool = False) -> None:
    """Insert executions with these numbers, as years of operation would leave them."""
    now = await connection.fetchval("SELECT event_store.instant()")
    await connection.execute(HEADS, status, now, delayed, first, last)
    await connection.execute("VACUUM ANALYZE event_store.heads")


async def add_crowd(connection: asyncpg.Connection, first: int, last: int) -> None:
    """Add starts that are due in a week, and as many executions that other workers run."""
    await add(connection, first, last, "pending", delayed=True)
    await add(connection, 1_000_000 + first, 1_000_000 + last, "running")


@pytest.mark.parametrize("claimable", [0, 10])
async def test_poll_cost_does_not_grow_with_delayed_and_running_executions(
    connection: asyncpg.Connection, claimable: int
) -> None:
    """Neither an idle poll nor one that claims reads delayed starts or executions of other workers."""
    await add(connection, 1, claimable, "pending")
    await add_crowd(connection, 101, 600)
    few = await count_pages(connection, POLL)

    await add_crowd(connection, 601, 20_000)

    assert await count_pages(connection, POLL) <= ROOM * few


@pytest.mark.exhaustive
async def test_poll_cost_grows_without_its_index(connection: asyncpg.Connection) -> None:
    """Negative control: the number of pages shows the difference."""
    await add_crowd(connection, 101, 20_000)
    pages = await count_pages(connection, POLL)

    undone = connection.transaction()
    await undone.start()
    await connection.execute("DROP INDEX event_store.heads_plain")
    without = await count_pages(connection, POLL)
    await undone.rollback()

    assert without > 10 * pages
