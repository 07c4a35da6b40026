"""The timers service fires schedules: promptly, beside damaged ones, and whatever the clock does."""

import asyncio
import sqlite3
from contextlib import closing
from random import Random

import pytest

import loom
from loom.clock import ManualClock
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom.stores.timer_store import MemoryTimerStore
from loom.testing import run_virtually
from loom.testing.virtual_time import LoopClock
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.sqlite.store import SqliteEventStore
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.service import Lifecycle
from loom_timers.app import build_service
from loom_timers.schedules import RETRY_MS, ScheduleFirer
from loom_timers.settings import TimersSettings
from tests.fixtures.doubles.store_stub import StoreStub
from tests.fixtures.event_stores import migrated_database

HOUR_MS = 3_600_000
HOURLY = loom.Every(3600, overlap="allow")


async def fire_all(store):
    """Run the service's rounds until none is due, and return its pause."""
    while (pause_ms := await ScheduleFirer(store, Random(1), poll_ms=5_000).step()) == 0:
        pass
    return pause_ms


async def list_needs(store):
    """Return the code and the schedule of each need about schedules."""
    return [(need.code, need.schedule) for need in (await store.ask(c.ListNeeds())).items if need.schedule]


async def list_outcomes(client, name):
    """Return the outcomes, oldest first."""
    return [firing.outcome async for firing in client.firings(name)][::-1]


def test_a_new_schedule_fires_on_time_without_waiting_for_a_poll():
    """Its hint wakes the service, whose next poll is an hour away."""

    async def scenario():
        store, bus = MemoryEventStore(LoopClock()), InProcessBus()
        settings, timers = TimersSettings(dev=True, poll_ms=HOUR_MS), MemoryTimerStore(LoopClock())
        life = Lifecycle([build_service(settings, store=store, timers=timers, bus=bus, redrivers=(), owner="me")])
        await life.start()
        await asyncio.sleep(0.5)
        await loom.Client(store).schedule("s", loom.Every(1, overlap="allow"), "w")
        await bus.publish([envelope for _, envelope in await store.read_outbox(0, 10)], within_s=1)
        await asyncio.sleep(3)
        await life.stop()
        return (await store.ask(c.ListFirings(namespace="default", name="s"))).items

    assert [firing.at - firing.time < 50 for firing in run_virtually(scenario)] == [True] * 3


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("damage", ["cron = '61 * * * *', every_ms = NULL", "zone = 'Mars'", "start = '{'"])
async def test_a_damaged_schedule_pauses_and_the_others_fire(damage, tmp_path):
    """Setting it again ends that."""
    clock = ManualClock()
    with closing(SqliteEventStore.open(tmp_path / "a.db", clock=clock)) as store:
        client = loom.Client(store)
        for name in ("damaged", "sound"):
            await client.schedule(name, HOURLY, "w")
        with closing(sqlite3.connect(tmp_path / "a.db", isolation_level=None)) as database:
            database.execute(f"UPDATE schedules SET {damage} WHERE name = 'damaged'")
        clock.advance(HOUR_MS)

        await fire_all(store)

        assert [each.paused async for each in client.schedules()] == [True, False]
        assert (await list_needs(store), await list_outcomes(client, "sound")) == (
            [("schedule-faulty", "damaged")],
            ["started"],
        )
        assert (await client.schedule("damaged", HOURLY, "w")).upcoming
        assert await list_needs(store) == []


async def test_after_the_clock_was_ahead_a_resume_resets_the_schedule_and_nothing_starts_twice():
    """I70: the time that has started early is found by its id."""
    clock = ManualClock()
    client = loom.Client(store := MemoryEventStore(clock))
    await client.schedule("s", HOURLY, "w")
    clock.advance(2 * HOUR_MS)
    assert await list_needs(store) == [("schedule-late", "s")]
    await fire_all(store)
    clock.advance(-2 * HOUR_MS)
    assert await list_needs(store) == [("schedule-ahead", "s")]

    await client.resume_schedule("s")
    for _ in range(3):
        clock.advance(HOUR_MS)
        await fire_all(store)

    assert await list_outcomes(client, "s") == ["missed", "started", "started", "exists", "started"]
    assert await list_needs(store) == []


async def test_a_long_catch_up_delays_no_other_schedule():
    """Each round fires one time of each."""
    clock = ManualClock()
    client = loom.Client(store := MemoryEventStore(clock))
    await client.schedule("busy", loom.Every(60, overlap="allow", catch_up="all"), "w")
    await client.schedule("calm", HOURLY, "w")
    clock.advance(HOUR_MS)

    await ScheduleFirer(store, Random(1), poll_ms=5_000).step()
    assert await list_outcomes(client, "calm") == await list_outcomes(client, "busy") == ["started"]

    await fire_all(store)
    assert await list_outcomes(client, "busy") == ["started"] * 60


async def test_an_error_of_one_schedule_reaches_no_other_and_is_retried_after_a_pause():
    """The loop would otherwise spin."""
    clock = ManualClock()
    client = loom.Client(store := MemoryEventStore(clock))
    for name in "ab":
        await client.schedule(name, HOURLY, "w")
    clock.advance(HOUR_MS)

    async def fail_for_a(call):
        return 1 / 0 if call.name == "a" else await store.ask(call)

    assert await fire_all(StoreStub(store, fire_schedule=fail_for_a)) == RETRY_MS
    assert [await list_outcomes(client, name) for name in "ab"] == [[], ["started"]]


async def test_postgres_keeps_only_the_last_firings(postgres, monkeypatch):
    """`test_schedules_agree.py` shows the same for the other stores."""
    monkeypatch.setattr("loom_event_store.storage.schedules.FIRINGS_KEPT", 2)
    async with migrated_database(postgres) as database:
        client = loom.Client(store := await PostgresEventStore.open(database.application, size=1))
        await client.schedule("s", HOURLY, "w")
        ids = [(await client.run_schedule("s")).id for _ in range(3)]
        kept = [firing.execution_id async for firing in client.firings("s")]
        await store.close()

    assert kept == [ids[2], ids[1]]
