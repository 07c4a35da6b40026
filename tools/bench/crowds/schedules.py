"""The cost of a sweep beside 100,000 schedules that aren't due, and beside ten.

The exit code is 1 if anything reads more than 1.5 times as many buffers. `--without-index` is the negative control.
"""

from __future__ import annotations

from functools import partial

import asyncpg

from loom.kernel import calls as c
from loom_conformance import Subject
from loom_conformance.harness import WORKFLOW, Harness
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.postgres import running_postgres
from tools.bench.crowds.waiting import BOUND, Cost, CrowdedDatabase, judge

FEW = 10

COPY = """
INSERT INTO event_store.schedules
SELECT copy.* FROM generate_series($1::bigint, $2::bigint) AS n, event_store.schedules AS one, jsonb_populate_record(
    one, jsonb_build_object('name', 'tenant-' || n, 'incarnation', n, 'look_at', one.look_at + n)
) AS copy WHERE one.name = 'first'
"""


async def measure(crowded: CrowdedDatabase, first: int, last: int) -> dict[str, Cost]:
    """Add the schedules with these numbers, and measure the calls that read all namespaces."""
    await crowded.owner.execute(COPY, first, last, timeout=600)
    await crowded.owner.execute("VACUUM (ANALYZE) event_store.schedules", timeout=600)
    await crowded.owner.execute("SELECT pg_stat_force_next_flush()")  # or these reads would be counted later
    calls = {"sweep: schedules": c.ListDueSchedules(within_ms=10_000, limit=500), "needs": c.ListNeeds()}
    return {name: await crowded.measure(partial(crowded.store.ask, call)) for name, call in calls.items()}


async def run(size: int, *, has_index: bool) -> bool:
    """Return True if every ratio is within the limit."""
    with running_postgres() as server:
        async with migrated_database(server) as database:
            store, owner = (
                await PostgresEventStore.open(database.application, size=1),
                await asyncpg.connect(database.owner),
            )
            harness = Harness(Subject(name="postgres", store=store), "crowds")
            crowded, start = CrowdedDatabase(harness, store, owner), c.StartIfAbsent(workflow=WORKFLOW, queue="q")
            try:
                await owner.execute("ALTER TABLE event_store.schedules SET (autovacuum_enabled = false)")
                if not has_index:
                    await owner.execute("DROP INDEX event_store.schedules_by_look")
                leap_day = c.Timing(cron="0 0 29 2 *")
                await store.ask(c.SetSchedule(namespace=harness.namespace, name="first", timing=leap_day, start=start))
                found = {f"{FEW} schedules": await measure(crowded, 2, FEW)}
                found[f"{size:,} schedules"] = await measure(crowded, FEW + 1, size)
            finally:
                await owner.close()
                await store.close()
    failed = judge(found)
    print(f"schedules: {', '.join(failed)} read too much" if failed else f"schedules: every ratio is within {BOUND}")
    return not failed
