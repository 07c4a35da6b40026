"""`make drill NAME=brokers`: tests that need three brokers.

The leader dies, a partition has no leader, too few replicas are in sync. They are not part of `make test`, since three
brokers take 600 MB and a minute on a small machine.
"""

from __future__ import annotations

import asyncio
import signal
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

import pytest

from loom import metrics
from loom.errors import StoreUnavailable
from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from loom.kernel.model.hints import NotifyResume
from loom.stores.memory import MemoryEventStore
from loom_event_store.polls.relay import Relay
from loom_servicekit.bus.port import MessageBus, PublishResult
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.bus.topics import TOPICS
from tests.fixtures.bus.ground import PARKED, envelopes, read_all, running_bus, settings_of
from tests.fixtures.kafka import Kafka, Node, fresh_prefix, open_admin, started_kafka
from tests.fixtures.waiting import until

REQUEST_MS = 4_000


@pytest.fixture(scope="module")
def brokers() -> Iterator[Kafka]:
    """Start three brokers that are also controllers: two of them are a quorum."""
    with started_kafka(nodes=3) as server:
        yield server


@pytest.fixture(autouse=True)
def restart_brokers(brokers: Kafka) -> Iterator[None]:
    """Start every broker again that a test has stopped."""
    yield
    brokers.start()


async def leader_of(settings: KafkaSettings, brokers: Kafka, topic: str) -> Node | None:
    """Return the leader of the topic's partition 0, or None if it has none."""
    async with open_admin(brokers.bootstrap) as admin:
        (found,) = await admin.describe_topics([settings.topic_prefix + topic])
    numbers = [partition["leader"] for partition in found["partitions"] if partition["partition"] == 0]
    return next((node for node in brokers.nodes if node.number == numbers[0]), None)


async def create_topics(brokers: Kafka, prefix: str, **config: str) -> KafkaSettings:
    """Create all topics with one partition each and the given configuration."""
    replicas = int(config.pop("replicas", "3"))
    for topic in TOPICS:
        await brokers.create(prefix + topic.name, 1, replicas, **config)
    return settings_of(brokers, prefix, request_ms=REQUEST_MS)


async def keep_publishing(bus: MessageBus, names: list[str], within_s: float) -> None:
    """Publish each hint until it is acknowledged, as the relay does."""
    for name in names:
        while await bus.publish(envelopes([name]), within_s=within_s) != (PublishResult.ACKNOWLEDGED,):
            pass


@pytest.mark.parametrize("how", [signal.SIGKILL, signal.SIGTERM])
async def test_death_of_the_leader_loses_no_hint(brokers: Kafka, how: signal.Signals) -> None:
    """With three replicas and two in sync, every acknowledged record is on another broker."""
    settings = await create_topics(brokers, fresh_prefix(), min_insync_replicas="2")
    names = [f"e-{number}" for number in range(200)]
    async with running_bus(settings) as bus:
        await keep_publishing(bus, names[:50], 10)
        leader = await leader_of(settings, brokers, PARKED)
        assert leader is not None

        publishing = asyncio.create_task(keep_publishing(bus, names[50:], 30))
        await asyncio.to_thread(leader.stop, how)
        async with asyncio.timeout(30):
            await publishing

        keys = {record.key for record in await read_all(settings, PARKED)}
    assert keys == {f"shop/{name}".encode() for name in names}


async def test_a_partition_without_a_leader_loses_no_outbox_row(
    brokers: Kafka,
) -> None:
    """Kafka rule 2: the batch expires after it got its sequence number. The error replaces the producer, and every row
    arrives.
    """
    settings = await create_topics(brokers, fresh_prefix(), replicas="1", min_insync_replicas="1")
    store = MemoryEventStore()
    replaced = metrics.PRODUCER_REPLACED.total
    async with running_bus(settings) as bus:
        relay = Relay(store, store, bus, "one", publish_s=30)
        await start(store, "before")
        await relay.step()
        leader = await leader_of(settings, brokers, NotifyResume.TOPIC)
        assert leader is not None

        await asyncio.to_thread(leader.stop)
        await until(lambda: has_no_leader(settings, brokers))
        await start(store, "during")
        with pytest.raises(StoreUnavailable, match="did not acknowledge"):
            await relay.step()
        assert len(await store.read_outbox(0, 10)) == 1
        await asyncio.to_thread(brokers.start)

        await until(lambda: has_drained(relay, store))
        keys = {record.key for record in await read_all(settings, NotifyResume.TOPIC)}
    assert keys == {b"shop/before", b"shop/during"}
    assert metrics.PRODUCER_REPLACED.total > replaced


async def has_no_leader(settings: KafkaSettings, brokers: Kafka) -> bool:
    """Has the only replica of the topic stopped?"""
    return await leader_of(settings, brokers, NotifyResume.TOPIC) is None


async def start(store: MemoryEventStore, id: str) -> None:
    """Start an execution, which leaves one row in the outbox."""
    call = c.Start(namespace=Namespace("shop"), execution_id=ExecutionId(id), batch_id="s", workflow="w", queue="q")
    await store.ask(call)


async def has_drained(relay: Relay, store: MemoryEventStore) -> bool:
    """Run one step of the relay, which may fail. Is the outbox empty now?"""
    with suppress(StoreUnavailable):
        await relay.step()
    return await store.read_outbox(0, 1) == ()


@pytest.mark.parametrize("idempotent", [True, False])
async def test_outbox_rows_stay_while_too_few_replicas_are_in_sync(brokers: Kafka, idempotent: bool) -> None:
    """Nothing is acknowledged, so nothing is deleted. Once the third replica is back, everything is published."""
    settings = await create_topics(brokers, fresh_prefix(), min_insync_replicas="3")
    store = MemoryEventStore()
    async with running_bus(replace(settings, idempotent=idempotent)) as bus:
        relay = Relay(store, store, bus, "one", publish_s=REQUEST_MS / 2000)
        await start(store, "before")
        await relay.step()
        leader = await leader_of(settings, brokers, NotifyResume.TOPIC)
        follower = next(node for node in brokers.nodes if node is not leader)

        await asyncio.to_thread(follower.stop)
        await start(store, "during")
        with pytest.raises(StoreUnavailable, match="did not acknowledge"):
            await relay.step()
        assert len(await store.read_outbox(0, 10)) == 1
        await asyncio.to_thread(brokers.start)

        relay = Relay(store, store, bus, "one", publish_s=30)
        await until(lambda: has_drained(relay, store))
        keys = {record.key for record in await read_all(settings, NotifyResume.TOPIC)}
    assert keys == {b"shop/before", b"shop/during"}
