"""The event store prepares its connections before it is ready, so that the first workflows aren't slower."""

import asyncio
import logging

import pytest

import loom
from loom_event_store.postgres.warm_up import CONNECTIONS, warm_up
from loom_event_store.settings import EventStoreSettings
from loom_event_store.store import open_store
from loom_servicekit.database.postgres import open_pool
from tests.fixtures.embedded import WORKFLOWS, query
from tests.fixtures.event_stores import migrated_database

PREPARED = "SELECT pg_backend_pid(), count(*) FROM pg_prepared_statements WHERE statement LIKE '%append_v%'"


@pytest.fixture
async def database(postgres):
    """Yield a migrated database."""
    async with migrated_database(postgres) as migrated:
        yield migrated


async def test_connections_are_prepared_when_the_service_is_ready(database, caplog):
    """Nothing is written for that."""
    caplog.set_level(logging.INFO, warm_up.__module__)
    async with open_store(EventStoreSettings(dev=True, db_url=database.application)) as (store, (service,)):
        (check,) = service.background
        await check.start()
        await check._loop.wait_for_rounds(1)
        await check.stop()

        reads = (store._database.run(lambda connection: connection.fetchrow(PREPARED)) for _ in range(CONNECTIONS))
        prepared = dict(map(tuple, await asyncio.gather(*reads)))

    assert check.why_unready() is None
    assert list(prepared.values()) == [2] * CONNECTIONS  # with the question itself
    assert "could not prepare" not in caplog.text
    assert await query(database.owner, "SELECT FROM event_store.heads UNION ALL SELECT FROM event_store.outbox") == []


async def test_a_refused_connection_only_costs_time(postgres, database, caplog):
    """A server that has few connections left still gets a service that works."""
    caplog.set_level(logging.INFO, warm_up.__module__)
    await postgres.execute(f'ALTER DATABASE "{database.name}" CONNECTION LIMIT 1', database.name)
    pool = await open_pool(database.application)

    await warm_up(pool)
    await pool.close()

    assert "could not prepare a connection" in caplog.text


@pytest.mark.exhaustive
async def test_an_embedded_process_prepares_its_connections_if_it_has_workflows(database, monkeypatch):
    """A command that makes one call would wait for that in vain."""
    warmed = []

    async def note(pool, connections):
        warmed.append(pool)

    monkeypatch.setattr("loom_embedded.shared_cluster.warm_up", note)

    async with loom.embedded(database.owner):
        assert not warmed
    async with loom.embedded(database.owner, WORKFLOWS):
        assert warmed
