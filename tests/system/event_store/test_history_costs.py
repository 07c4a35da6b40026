"""Plans of periodic reads and of pages in an old store. `make bench NAME=fleet` has the same at a large size."""

from itertools import product
from random import Random

from loom_event_store.postgres.statements import STATEMENTS
from tools.bench.fleet.history import list_misses, measure
from tools.bench.fleet.old_store import BUSY, QUIET, old_store

STATUSES = ("pending", "running", "parked", "completed", "failed", "cancelled", "continued")
LOGS_OF_TOMBSTONES = """
INSERT INTO event_store.events (head, seq, kind, payload, fence, kernel, recorded_at)
SELECT head, 1, 'EXECUTION_STARTED', '{}', 0, true, 0 FROM event_store.heads
 WHERE status = 'deleted' AND head % 17 IN (0, 1, 2)
"""
ROWS = """
SELECT head, namespace, status, EXISTS (SELECT FROM event_store.events WHERE head = heads.head) AS has_log
  FROM event_store.heads ORDER BY head
"""


async def test_no_read_grows_with_the_history_or_suffers_from_stale_statistics(postgres):
    """H56: the statistics are from a time when the queues were empty."""
    small, large, stale, fresh = await measure(postgres, 20_000)

    assert list_misses(small, large, stale, fresh) == []
    assert stale["needs: in_progress"] > large["needs: in_progress"] > 0  # the reads have met the burst


async def test_pages_of_the_audit_leap_over_tombstones_and_leave_nothing_out(postgres):
    """Runs of tombstones alternate with other heads in two namespaces. Some tombstones still have events."""
    rng, in_namespace, in_new = Random(0), STATEMENTS["numbers_in_namespace"], STATEMENTS["numbers_in_new"]
    async with old_store(postgres, 40) as store:
        for status in STATUSES * 2:
            await store.add(rng.choice((BUSY, QUIET)), "deleted", rng.choice((1, 9, 40)), 0, 0)
            await store.add(rng.choice((BUSY, QUIET)), status, rng.choice((1, 3)), 0, 0)
        await store.add(BUSY, "deleted", 40, 0, 0)
        await store.owner.execute(LOGS_OF_TOMBSTONES)
        rows = await store.owner.fetch(ROWS)

        async def read(statement, **parameters):
            return [row["id"] for row in await store.owner.fetch(statement.text, *statement.bind(parameters))]

        for after, limit in product(range(0, len(rows) + 5, 5), (1, 3, 1000)):
            later = [row for row in rows if row["head"] > after]
            kept = [row["head"] for row in later if row["status"] != "deleted"]
            assert await read(in_new, after=after, limit=limit) == kept[:limit]
            for namespace in (BUSY, QUIET):
                own = [row for row in later if row["namespace"] == namespace]
                wanted = [row["head"] for row in own if row["status"] != "deleted" or row["has_log"]]
                assert await read(in_namespace, namespace=namespace, after=after, limit=limit) == wanted[:limit]
