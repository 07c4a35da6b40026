"""A subject with 100,000 executions is previewed and erased on Postgres."""

import pytest

import loom
from tests.fixtures.embedded import WORKFLOWS, query
from tests.fixtures.event_stores import migrated_database

HEADS = """
INSERT INTO event_store.heads (
    namespace, execution_id, incarnation, chain, link, unfenced, token, status, final_status, last_seq, unknown_tail,
    workflow, code_version, queue, root, claims_without_progress, log_bytes, created_at, status_at, ended_at, subject
) SELECT 'default', 'order-' || n, n, n, 1, false, 0, 'completed', 'completed', 2, false, 'w', '0', 'q', n, 0, 0,
         now, now, now, CASE WHEN n % 11 = 0 THEN 'bo' ELSE 'ada' END
    FROM generate_series(1, 110000) AS n, event_store.instant() AS now
"""
EVENTS = """
INSERT INTO event_store.events (head, seq, kind, payload, fence, kernel, recorded_at)
SELECT head, seq, kind, '{}', 0, true, created_at
  FROM event_store.heads, unnest('{EXECUTION_STARTED,EXECUTION_COMPLETED}'::text[]) WITH ORDINALITY AS log (kind, seq)
"""
PINS = "INSERT INTO event_store.pins SELECT head, 'legal', 'case 7' FROM event_store.heads WHERE incarnation <= 1100"


@pytest.mark.timeout(1200)
async def test_the_receipt_counts_all_and_names_some(postgres, monkeypatch):
    """I74: a thousand are pinned. The audit is off, because SQL has made up these logs."""
    monkeypatch.setenv("LOOM_AUDIT_EVENTS_PER_S", "0")
    async with migrated_database(postgres) as database:
        for statement in (HEADS, EVENTS, PINS, "ANALYZE"):
            await query(database.owner, statement)

        async with loom.embedded(database.owner, WORKFLOWS) as client:
            for dry_run in (True, False):
                receipt = await client.erase(subject="ada", dry_run=dry_run, wait=1000)
                assert (receipt.executions, receipt.remaining, len(receipt.remnants)) == (99_000, {"pinned": 1000}, 100)

        assert await query(database.owner, "SELECT count(DISTINCT head) FROM event_store.events") == [(11_000,)]
