"""Readiness of real processes: which outages make a service unready, and which don't."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from loom.client.event_store import HttpEventStore
from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from loom_embedded.schemas import SCHEMAS
from loom_servicekit.database.migrations import APPLICATION, migrate
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.ports import keepable_ports
from tests.fixtures.postgres import Postgres
from tests.fixtures.replicas import Replica

(NOBODY,) = keepable_ports(1)
PATIENCE_S = 60


@contextmanager
def run_service(role: str, folder: Path, **settings: str) -> Iterator[Replica]:
    """Run one service with these settings and kill it at the end."""
    (port,) = keepable_ports(1)
    environ = {"LOOM_DEV": "1", "LOOM_PORT": str(port), "LOOM_DATA": str(folder), **settings}
    replica = Replica(name=f"{role}-1", log=folder / f"{role}.log", role=role, port=port, environ=environ)
    replica.start()
    try:
        yield replica
    finally:
        replica.kill()


async def wait_for_response(replica: Replica, path: str, status: int, words: str = "") -> str:
    """Wait for a response with this status that contains `words`, and return its body."""
    async with asyncio.timeout(PATIENCE_S):
        while True:
            found, body = await asyncio.to_thread(replica.ask, path)
            if found == status and words in body:
                return body
            assert replica.runs, replica.read_log()
            await asyncio.sleep(0.05)


async def test_event_store_is_ready_without_a_broker(postgres: Postgres, tmp_path: Path) -> None:
    """Hints wait in the outbox, so the API works without Kafka."""
    async with migrated_database(postgres) as database:
        kafka = {"LOOM_KAFKA_BOOTSTRAP": f"127.0.0.1:{NOBODY}"}
        with run_service("event-store", tmp_path, LOOM_DB_URL=database.application, **kafka) as replica:
            await wait_for_response(replica, "/healthz/ready", 200)
            async with HttpEventStore(replica.url) as store:
                call = c.Start(
                    namespace=Namespace("n"), execution_id=ExecutionId("e"), batch_id="s", workflow="w", queue="q"
                )
                assert (await store.ask(call)).created


async def test_event_store_is_unready_until_its_schema_is_migrated(postgres: Postgres, tmp_path: Path) -> None:
    """A newer version neither crashes nor needs a restart."""
    name = await postgres.create_database()
    await migrate(postgres.database_url(name), SCHEMAS[1:])  # the role exists, but not the event store's schema
    try:
        with run_service("event-store", tmp_path, LOOM_DB_URL=postgres.database_url(name, APPLICATION)) as replica:
            reason = await wait_for_response(replica, "/healthz/ready", 503, "loom migrate")
            alive, _ = await asyncio.to_thread(replica.ask, "/healthz/live")
            await migrate(postgres.database_url(name), SCHEMAS)
            await wait_for_response(replica, "/healthz/ready", 200)
    finally:
        await postgres.drop_database(name)

    assert "event_store is at 0 of" in reason
    assert alive == 200


async def test_a_refusal_of_the_database_is_in_readiness_calls_and_log(postgres, tmp_path):
    """Calls fail with 503, not 500. Nothing shows a part of the URL."""
    with run_service("event-store", tmp_path, LOOM_DB_URL=postgres.database_url("mistyped")) as replica:
        reason = await wait_for_response(replica, "/healthz/ready", 503, "no database of this name")
        problem = await wait_for_response(replica, "/v1/features", 503, "no database of this name")
        log = replica.read_log()

    assert "no database of this name" in log
    assert "Traceback" not in log
    assert "mistyped" not in reason + problem + log


@pytest.mark.parametrize("role", ["supervisor", "timers", "retention"])
async def test_services_are_unready_while_the_event_store_is_unreachable(role: str, tmp_path: Path) -> None:
    """They become ready again by themselves."""
    (port,) = keepable_ports(1)
    leans_on = {"LOOM_EVENT_STORE_URL": f"http://127.0.0.1:{port}"}
    with run_service(role, tmp_path, **leans_on) as replica:
        await wait_for_response(replica, "/healthz/ready", 503, "heartbeat to the event store failed")
        assert (await asyncio.to_thread(replica.ask, "/healthz/live"))[0] == 200

        with run_service("event-store", tmp_path, LOOM_PORT=str(port)):
            await wait_for_response(replica, "/healthz/ready", 200)
        await wait_for_response(replica, "/healthz/ready", 503, "heartbeat to the event store failed")


async def test_consumers_are_unready_without_a_broker(tmp_path: Path) -> None:
    """They are alive, and their sweeps continue."""
    with run_service("event-store", tmp_path) as event_store:
        await wait_for_response(event_store, "/healthz/ready", 200)
        settings = {"LOOM_EVENT_STORE_URL": event_store.url, "LOOM_KAFKA_BOOTSTRAP": f"127.0.0.1:{NOBODY}"}
        with run_service("supervisor", tmp_path, **settings) as replica:
            await wait_for_response(replica, "/healthz/ready", 503, "loom-supervisor")
            assert (await asyncio.to_thread(replica.ask, "/healthz/live"))[0] == 200
