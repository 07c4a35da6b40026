"""Pauses on Postgres: the guard in the function that resumes, and the locks of holds, resumes and lifts."""

import asyncio
from importlib.resources import files

import asyncpg
import pytest

from loom.kernel import calls as c
from loom.kernel.model.parks import make_pause_wait
from loom.kernel.store.pauses import AHEAD_MS
from loom_conformance import Subject
from loom_conformance import pauses as cases
from loom_conformance.checks import Broken
from loom_conformance.harness import Harness
from loom_event_store.postgres import kernel_decisions
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.waiting import until

RESUME = (files("loom_event_store.postgres") / "functions/resume_v2.sql").read_text()
WAITING = """
SELECT count(*) FROM pg_locks
 WHERE NOT granted AND pid IN (SELECT pid FROM pg_locks WHERE relation = 'event_store.pauses'::regclass AND database = (
    SELECT oid FROM pg_database WHERE datname = current_database()
 ))
"""
NOW = "floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint"
LIFT = f"UPDATE event_store.pauses SET until = {NOW} + 2, rate = 1 RETURNING until"
BLOCKED = "SELECT count(*) FROM pg_locks WHERE pg_backend_pid() = ANY(pg_blocking_pids(pid)) AND NOT granted"


@pytest.fixture
async def site(postgres):
    """Yield a harness, and the connection of the database's owner."""
    async with migrated_database(postgres) as database:
        owner, store = await asyncpg.connect(database.owner), await PostgresEventStore.open(database.application)
        yield Harness(Subject(name="postgres", store=store), "pauses"), owner
        await store.close()
        await owner.close()


async def test_a_function_that_ignores_holds_fires_a_stopped_timeout(site):
    """I78: the case passes with the real function."""
    harness, owner = site
    await cases.the_timeout_of_a_held_execution_is_left_to_its_worker(harness)

    await owner.execute(RESUME.replace("WHERE chain = h.chain", "WHERE false"))

    with pytest.raises(Broken):
        await cases.the_timeout_of_a_held_execution_is_left_to_its_worker(harness)


async def test_holds_and_a_lift_that_have_read_the_same_pause_lose_no_write(site):
    """Each hold gets its own place, and the lift, which writes last, keeps their count."""
    harness, owner = site
    target = {"namespace": harness.namespace, "scope": "step", "name": "ship"}
    await harness.store.ask(c.SetPause(**target))
    executions = [await harness.start_owned() for _ in range(2)]
    racing = []

    async def all_wait():
        return await owner.fetchval(WAITING) == len(racing)

    async with owner.transaction():
        await owner.execute("SELECT FROM event_store.pauses FOR UPDATE")
        for call in (*(c.AddHold(**each.as_owner, pause=1) for each in executions), c.LiftPause(**target)):
            racing.append(asyncio.create_task(harness.store.ask(call)))
            await until(all_wait)
    await asyncio.gather(*racing)

    assert await owner.fetchval("SELECT held FROM event_store.pauses WHERE until IS NOT NULL") == 2
    assert sorted(row["place"] for row in await owner.fetch("SELECT place FROM event_store.holds")) == [0, 1]


async def test_a_park_that_has_read_its_place_before_a_lift_moves_up_too(site):
    """Otherwise it would wake behind the ended executions, long after its timeouts have gone on."""
    harness, owner = site
    pause = await harness.store.ask(c.SetPause(namespace=harness.namespace, scope="step", name="ship"))
    ended, late = [await harness.start_owned() for _ in range(2)]
    for each in (ended, late):
        await each.store.ask(c.AddHold(**each.as_owner, pause=pause.number))
    await ended.terminate()

    async def park_waits():
        return parking.done() or await owner.fetchval(BLOCKED)

    async with owner.transaction():
        await owner.execute("SELECT event_store.close_gaps($1, $2, '{0}')", harness.namespace, pause.number)
        parking = asyncio.create_task(late.park(make_pause_wait(pause.number)))
        await until(park_waits)
    await parking

    assert await owner.fetchval("SELECT place FROM event_store.held_parks") == 0


async def hold_ten(harness):
    """Return a lift with one turn each second, and the last of the executions that its pause holds."""
    target = {"namespace": harness.namespace, "scope": "step", "name": "ship"}
    await harness.store.ask(c.SetPause(**target))
    for _ in range(10):
        last = await harness.start_owned()
        await harness.store.ask(c.AddHold(**last.as_owner, pause=1))
        await last.park(make_pause_wait(1))
    return c.LiftPause(**target, rate=1), last


async def test_a_resume_waits_for_a_lift_that_has_seen_its_park(site):
    """The lift has kept a turn for the execution, so the resume must delay the execution until then."""
    harness, owner = site
    lift, last = await hold_ten(harness)

    async def has_resume_arrived():
        return resuming.done() or await owner.fetchval(WAITING) == 2

    async with owner.transaction():
        await owner.execute("SELECT FROM event_store.pauses FOR UPDATE")
        lifting = asyncio.create_task(harness.store.ask(lift))
        await until(lambda: owner.fetchval(BLOCKED))
        resuming = asyncio.create_task(last.resume(make_pause_wait(1).id))
        await until(has_resume_arrived)
    lifted, _ = await asyncio.gather(lifting, resuming)

    assert ((await last.head()).not_before or 0) >= lifted.until + AHEAD_MS


async def test_a_resume_sees_the_end_of_a_pause_that_is_later_than_its_own_clock(site):
    """The resume has read the clock, and then waits for the holds while the whole lift happens."""
    harness, owner = site
    _, last = await hold_ten(harness)

    async with owner.transaction():
        await owner.execute("LOCK TABLE event_store.holds")
        resuming = asyncio.create_task(last.resume(make_pause_wait(1).id))
        await until(lambda: owner.fetchval(BLOCKED))
        lifted_at = await owner.fetchval(LIFT)  # a real lift reads the holds, so it would wait, too
        await until(lambda: owner.fetchval(f"SELECT {NOW} >= $1", lifted_at))
    await resuming

    assert ((await last.head()).not_before or 0) >= lifted_at + AHEAD_MS


async def test_a_resume_that_keeps_its_first_clock_overlooks_the_lift(site, monkeypatch):
    """Negative control. The drill `interleavings` has that of the lock."""
    monkeypatch.setattr(kernel_decisions, "_BEFORE_CLOCK", ())

    with pytest.raises(AssertionError):
        await test_a_resume_sees_the_end_of_a_pause_that_is_later_than_its_own_clock(site)
