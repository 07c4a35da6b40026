"""The pages that flow control reads in Postgres, with plans from when the tables were almost empty (H56)."""

from __future__ import annotations

import asyncpg
import pytest

from tests.fixtures.event_stores import migrated_database
from tests.fixtures.pages import count_pages

ROOM = 3  # allowed growth in pages, since the indexes of large tables are deeper
TABLES = ("heads", "lanes", "lane_changes", "limits", "grants", "outbox", "queues")

HEADS = """
INSERT INTO event_store.heads (
    namespace, execution_id, incarnation, chain, link, unfenced, token, status, last_seq, unknown_tail, workflow,
    code_version, queue, root, claims_without_progress, log_bytes, created_at, status_at, grant_hash, lease_ms, "group"
) SELECT 'n', kind || number, number * 10 + nth, number, 1, false, 0, status, 1, false, 'w', '0', 'q', number, 0, 0,
         number, number, CASE WHEN status = 'running' THEN 'grant' END, CASE WHEN status = 'running' THEN 1000 END,
         CASE WHEN kind = 'flood' THEN kind ELSE 'g' || number END
    FROM generate_series($1::bigint, $2::bigint) AS number,
         (VALUES (1, 'flood', 'pending'), (2, 'waits', 'pending'), (3, 'runs', 'running')) AS kinds (nth, kind, status)
"""
LIMITS = """
INSERT INTO event_store.limits (namespace, queue, "group", running, open, set_at)
SELECT 'n', 'q', 'g' || number, 1 + number % 2, 5, 0 FROM generate_series($1::bigint, $2::bigint) AS number
"""
POLL = "SELECT * FROM event_store.claims_v2('n', 'q', '{%s}', 2, 'mine', 'me', 1000)"
CALLS = {
    "claim": POLL % "w@0",
    "empty poll": POLL % "other@0",
    "above all lanes": (POLL % "w@0").replace(")", """, p_backlog => '{"priority":1,"kinds":[]}')"""),
    "freed slot": "UPDATE event_store.heads SET status = 'parked' WHERE incarnation = 13",
}


async def add(connection, first, last):
    """Add so many groups, of which every other one is full, and as many executions of one group. Derive the lanes."""
    for statement in (LIMITS, HEADS):
        await connection.execute(statement, first, last)
    while await connection.fetchval("SELECT count(*) FROM event_store.lane_changes"):
        await connection.execute(CALLS["empty poll"])


@pytest.mark.parametrize("is_analyzed", [False, True])
async def test_claims_cost_the_same_beside_many_groups_and_a_large_one(postgres, is_analyzed):
    """No plan reads all lanes, limits or heads of the queue."""
    async with migrated_database(postgres) as database:
        connection = await asyncpg.connect(database.owner)
        for table in TABLES:
            await connection.execute(f"ALTER TABLE event_store.{table} SET (autovacuum_enabled = false)")
        await add(connection, 1, 2)
        if is_analyzed:
            await connection.execute("ANALYZE")
        few = {name: await count_pages(connection, call) for name, call in CALLS.items()}

        await add(connection, 3, 1_000)
        many = {name: await count_pages(connection, call) for name, call in CALLS.items()}
        await connection.close()

    assert {name: (few[name], pages) for name, pages in many.items() if pages > ROOM * few[name]} == {}
