"""The rows that all processes share, while one process is frozen between two statements."""
# ruff: noqa: D103 - the names of the tests say what they check

import asyncio
from contextlib import asynccontextmanager
from itertools import count

import asyncpg
import pytest

from loom.errors import FleetBehind, LeaseHeld
from loom.kernel import calls as c
from loom.kernel.model.gates import FEATURES, NEWEST_RULES
from loom_event_store.postgres.statements import Statements
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.postgres import fetch
from tests.fixtures.waiting import until

SWITCH_READS = 5  # the statements of a switch up to its read of the fleet
WAITING = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"
IN_TRANSACTION = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND state = 'idle in transaction'"


def beat(instance, features=FEATURES):
    return c.Heartbeat(instance=instance, role="timers", version="1", features=features)


def acquire(name, owner):
    return c.AcquireLeadership(name=name, owner=owner, term=0, ttl_ms=600_000)


@pytest.fixture
async def fleet(postgres, monkeypatch):
    """Yield a store whose method `freeze` stops a call after some of its statements."""
    stop = {}

    def stop_after(method):
        async def run(*arguments, **parameters):
            found = await method(*arguments, **parameters)
            if stop and next(stop["done"]) == stop["after"]:
                frozen, thawed = stop["frozen"], stop["thawed"]
                stop.clear()
                frozen.set()
                await thawed.wait()
            return found

        return run

    @asynccontextmanager
    async def freeze(call, *, after):
        frozen, thawed = asyncio.Event(), asyncio.Event()
        stop.update(done=count(1), after=after, frozen=frozen, thawed=thawed)
        task = asyncio.create_task(store.ask(call))
        await until(frozen.is_set)
        try:
            yield task
        finally:
            thawed.set()
            await asyncio.wait([task])

    for name in ("all", "first"):
        monkeypatch.setattr(Statements, name, stop_after(getattr(Statements, name)))
    async with migrated_database(postgres) as database:
        store = await PostgresEventStore.open(database.application)
        store.freeze, store.url = freeze, database.owner
        yield store
        await store.close()


async def test_a_frozen_heartbeat_stops_no_other(fleet):
    for statements in (1, 2, 3, 4):
        async with fleet.freeze(beat("frozen"), after=statements):
            assert await fetch(fleet.url, IN_TRANSACTION) == []
            assert (await fleet.ask(beat("other"))).features


async def test_a_switch_sees_an_old_process_or_that_process_sees_the_gate(fleet):
    """I56."""
    owner = await asyncpg.connect(fleet.url)
    for statements in (1, 2, 3, 4):
        await owner.execute("DELETE FROM event_store.nodes")
        await fleet.ask(c.SwitchFeature(name=NEWEST_RULES, on=False))

        async with fleet.freeze(beat("old", ()), after=statements) as old:
            (switched,) = await asyncio.gather(
                fleet.ask(c.SwitchFeature(name=NEWEST_RULES, on=True)), return_exceptions=True
            )

        assert (NEWEST_RULES in old.result().features) != isinstance(switched, FleetBehind)
    await owner.close()


async def test_a_heartbeat_waits_for_a_switch_that_has_missed_it(fleet):
    """I56. The switch is frozen after it has read the fleet."""
    await fleet.ask(c.SwitchFeature(name=NEWEST_RULES, on=False))

    async with fleet.freeze(c.SwitchFeature(name=NEWEST_RULES, on=True), after=SWITCH_READS):
        old = asyncio.create_task(fleet.ask(beat("old", ())))
        await until(lambda: old.done() or fetch(fleet.url, WAITING))

    assert NEWEST_RULES in (await old).features


async def test_a_frozen_candidate_keeps_nobody_from_leading_and_then_loses(fleet):
    """I54."""
    for statements in (1, 2):
        name = f"lease-{statements}"

        async with fleet.freeze(acquire(name, "frozen"), after=statements) as frozen:
            await fleet.ask(acquire(name, "other"))

        assert isinstance(frozen.exception(), LeaseHeld)
        assert (await fleet.ask(c.ReadLeaderLease(name=name))).owner == "other"
