"""The event store while its broker hangs, is down, or delivers nothing. The API responds, and work is found."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import Any

import httpx
import pytest

from loom.client.event_store import HttpEventStore
from loom.errors import StoreUnavailable
from loom.ids import ExecutionId, GrantSecret, Namespace
from loom.kernel import calls as c
from loom.kernel.model.hints import NotifyResume
from loom.stores.event_store import EventStore
from loom.stores.memory import MemoryEventStore
from loom_event_store.app import build_service
from loom_event_store.polls.long_polls import LongPolls
from loom_event_store.polls.relay import Relay
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.bus.port import MessageBus
from loom_servicekit.process.app import create_app
from tests.fixtures.bus.ground import open_topics, read_all, running_bus, settings_of
from tests.fixtures.doubles.over_httpx import OverHttpx
from tests.fixtures.kafka import Kafka
from tests.fixtures.ports import keepable_ports
from tests.fixtures.waiting import until

NAMESPACE = Namespace("shop")
PUBLISH_S = 4.0
HELD_MS = 40_000


def start_call(id: str) -> c.Start:
    """Return a call that starts an execution on the queue."""
    return c.Start(namespace=NAMESPACE, execution_id=ExecutionId(id), batch_id="start", workflow="w", queue="q")


def claim_call(grant_secret: str, wait_ms: int) -> c.ClaimRunnable:
    """Return a poll for one execution."""
    return c.ClaimRunnable(
        namespace=NAMESPACE,
        queue="q",
        workflows=("w@0",),
        max=1,
        grant_secret=GrantSecret(grant_secret * 32),
        owner="worker",
        ttl_ms=60_000,
        wait_ms=wait_ms,
    )


@asynccontextmanager
async def run_service(store: MemoryEventStore, bus: MessageBus) -> AsyncIterator[EventStore]:
    """Run the service over that store and bus with its long-polls, but without a relay; yield an HTTP client."""
    service = build_service(EventStoreSettings(dev=True), store=store, bus=bus)
    polls = tuple(background for background in service.background if isinstance(background, LongPolls))
    app = create_app([replace(service, background=polls)])
    async with app.router.lifespan_context(app):
        client = HttpEventStore("http://event-store", transport=OverHttpx(httpx.ASGITransport(app)), attempts=1)
        yield client
        await client.close()


async def test_while_the_broker_hangs_the_api_responds_and_the_relay_resigns(own_kafka: Kafka) -> None:
    """Another replica may still reach the broker. After the outage all hints are published."""
    await own_kafka.create_topics("", partitions=2)
    settings, body = settings_of(own_kafka, ""), MemoryEventStore()
    async with running_bus(settings) as bus, run_service(body, InProcessBus()) as api:
        relay = Relay(body, body, bus, "one", publish_s=PUBLISH_S)
        await body.ask(start_call("before"))
        await relay.step()
        assert (await body.ask(c.ReadLeaderLease(name="relay"))).owner == "one"

        own_kafka.node.freeze()
        await api.ask(start_call("during"))
        held = asyncio.create_task(relay.step())
        for number in range(20):
            await api.ask(start_call(f"during-{number}"))
        assert not held.done(), "the API calls had to wait for the relay"
        with pytest.raises(StoreUnavailable):
            await held
        assert (await body.ask(c.ReadLeaderLease(name="relay"))).owner is None

        own_kafka.node.thaw()
        await asyncio.to_thread(own_kafka.node.await_ready)
        other = Relay(body, body, bus, "two", publish_s=30)
        await until(lambda: has_drained(other, body))
        keys = {record.key for record in await read_all(settings, NotifyResume.TOPIC)}
    assert keys == {f"shop/{id}".encode() for id in ["before", "during", *(f"during-{n}" for n in range(20))]}


async def has_drained(relay: Relay, store: MemoryEventStore) -> bool:
    """Run one step of the relay. Is the outbox empty now?"""
    await relay.step()
    return await store.read_outbox(0, 1) == ()


async def test_without_a_broker_waiting_polls_find_work_by_themselves() -> None:
    """`notify-resume` only saves time: waiting polls query again at an interval."""
    (port,) = keepable_ports(1)
    body = MemoryEventStore()
    async with (
        running_bus(settings_of(Kafka(f"127.0.0.1:{port}"), "")) as bus,
        run_service(body, bus) as api,
    ):
        looks = count_claims(body)
        polling = asyncio.create_task(api.ask(claim_call("n", wait_ms=HELD_MS)))
        await until(lambda: asyncio.sleep(0, looks() >= 1))

        await body.ask(start_call("e"))  # directly in the store, as another replica would

        async with asyncio.timeout(HELD_MS / 2000):
            found = await polling
        assert [claim.credential.execution_id for claim in found.items] == ["e"]
        assert len(await body.read_outbox(0, 10)) == 1


async def test_a_start_on_one_replica_wakes_a_poll_on_another(kafka: Kafka, monkeypatch: pytest.MonkeyPatch) -> None:
    """Every replica reads `notify-resume`, without a group. In this test no poll queries again by itself."""
    monkeypatch.setattr(LongPolls.__init__, "__kwdefaults__", {"look_again_s": 2 * HELD_MS / 1000})
    body = MemoryEventStore()
    async with (
        open_topics(kafka) as settings,
        running_bus(settings) as one,
        running_bus(settings) as two,
        run_service(body, one) as api,
        run_service(body, two) as other,
    ):
        looks = count_claims(body)
        polling = asyncio.create_task(api.ask(claim_call("n", wait_ms=HELD_MS)))
        await until(lambda: asyncio.sleep(0, looks() >= 1))

        await other.ask(start_call("e"))
        relay = Relay(body, body, two, "two")
        await relay.step()

        async with asyncio.timeout(HELD_MS / 2000):
            found = await polling
        assert [claim.credential.execution_id for claim in found.items] == ["e"]


def count_claims(body: MemoryEventStore) -> Callable[[], int]:
    """Return a function that returns how often somebody tried to claim."""
    act, looks = body.ask, []

    async def count_claim(call: Any) -> Any:
        if isinstance(call, c.ClaimRunnable):
            looks.append(call)
        return await act(call)

    body.ask = count_claim
    return lambda: len(looks)
