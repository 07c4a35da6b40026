"""Shutdown of the services while something they depend on hangs."""

from __future__ import annotations

import asyncio
import socket
import time
from collections.abc import AsyncIterator, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import asyncpg
import pytest

from loom.client.event_store import HttpEventStore
from loom.errors import Contended
from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from tests.fixtures.replicas import Replica
from tests.fixtures.stack import Stack, running_stack

SICK_S = 30.0
NAMESPACE = Namespace("stack")


@contextmanager
def run_silent_server() -> Iterator[int]:
    """Listen on a port that accepts connections and never responds."""
    with socket.socket() as listening:
        listening.bind(("127.0.0.1", 0))
        listening.listen(256)
        yield int(listening.getsockname()[1])


@pytest.fixture(scope="module")
def stack() -> Iterator[Stack]:
    """Run one replica of each service, which export traces to a collector that never responds."""
    with run_silent_server() as port:
        environ = {"OTEL_EXPORTER_OTLP_ENDPOINT": f"http://127.0.0.1:{port}", "LOOM_TRACING_RATIO": "1"}
        with running_stack(environ=environ) as running:
            yield running


@pytest.fixture
async def store(stack: Stack) -> AsyncIterator[HttpEventStore]:
    """Open a client for the event stores behind their common address."""
    async with HttpEventStore(stack.url) as client:
        yield client


def stop_services(stack: Stack, *roles: str) -> dict[str, tuple[int, float]]:
    """Stop all services at once, or those of some roles. Return exit code and duration for each."""

    def stop(replica: Replica) -> tuple[str, tuple[int, float]]:
        began = time.monotonic()
        status = replica.stop(2 * SICK_S)
        return replica.name, (status, time.monotonic() - began)

    with ThreadPoolExecutor(len(stack.replicas)) as pool:
        leaving = [replica for replica in stack.replicas.values() if not roles or replica.role in roles]
        return dict(pool.map(stop, leaving))


def restart_services(stack: Stack) -> None:
    """Start all stopped services again."""
    for replica in stack.replicas.values():
        if not replica.runs:
            replica.start()
    stack.await_ready()


def start(name: str) -> c.Start:
    """Return a call that starts an execution, which puts a hint into the outbox."""
    return c.Start(namespace=NAMESPACE, execution_id=ExecutionId(name), batch_id=name, workflow="w", queue="q")


async def count_outbox_rows(stack: Stack) -> int:
    """Return the number of outbox rows."""
    connection = await asyncpg.connect(stack.owner_url)
    try:
        return int(await connection.fetchval("SELECT count(*) FROM event_store.outbox"))
    finally:
        await connection.close()


@pytest.mark.exhaustive
async def test_services_exit_within_thirty_seconds_with_a_dead_collector(stack: Stack) -> None:
    """The exporter delays the exit by at most 3 s."""
    left = await asyncio.to_thread(stop_services, stack)
    await asyncio.to_thread(restart_services, stack)

    assert {name: status for name, (status, _) in left.items()} == dict.fromkeys(stack.replicas, 0)
    assert max(took_s for _, took_s in left.values()) < SICK_S


async def test_services_exit_with_a_suspended_broker_and_lose_no_hint(stack: Stack, store: HttpEventStore) -> None:
    """The API works without broker and collector. Unpublished hints are still in the outbox afterwards."""
    assert stack.kafka is not None
    stack.kafka.node.freeze()
    try:
        for number in range(20):
            await store.ask(start(f"frozen-{number}"))
        ready = stack["event-store-1"].is_ready()
        left = await asyncio.to_thread(stop_services, stack)
        kept = await count_outbox_rows(stack)
    finally:
        stack.kafka.node.thaw()
    await asyncio.to_thread(restart_services, stack)
    async with asyncio.timeout(60):
        while await count_outbox_rows(stack):  # noqa: ASYNC110 - other processes can set no event
            await asyncio.sleep(0.1)

    assert ready
    assert {name: status for name, (status, _) in left.items()} == dict.fromkeys(stack.replicas, 0)
    assert max(took_s for _, took_s in left.values()) < SICK_S
    assert kept == 20


async def test_services_exit_while_the_event_store_is_suspended(stack: Stack) -> None:
    """Leader leases that can't be given up expire by themselves, and the grace period is kept."""
    stack["event-store-1"].freeze()
    try:
        left = await asyncio.to_thread(stop_services, stack, "supervisor", "timers", "retention")
    finally:
        stack["event-store-1"].thaw()
    await asyncio.to_thread(restart_services, stack)

    assert [status for status, _ in left.values()] == [0, 0, 0]
    assert max(took_s for _, took_s in left.values()) < SICK_S


async def test_sigterm_under_load_keeps_acknowledged_starts_exactly_once(stack: Stack, store: HttpEventStore) -> None:
    """Retries get the original response."""
    acknowledged: dict[str, c.Started] = {}
    begun = asyncio.Event()

    async def keep_starting(client: int) -> None:
        for number in range(10_000):
            name = f"load-{client}-{number}"
            try:
                acknowledged[name] = await store.ask(start(name))
            except Contended:
                return
            if len(acknowledged) == 20:
                begun.set()

    clients = [asyncio.create_task(keep_starting(client)) for client in range(8)]
    await begun.wait()
    status = await asyncio.to_thread(stack["event-store-1"].stop)
    await asyncio.gather(*clients)
    stack["event-store-1"].start()
    await asyncio.to_thread(stack["event-store-1"].await_ready)
    again = {name: await store.ask(start(name)) for name in acknowledged}

    assert status == 0
    assert again == acknowledged
