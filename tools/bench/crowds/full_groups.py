"""The cost of a claim beside executions that a limit holds.

The claims run beside a hundredth of `--size` such executions, and then beside all of them. First these are of one full
group with the highest priority, and then each has a full group of its own. The exit code is 1 if a claim reads more
than 1.5 times as many buffers beside the large crowd.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable

import asyncpg

from loom.kernel import calls as c
from loom_conformance import Subject
from loom_conformance.flow import name_queue, poll
from loom_conformance.harness import Harness
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.postgres import running_postgres
from tools.bench.crowds.waiting import BOUND, DAY_MS, TIMES, Cost, CrowdedDatabase, judge

FULL = "full"
SPREAD = """UPDATE event_store.heads SET "group" = 'g' || head WHERE queue = $1 AND "group" = 'spread'"""


async def measure_claims(crowded: CrowdedDatabase) -> dict[str, Cost]:
    """Measure polls that find nothing, a freed slot of the full group, and an execution of another group."""
    harness = crowded.harness
    while await crowded.owner.fetchval("SELECT count(*) FROM event_store.lane_changes"):
        await poll(harness, workflows=("nothing@0",))
    await crowded.settle()
    await crowded.owner.execute("VACUUM (ANALYZE) event_store.lanes, event_store.lane_changes")
    await crowded.owner.execute("SELECT pg_stat_force_next_flush()")  # or its reads would count for a claim
    (holder,) = await poll(harness, 1, ttl_ms=DAY_MS)

    async def find_nothing() -> None:
        assert not await poll(harness)

    async def pass_the_slot_on() -> None:
        nonlocal holder
        await holder.end()
        (holder,) = await poll(harness, ttl_ms=DAY_MS)

    async def serve_another_group() -> None:
        await harness.start(group="other")
        (claimed,) = await poll(harness)
        await claimed.end()

    acts: dict[str, Callable[[], Awaitable[None]]] = {
        "empty poll": find_nothing,
        "end and next claim": pass_the_slot_on,
        "another group's run": serve_another_group,
    }
    costs = {name: await crowded.measure(act) for name, act in acts.items()}
    await holder.end()
    return costs


async def add_to_full_group(crowded: CrowdedDatabase, count: int) -> None:
    """Add executions to the group that has one slot."""
    await crowded.crowd(count, await crowded.harness.start(group=FULL, priority=100))


async def add_full_groups(crowded: CrowdedDatabase, count: int) -> None:
    """Add executions of as many groups, which have no slot."""
    await crowded.crowd(count, await crowded.harness.start(group="spread", priority=100))
    await crowded.owner.execute(SPREAD, crowded.harness.queue, timeout=600)


async def run(size: int) -> bool:
    """Measure beside a small and a large crowd of each kind. Return True if every ratio is within the limit."""
    failed = []
    with running_postgres() as server:
        for name, add in (("of a full group", add_to_full_group), ("full groups", add_full_groups)):
            async with migrated_database(server) as database:
                store = await PostgresEventStore.open(database.application, size=1)
                owner = await asyncpg.connect(database.owner)
                crowded = CrowdedDatabase(Harness(Subject(name="postgres", store=store), "crowds"), store, owner)
                try:
                    for table in ("heads", "lanes", "lane_changes"):  # its reads would count as those of the claims
                        await owner.execute(f"ALTER TABLE event_store.{table} SET (autovacuum_enabled = false)")
                    for group, running in (("*", 0), (FULL, 1), ("other", 1)):
                        await store.ask(c.SetLimit(**name_queue(crowded.harness), group=group, running=running))
                    await add_to_full_group(crowded, 4 * TIMES)
                    found = {}
                    for total, added in ((size // 100, size // 100), (size, size - size // 100)):
                        await add(crowded, added)
                        found[f"{total:,} {name}"] = await measure_claims(crowded)
                finally:
                    await owner.close()
                    await store.close()
            failed += judge(found)
    print(
        "full groups: " + (f"too many buffers for {', '.join(failed)}" if failed else f"every ratio is within {BOUND}")
    )
    return not failed
