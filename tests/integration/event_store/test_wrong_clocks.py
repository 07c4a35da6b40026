"""I26: a clock that is far off deletes no fresh data, and makes no dead process look alive."""

import asyncio
import sqlite3
from contextlib import closing
from dataclasses import replace

import pytest

from loom.clock import ManualClock, SystemClock
from loom.errors import IllegalTransition
from loom.kernel import calls as c
from loom.kernel.model.gates import FEATURES
from loom.kernel.model.heads import Node
from loom.kernel.model.store_limits import Limits
from loom.stores.memory import MemoryEventStore
from loom_cli.commands.doctor.checks.store import _check_clock, has_live_services
from loom_conformance import Subject
from loom_conformance.harness import Harness
from loom_conformance.waits import timer
from loom_embedded.stand_by import list_standalone
from loom_event_store.postgres import fleet
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.storage import best_effort
from loom_servicekit.database import server_clock, sqlite
from loom_servicekit.database.sqlite import FileClock, open_file
from tests.fixtures.event_stores import DatabaseClock, migrated_database
from tests.fixtures.polls import QUEUE, SHOP, claims

DAY_MS = 86_400_000
YEAR_MS = 365 * DAY_MS
NOW = 1_800_000_000_000
BEAT = c.Heartbeat(instance="timers.a", role="timers", version="1", features=FEATURES)


@pytest.fixture
def connection():
    """Yield the connection to a file that was last written at NOW."""
    with closing(sqlite3.connect(":memory:")) as connection:
        connection.executescript(f"CREATE TABLE clock (seen_at); INSERT INTO clock VALUES ({NOW})")
        yield connection


def test_the_correction_of_a_clock_that_was_behind_is_no_time(connection):
    """The machine has booted without a battery, and NTP corrects it after five seconds."""
    wall, steady = ManualClock(NOW - 400 * DAY_MS), ManualClock(0)
    clock = FileClock(wall.now, steady.now, NOW)
    wall.advance(5_000)
    steady.advance(5_000)
    assert clock.now(connection) == NOW + 5_000

    wall.advance(400 * DAY_MS + 60_000)

    assert clock.now(connection) == wall.now()


def test_the_time_of_a_sleeping_laptop_counts(connection):
    """The steady clock stands still meanwhile."""
    wall = ManualClock(NOW)
    clock = FileClock(wall.now, lambda: 0, NOW)

    wall.advance(DAY_MS)

    assert clock.now(connection) == NOW + DAY_MS


async def test_a_file_that_is_ahead_gets_one_warning_whose_reset_works(tmp_path, caplog):
    """The warning also says what the reset costs."""
    path, schema = tmp_path / "a.db", ["CREATE TABLE rows (name TEXT);"]

    async def write(clock):
        with closing(open_file(path, schema, clock=clock)) as file:
            await file.write(lambda connection, _: connection.execute("INSERT INTO rows VALUES ('a')").rowcount)
            return await file.read(lambda _, now: now)

    await write(ManualClock(SystemClock().now() + YEAR_MS))
    await write(None)
    (warning,) = caplog.messages
    with closing(sqlite3.connect(path)) as by_hand, by_hand:
        by_hand.execute(warning.split("`")[1])

    assert "lengthens open sleeps" in warning
    assert await write(None) <= SystemClock().now()


@pytest.mark.parametrize(("database", "has_reset"), [("sqlite", True), ("postgres", False)])
async def test_the_doctor_explains_the_reset_of_a_file(database, has_reset):
    """The clock of Postgres goes back by itself."""
    info = replace(await MemoryEventStore().ask(c.ReadStore()), database=database, now=NOW + YEAR_MS)

    assert (_check_clock(info, NOW, NOW).fix == sqlite.RESET_CLOCK) == has_reset


@pytest.fixture
async def on_postgres(postgres):
    """Yield a store and its clock."""
    async with migrated_database(postgres) as database:
        with DatabaseClock(database.owner) as clock:
            store = await PostgresEventStore.open(clock.url, size=2, limits=Limits())
            yield store, clock
            await store.close()


async def test_tombstones_stay_while_postgres_is_ahead_of_the_event_store(on_postgres, monkeypatch, caplog):
    """Without its tombstone, a repeated start would run the execution again."""
    store, clock = on_postgres
    execution = await Harness(Subject("p", store), "w").start_ended()
    await execution.delete()
    clock.advance(YEAR_MS)
    monkeypatch.setattr(fleet, "_complaints", best_effort.RateLimiter(60))

    with monkeypatch.context() as ahead:
        ahead.setattr(server_clock, "SystemClock", lambda: ManualClock(SystemClock().now() - YEAR_MS))
        await store.ask(BEAT)
        await store.ask(BEAT)
        with pytest.raises(IllegalTransition, match="ahead of this machine's"):
            await store.ask(c.Purge())

    assert (await execution.head()).status == "deleted"
    assert [node.instance for node in (await store.ask(c.ReadStore())).fleet] == [BEAT.instance]
    assert caplog.text.count("Loom deletes no old data") == 1
    await store.ask(BEAT)
    with pytest.raises(Exception, match="no execution"):
        await execution.head()


@pytest.fixture(params=["memory", "postgres"])
def jumping(request, on_postgres, monkeypatch):
    """Return a store whose clock can go back, and that clock."""
    monkeypatch.setattr(best_effort, "RECORD_S", 0.0)
    if request.param == "postgres":
        return on_postgres
    clock = ManualClock(NOW)
    return MemoryEventStore(clock), clock


async def test_a_poll_from_the_future_is_no_sign_of_life(jumping):
    """The worker's next poll counts again."""
    store, clock = jumping

    async def look():
        await asyncio.gather(*getattr(store, "_records", ()))
        why = await store.ask(c.ReadWhy(namespace=SHOP, execution_id="a"))
        workers = await store.ask(c.ListWorkers(namespace=SHOP))
        (workflow,) = (await store.ask(c.ListWorkflows(namespace=SHOP))).items
        return "no-worker" not in [reason.code for reason in why.reasons], bool(workers.items), bool(workflow.polled_at)

    clock.advance(YEAR_MS)
    await store.ask(claims(0))
    await asyncio.gather(*getattr(store, "_records", ()))
    clock.advance(-YEAR_MS)
    await store.ask(c.Start(namespace=SHOP, execution_id="a", batch_id="s", workflow="w", queue=QUEUE, delay_ms=DAY_MS))
    assert await look() == (False, False, False)

    await store.ask(claims(0))

    assert await look() == (True, True, True)


async def test_needs_lists_only_the_timers_that_began_in_the_future_and_a_resume_ends_one(jumping):
    """The first sleep is long on purpose."""
    store, clock = jumping
    harness = Harness(Subject("s", store), "w")
    await harness.start_parked(timer(2 * YEAR_MS, id="0/sleep/0"))
    clock.advance(YEAR_MS)
    late = await harness.start_parked(timer(1_000, id="0/sleep/0"))
    clock.advance(-YEAR_MS)
    list_needs = c.ListNamespaceNeeds(namespace=harness.namespace)
    (need,) = (await store.ask(list_needs)).items

    await store.ask(c.Resume(**late.seen, park_seq=(await late.head()).park_seq, wait="0/sleep/0", verdict="completed"))

    assert need.code == "timer-ahead"
    assert [each.execution_id for each in need.oldest] == [late.ref.execution_id]
    assert "timer-ahead" not in [each.code for each in (await store.ask(list_needs)).items]


def test_the_library_leaves_no_work_to_a_service_that_was_last_seen_in_the_future():
    """Nobody would fire timers for a year."""
    node = Node(instance="timers.host", role="timers", version="1", features=(), seen_at=NOW + YEAR_MS)

    assert list_standalone([node], NOW + YEAR_MS) == {"timers"}
    assert not list_standalone([node], NOW)


async def test_the_doctor_does_not_take_a_service_from_the_future_for_running():
    """A process that was last seen before the clock went back may be long dead."""
    clock = ManualClock(NOW + DAY_MS)
    store = MemoryEventStore(clock)
    await store.ask(BEAT)
    assert await has_live_services(store, clock)

    clock.advance(-DAY_MS)

    assert not await has_live_services(store, clock)
