"""Rates on Postgres and SQLite: the function and the kernel agree with the store in memory, and idle rows go away."""

import sqlite3
from contextlib import closing
from random import Random

import asyncpg
import pytest

from loom.clock import ManualClock
from loom.kernel import calls as c
from loom.kernel.store.rates import make_wait
from loom.stores.memory import MemoryEventStore
from loom_conformance.harness import Harness
from loom_conformance.subject import Subject
from loom_event_store.postgres import calls
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.sqlite.store import SqliteEventStore
from tests.fixtures.event_stores import DatabaseClock, migrated_database

DAY_MS = 24 * 3_600_000


async def play(store, clock, monkeypatch=None):
    """Ask for permits at random while the clock moves, and then for one of a new key. Return what the store says.

    With `monkeypatch`, leave every other request to the kernel.
    """
    harness, rng, permits = Harness(Subject("rates", store), "rates"), Random(1), []
    owners = [await harness.start_owned(DAY_MS, priority=priority) for priority in (-5, -5, 0, 0, 7, -9)]
    await owners[-1].cancel(deadline_ms=DAY_MS)
    for number in range(240):
        owner = rng.choice(owners)
        clock.advance(rng.choice((0, 0, 0, 30, 900, 4_000)))
        asked = {"key": rng.choice("aaab"), "interval_us": rng.choice((333_334, 3_000_000, 9_000_000, 9_000_000))}
        asked["cleanup"] = number % 11 == 0
        if number % 7 == 0:
            asked |= rng.choice(({"extra_us": 2_000_000}, {"extra_us": 8_000_000}, {"hold_ms": 7_000}))
        if monkeypatch:
            monkeypatch.setitem(calls._BUILDERS, c.RequestPermit, calls._permit if number % 2 else None)
        permit = await owner.request_permit(rate="r", overdue_ms=rng.choice((None, None, 0, 20_000)), **asked)
        permits.append((permit.granted, permit.wait_ms))
    clock.advance(3_600_000)
    await owner.request_permit()
    for hours in (1, 2):
        await harness.start_parked(make_wait("r", await harness.now() + hours * 3_600_000))
    return permits, (await store.ask(c.ListNeeds())).others.partition(", until")[0]


@pytest.fixture
async def expected():
    """Return what the store in memory says."""
    clock = ManualClock()
    permits, needs = await play(MemoryEventStore(clock), clock)
    assert needs.endswith('The rate "r" holds 2 executions')
    assert 20 < sum(granted for granted, _ in permits) < 200
    return permits, needs


async def test_postgres_agrees_and_forgets_idle_keys(postgres, expected, monkeypatch):
    """I69."""
    async with migrated_database(postgres) as database:
        clock, store = DatabaseClock(database.owner), await PostgresEventStore.open(database.application, size=2)
        reader = await asyncpg.connect(database.owner)
        try:
            assert await play(store, clock, monkeypatch) == expected
            assert await reader.fetchval("SELECT count(*) FROM event_store.rates") == 1
            clock.advance(DAY_MS)
            await store.ask(c.Heartbeat(instance="i", role="timers", version="1", features=()))
            assert await reader.fetchval("SELECT count(*) FROM event_store.rates") == 0
        finally:
            await reader.close()
            await store.close()
            clock.close()


@pytest.mark.exhaustive
async def test_sqlite_agrees_and_forgets_idle_keys(tmp_path, expected):
    """I69."""
    clock, file = ManualClock(), tmp_path / "events.sqlite"
    with closing(SqliteEventStore.open(file, clock=clock)) as store, closing(sqlite3.connect(file)) as reader:
        assert await play(store, clock) == expected
        assert reader.execute("SELECT count(*) FROM rates").fetchone() == (1,)
