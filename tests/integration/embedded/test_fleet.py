"""The cost of a process of the library for Postgres. `make bench NAME=fleet` counts the same for whole fleets."""

import asyncio
from collections import Counter
from contextlib import asynccontextmanager
from functools import partial

import pytest

from loom.errors import Invalid, StoreUnavailable
from loom.kernel import calls as c
from loom.kernel.model.gates import FEATURES
from loom.kernel.model.store_limits import Limits
from loom_cli.frame.command import embed
from loom_embedded import shared_cluster
from loom_embedded.options import Options
from loom_embedded.stand_by import MARK, StandByStore
from loom_event_store.postgres.statements import Statements
from loom_servicekit.database import frugal_pool
from loom_servicekit.database.connecting import ServerFull
from loom_servicekit.database.postgres import open_pool
from tests.fixtures.embedded import query
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.polls import claims
from tests.fixtures.waiting import until

SIZE = 5
NEVER_S = 3600
ROLES = ("event-store", "supervisor", "timers", "retention")


@pytest.fixture
async def database(postgres):
    """Yield a migrated database."""
    async with migrated_database(postgres) as migrated:
        yield migrated


@asynccontextmanager
async def open_frugal_pool(database, idle_s=NEVER_S):
    """Yield a pool as the library has it."""
    pool = await open_pool(database.application, size=SIZE, idle_s=idle_s)
    try:
        yield pool
    finally:
        await pool.close()


def count_open(pool):
    """Return the number of the pool's connections."""
    return sum(pool.count_connections().values())


async def call_at_once(pool, calls):
    """Return the result of each call."""
    return await asyncio.gather(*(pool.run(lambda connection: connection.fetchval("SELECT 1")) for _ in range(calls)))


async def fill(pool):
    """Make calls that only end when all connections are in use."""
    barrier = asyncio.Barrier(SIZE)
    await asyncio.gather(*(pool.run(lambda _: barrier.wait()) for _ in range(SIZE)))


async def test_a_few_calls_take_turns_and_many_get_more_connections(database, monkeypatch):
    """The loops of an idle process overlap now and then, and would keep all connections open."""
    monkeypatch.setattr(frugal_pool, "TURN_S", NEVER_S)
    async with open_frugal_pool(database) as pool:
        await call_at_once(pool, 10)
        assert count_open(pool) == 1

        await call_at_once(pool, frugal_pool.QUIET_CALLS)
        await fill(pool)
        assert count_open(pool) == SIZE


async def test_a_slow_call_holds_up_no_other_and_spare_connections_close(database):
    """Each of these calls waits for the others."""
    async with open_frugal_pool(database, idle_s=0.5) as pool:
        await fill(pool)

        async def has_one_left():
            await call_at_once(pool, 1)
            return count_open(pool) == 1

        await until(has_one_left)


async def test_a_starting_process_opens_no_further_connection(database, monkeypatch):
    """In a deploy no turn is quick, and the first workers would leave no connection for the last ones."""
    monkeypatch.setattr(frugal_pool, "TURN_S", 0)
    monkeypatch.setattr(frugal_pool, "RUSH_TURN_S", NEVER_S)
    async with open_frugal_pool(database) as pool:
        pool.expect_rush()

        await call_at_once(pool, frugal_pool.RUSH_CALLS)
        assert count_open(pool) == 1

        await fill(pool)
        assert count_open(pool) == SIZE


async def test_calls_share_the_open_connections_of_a_full_server(postgres, database, caplog):
    """The pool warns once. Without any connection, a call fails with the cause."""
    frugal_pool._warn_of_full_server.cache_clear()
    await postgres.execute(f'ALTER DATABASE "{database.name}" CONNECTION LIMIT 2')
    async with open_frugal_pool(database) as pool:
        for _ in range(3):
            assert await call_at_once(pool, 100) == [1] * 100
        assert caplog.text.count("calls share the connections that are open") == 1

        await postgres.execute(f'ALTER DATABASE "{database.name}" CONNECTION LIMIT 0')
        await pool.renew()
        with pytest.raises(StoreUnavailable, match="no free connection"):
            await call_at_once(pool, 1)


async def test_a_starting_worker_waits_for_a_connection_and_a_command_does_not(postgres, database, monkeypatch):
    """In a deploy, the earlier workers may have all connections for a few seconds."""
    open_once, refusals = shared_cluster._open_pool, []

    async def open_and_make_room(*arguments):
        try:
            return await open_once(*arguments)
        except ServerFull as error:
            refusals.append(error)
            if len(refusals) == 3:
                await postgres.execute(f'ALTER DATABASE "{database.name}" CONNECTION LIMIT -1')
            raise

    monkeypatch.setattr(shared_cluster, "_open_pool", open_and_make_room)
    await postgres.execute(f'ALTER DATABASE "{database.name}" CONNECTION LIMIT 0')
    open_cluster = partial(shared_cluster.open_shared_cluster, database.application, {})

    with pytest.raises(ServerFull):
        async with open_cluster(Options(leads=False, connections=SIZE)):
            pass
    assert len(refusals) == 1
    async with open_cluster(Options(leads=True, connections=SIZE)):
        assert len(refusals) == 3


@pytest.fixture
def statements(monkeypatch):
    """Count the event store's statements by name."""
    counts = Counter()
    read = Statements.all

    async def count(self, name, /, *args, **parameters):
        counts[name] += 1
        return await read(self, name, *args, **parameters)

    monkeypatch.setattr(Statements, "all", count)
    return counts


async def test_the_services_of_a_process_share_a_heartbeat(database, statements):
    """I56: each is in the fleet from its first call on, and stays there."""
    beats = [c.Heartbeat(instance=f"{role}.{MARK}1", role=role, version="1", features=FEATURES) for role in ROLES]
    async with open_frugal_pool(database) as pool:
        store = StandByStore(pool, limits=Limits(), leads=True)
        for beat in beats:
            await store.ask(beat)
        first = (await store.ask(c.ReadStore())).fleet
        statements.clear()

        answers = [await store.ask(beat) for beat in beats]

        assert statements["apply_change"] == 1
        assert {answer.features for answer in answers} == {FEATURES}
        assert len(first) == len(ROLES)
        assert min(node.seen_at for node in (await store.ask(c.ReadStore())).fleet) > max(it.seen_at for it in first)


async def test_an_idle_poll_locks_nothing_and_rarely_searches_old_rows(database, statements, monkeypatch):
    """Each of these polls looks for lost leases, and is recorded."""
    monkeypatch.setattr("loom_event_store.storage.best_effort.RECORD_S", 0.0)
    monkeypatch.setattr("loom_event_store.postgres.store.SLOW_SEARCH_S", NEVER_S)
    async with open_frugal_pool(database) as pool:
        store = StandByStore(pool, limits=Limits(), leads=True)
        for _ in range(5):
            await store.ask(claims(0))
        await store.close()

    assert (statements["lost"], statements["write_polls"]) == (5, 5)
    assert statements["lock_lost"] == 0
    assert statements["forget_polls"] == 1
    assert await query(database.owner, "SELECT workflow FROM event_store.polls") == [("w@0",)]


async def test_a_slow_search_for_lost_leases_is_repeated_less_often(database, statements, monkeypatch):
    """Under an old snapshot, each poll would read all executions that have run since."""
    monkeypatch.setattr("loom_event_store.storage.best_effort.RECORD_S", 0.0)
    monkeypatch.setattr("loom_event_store.postgres.store.SLOW_SEARCH_S", 1e-9)
    async with open_frugal_pool(database) as pool:
        store = StandByStore(pool, limits=Limits(), leads=True)
        for _ in range(3):
            await store.ask(claims(0))
        await store.close()

    assert statements["lost"] == 1


def test_a_setting_bounds_the_pool_of_a_command(monkeypatch):
    """An invalid value names the setting."""
    monkeypatch.setattr("loom_embedded.store.EmbeddedStore.on", lambda data, **options: options["connections"])
    assert embed("postgresql://db/shop", leads=True) == SIZE

    monkeypatch.setenv("LOOM_DB_CONNECTIONS", "2")
    assert embed("postgresql://db/shop", leads=True) == 2

    for text in ("0", "-1", "many"):
        monkeypatch.setenv("LOOM_DB_CONNECTIONS", text)
        with pytest.raises(Invalid, match="LOOM_DB_CONNECTIONS"):
            embed("postgresql://db/shop", leads=True)
