"""An event store with a long history and little current work, which bulk SQL builds."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass

import asyncpg

from loom.ids import Namespace
from tests.fixtures.event_stores import EventStoreDatabase, migrated_database
from tests.fixtures.postgres import Postgres

BUSY = Namespace("busy")  # has the whole history
QUIET = Namespace("quiet")  # only has a few new jobs
CURRENT = 10  # jobs in each status and namespace, whatever the history
HOUR_MS = 3_600_000
DAY_MS = 24 * HOUR_MS

NO_AUTOVACUUM = """
SELECT format('ALTER TABLE event_store.%I SET (autovacuum_enabled = false)', tablename)
  FROM pg_tables WHERE schemaname = 'event_store'
"""
HEADS = """
INSERT INTO event_store.heads (
    namespace, execution_id, incarnation, chain, link, unfenced, token, status, last_seq, unknown_tail, workflow,
    code_version, queue, root, claims_without_progress, log_bytes, created_at, status_at, ended_at, final_status,
    grant_hash, owner, lease_until, lease_ms, park_seq, waits, wake_at, traceparent
) SELECT $1, md5(number::text), number, number, 1, false, event_store.epoch() << 32, $2, 1 + has_ended::integer, false,
         'job' || number % 5, '0', 'default', number, 0, 0, at, at, CASE WHEN has_ended THEN at END,
         CASE WHEN has_ended THEN replace($2, 'deleted', 'completed') END,
         CASE WHEN $2 = 'running' THEN 'grant' || number END, CASE WHEN $2 = 'running' THEN 'worker' END,
         CASE WHEN $2 = 'running' THEN at + 86400000 END, CASE WHEN $2 <> 'pending' THEN 30000 END,
         CASE WHEN $2 = 'parked' THEN 1 END,
         CASE WHEN $2 = 'parked' THEN
             jsonb_build_array(jsonb_build_object('id', 'nap', 'timer', jsonb_build_object('wake_at', at + 86400000)))
         END,
         CASE WHEN $2 = 'parked' THEN at + 86400000 END,
         -- New jobs then don't fit into the gaps of old pages, which would spread them over the whole history.
         CASE WHEN NOT has_ended THEN '00-' || md5(number::text) || '-0000000000000001-01' END
    FROM generate_series($3::bigint + 1, $3 + $4::bigint) AS number,
         LATERAL (SELECT $5::bigint + (number - $3) * $6::bigint / $4, $2 NOT IN ('pending', 'running', 'parked'))
             AS given (at, has_ended)
"""
LOGS = """
INSERT INTO event_store.events (head, seq, kind, payload, fence, kernel, recorded_at)
SELECT head, seq, CASE seq WHEN 1 THEN 'EXECUTION_STARTED' ELSE 'EXECUTION_' || upper(status) END, '{}', token, true,
       created_at
  FROM event_store.heads, generate_series(1, last_seq) AS seq WHERE incarnation > $1 AND status <> 'deleted'
 ORDER BY head, seq
"""
DRAIN = """
WITH gone AS (DELETE FROM event_store.heads WHERE ended_at IS NULL RETURNING head)
DELETE FROM event_store.events WHERE head IN (SELECT head FROM gone)
"""
AUDITS = """
INSERT INTO event_store.audits (head, version, incarnation, is_live, seq, digest)
SELECT head, 1, incarnation, false, last_seq, '' FROM event_store.heads WHERE status = 'completed'
"""


@dataclass(slots=True)
class OldStore:
    """A database whose statistics only change when you ask, and its owner's connection."""

    database: EventStoreDatabase
    owner: asyncpg.Connection[asyncpg.Record]
    _heads: int = 0

    async def add(self, namespace: Namespace, status: str, count: int, since_ms: int, until_ms: int) -> None:
        """Add jobs that began from `since_ms` ago to `until_ms` ago."""
        now = await self.owner.fetchval("SELECT event_store.instant()")
        await self.owner.execute(HEADS, namespace, status, self._heads, count, now - since_ms, since_ms - until_ms)
        await self.owner.execute(LOGS, self._heads)
        self._heads += count

    async def drain(self) -> None:
        """Remove the jobs that haven't ended, so that the statistics know of none."""
        await self.owner.execute(DRAIN)
        await self.owner.execute("VACUUM ANALYZE")

    async def analyze(self) -> None:
        """Bring the statistics up to date."""
        await self.owner.execute("ANALYZE")


@asynccontextmanager
async def old_store(server: Postgres, size: int) -> AsyncIterator[OldStore]:
    """Yield a store with `size` old jobs. As with the default retention, three quarters of them are tombstones."""
    async with migrated_database(server) as database:
        store = OldStore(database, await asyncpg.connect(database.owner))
        try:
            for (statement,) in await store.owner.fetch(NO_AUTOVACUUM):
                await store.owner.execute(statement)
            await store.add(BUSY, "deleted", size * 3 // 4, 89 * DAY_MS, 30 * DAY_MS)
            await store.add(BUSY, "completed", size // 4, 30 * DAY_MS, 2 * DAY_MS)
            await store.owner.execute(AUDITS)
            for namespace in (BUSY, QUIET):
                for status in ("completed", "failed", "parked", "running", "pending"):
                    await store.add(namespace, status, CURRENT, HOUR_MS, HOUR_MS // 2)
            await store.owner.execute("VACUUM ANALYZE")
            yield store
        finally:
            await store.owner.close()
