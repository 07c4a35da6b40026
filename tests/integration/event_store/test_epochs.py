"""The epoch on a server other than the one that set it. `make drill NAME=failover` does this to real servers."""

from __future__ import annotations

import asyncio
import io

import asyncpg
import pytest

from loom.errors import Stale
from loom_cli.frame.command import connect
from loom_cli.running import run
from loom_conformance import Subject
from loom_conformance.harness import Harness
from loom_event_store.postgres.schema import SCHEMA
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.database import migrations
from tests.fixtures.event_stores import migrated_database

RESTARTED = "UPDATE event_store.store SET server_started_at = server_started_at - interval '1 day'"
OTHER_SERVERS = {
    "another cluster": f"{RESTARTED}, system_identifier = system_identifier # 1",
    "a later timeline": f"{RESTARTED}, timeline = timeline + 1",
    "a hidden timeline": f"{RESTARTED}, timeline = NULL",
}
BLOCKED = "SELECT cardinality(pg_blocking_pids($1)) > 0"


@pytest.fixture
async def database(postgres):
    """Create a migrated database of the test's own."""
    async with migrated_database(postgres) as database:
        yield database


@pytest.fixture
async def owner(database):
    """Connect as the database's owner."""
    connection = await asyncpg.connect(database.owner)
    yield connection
    await connection.close()


@pytest.fixture
async def harness(database):
    """Open a store with the role of the services."""
    store = await PostgresEventStore.open(database.application, size=2)
    yield Harness(Subject(name="postgres", store=store), "epochs")
    await store.close()


async def test_restart_keeps_the_epoch_and_its_owners(harness, owner):
    """The same cluster on the same timeline has lost nothing."""
    execution = await harness.start_owned()

    await owner.execute(RESTARTED)

    await execution.append("STEP_COMPLETED")
    assert await owner.fetchval("SELECT event_store.epoch()") == 1


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("server", OTHER_SERVERS)
async def test_store_raises_the_epoch_above_every_token_on_another_server(harness, owner, server):
    """H23: promotions leave tokens of later epochs than the row has."""
    await owner.execute("UPDATE event_store.store SET epoch = 5")
    execution = await harness.start_owned()
    await owner.execute("UPDATE event_store.store SET epoch = 1")

    await owner.execute(OTHER_SERVERS[server])

    with pytest.raises(Stale):
        await execution.append("STEP_COMPLETED")
    assert (await execution.claim()).credential.token.display == "6.2"
    recorded = await owner.fetch("SELECT epoch, reason, actor FROM event_store.restores")
    assert [tuple(row) for row in recorded] == [(6, "the server has changed", "loom_app")]


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("call", ["epoch()", "start_v5('{}')", "append_v5('{}')", "park_v3('{}')", "renew_v2('{}')"])
async def test_functions_fail_as_on_a_standby_until_the_epoch_is_raised(owner, call):
    """Otherwise an owner from before the failover could still write."""
    await owner.execute(OTHER_SERVERS["another cluster"])

    with pytest.raises(asyncpg.ReadOnlySQLTransactionError):
        await owner.execute(f"SELECT event_store.{call}")


async def test_two_event_stores_raise_the_epoch_once(database, owner):
    """A second raise would make the grants invalid that the first one allowed."""
    await owner.execute(OTHER_SERVERS["another cluster"])
    rival = await asyncpg.connect(database.application)

    async with owner.transaction():
        assert await owner.fetchval("SELECT event_store.adopt_server()") == 2
        second = asyncio.create_task(rival.fetchval("SELECT event_store.adopt_server()"))
        while not second.done() and not await owner.fetchval(BLOCKED, rival.get_server_pid()):
            pass
    raised = await second
    await rival.close()

    assert raised is None
    assert await owner.fetchval("SELECT event_store.epoch()") == 2


async def test_migration_starts_from_the_epoch_of_the_tokens(harness, owner):
    """After `pg_upgrade`, a store of e5541ca has tokens of later epochs than its own."""
    await owner.execute("UPDATE event_store.store SET epoch = 3")
    execution = await harness.start_owned()
    await owner.execute(
        "UPDATE event_store.store SET epoch = 1; SET search_path = event_store;"
        " ALTER TABLE store DROP system_identifier, DROP timeline, DROP server_started_at"
    )

    await owner.execute(migrations.migrations_of(SCHEMA)[9].text)
    await owner.execute(RESTARTED)

    await execution.append("STEP_COMPLETED")
    assert await owner.fetchval("SELECT event_store.epoch()") == 3


@pytest.mark.exhaustive(every=2)
@pytest.mark.parametrize("function", ["pg_current_wal_lsn", "pg_control_system"])
async def test_server_that_refuses_a_function_is_fenced_at_each_start(postgres, function):
    """`loom migrate` reports the price, and the store works."""
    name = await postgres.create_database()
    await postgres.execute(f'CREATE ROLE "{name}" LOGIN CREATEROLE; ALTER DATABASE "{name}" OWNER TO "{name}"')
    await postgres.execute(f"REVOKE EXECUTE ON FUNCTION {function}() FROM PUBLIC", name)
    url, stderr = postgres.database_url(name, name), io.StringIO()

    code = await run(["migrate", "--database", url, "--application", name], connect, io.StringIO(), stderr)

    assert code == 0
    assert "treats each of its starts as a failover" in stderr.getvalue()
    store = await PostgresEventStore.open(url, size=2)
    try:
        execution = await Harness(Subject(name="postgres", store=store), "epochs").start_owned()
        await execution.append("STEP_COMPLETED")
        await postgres.execute(RESTARTED, name)
        with pytest.raises(Stale):
            await execution.append("STEP_COMPLETED")
    finally:
        await store.close()
        await postgres.drop_database(name)
        await postgres.execute(f'DROP ROLE "{name}"')
