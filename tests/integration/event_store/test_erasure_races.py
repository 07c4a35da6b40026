"""Another call reaches a row while an erasure is about to delete it. Both wait at the row's lock, the erasure last."""

import asyncio

import asyncpg
import pytest

from loom.kernel import calls as c
from loom_conformance.expiring import NEVER
from loom_conformance.harness import Harness
from loom_conformance.large_values import read_value, store_value
from tests.fixtures.event_stores import migrated_database, until_blocked
from tests.fixtures.stores import on_postgres


@pytest.fixture
async def harness(postgres):
    """Yield a harness whose `race` queues calls behind a lock of a table's rows."""
    async with migrated_database(postgres) as database, on_postgres("postgres", database) as subject:

        async def race(table, *calls):
            holder, tasks = await asyncpg.connect(database.owner), []
            async with holder.transaction():
                await holder.execute(f"SELECT FROM event_store.{table} FOR UPDATE")
                for call in calls:
                    tasks.append(asyncio.ensure_future(call))
                    await until_blocked(database, sessions=len(tasks))
            await holder.close()
            return await asyncio.gather(*tasks)

        harness = Harness(subject, "race")
        harness.race = race
        yield harness


@pytest.mark.parametrize("rival", ["stores", "uses"])
async def test_a_value_stays_for_a_rival(harness, rival):
    """I74: although the erasure has decided to delete it."""
    payload, digest = await store_value(harness, b"same")
    await (await harness.start_ended(input=payload)).delete()
    first = store_value(harness, b"same") if rival == "stores" else harness.start(input=payload)
    erase = c.EraseValues(namespace=harness.namespace, digests=(digest,))

    _, erased = await harness.race("large_values", first, harness.store.ask(erase))

    assert (erased.kept, await read_value(harness, digest)) == ((), b"same")


async def test_a_schedule_stays_that_another_subject_has_just_taken(harness):
    """I74."""
    ask, named = harness.store.ask, {"namespace": harness.namespace, "name": "invoice"}
    starts = (c.StartIfAbsent(workflow="w", queue="q", subject=subject) for subject in ("ada", "bo"))
    old, new = (c.SetSchedule(**named, timing=c.Timing(every_ms=1000), start=start) for start in starts)
    await ask(old)
    erase = c.EraseExecutions(namespace=harness.namespace, requested_at=NEVER, subject="ada", schedules=("invoice",))

    await harness.race("schedules", ask(new), ask(erase))

    assert (await ask(c.ReadSchedule(**named))).schedule.start.subject == "bo"
