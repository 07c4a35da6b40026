"""Topics that are missing or misconfigured, and brokers that are down."""

from __future__ import annotations

import asyncio
from functools import partial

import pytest
from aiokafka.admin import NewTopic

from loom.kernel.model.hints import ChildDone, ExecutionParked, Hint
from loom_servicekit.bus.kafka import consumer, member
from loom_servicekit.bus.kafka.admin import admin_of
from loom_servicekit.bus.kafka.producer import Producer, producer_of
from loom_servicekit.bus.kafka.records import record_of
from loom_servicekit.bus.kafka.topics import TopicsCheck, check_topics, create_topics
from loom_servicekit.bus.opening import open_bus
from loom_servicekit.bus.port import PublishResult
from loom_servicekit.bus.topics import TOPICS
from tests.fixtures.bus.ground import PARKED, envelopes, open_topics, read_all, running_bus, settings_of
from tests.fixtures.bus.live_members import watch_members
from tests.fixtures.kafka import Kafka, fresh_prefix
from tests.fixtures.ports import keepable_ports
from tests.fixtures.waiting import until

AT_ONCE_S = 10.0
"""Limit for quick failures. Without its topic a consumer's `start()` blocks for 40 s, a producer's send for 60 s."""


async def test_a_service_without_its_topics_stays_ready_and_recovers(kafka: Kafka) -> None:
    """Kafka rule 8: nothing blocks and nothing is sent. Withheld hints are published once the topics exist."""
    prefix, received = fresh_prefix(), []

    async def handle(hint: Hint) -> None:
        received.append(hint)

    settings = settings_of(kafka, prefix)
    async with open_bus(settings, service="event-store") as (bus, (check,)):
        (watch,) = check.background
        await watch.start()
        subscription = bus.subscribe((ExecutionParked,), handle, group="early")
        try:
            faults = await until(lambda: asyncio.sleep(0, watch.faults), within_s=AT_ONCE_S)
            assert f"the topic {prefix}{PARKED} is missing" in [fault.found for fault in faults]
            assert watch.why_unready() is None
            assert await bus.publish(envelopes(["one"]), within_s=AT_ONCE_S) == (PublishResult.WITHHELD,)
            await until(lambda: asyncio.sleep(0, subscription.why_unready() is None), within_s=AT_ONCE_S / 2)

            assert sorted(await create_topics(settings, replication=1)) == sorted(topic.name for topic in TOPICS)

            await until(lambda: asyncio.sleep(0, not watch.faults))
            assert await bus.publish(envelopes(["one"]), within_s=30) == (PublishResult.ACKNOWLEDGED,)
            await until(lambda: asyncio.sleep(0, received))
            assert subscription.why_unready() is None
        finally:
            await subscription.stop()
            await watch.stop()
            await kafka.delete_topics(prefix)


async def test_looking_for_topics_does_not_create_them(kafka: Kafka) -> None:
    """Kafka rule 11: by default a broker creates each topic that a client asks about, with one partition."""
    settings = settings_of(kafka, fresh_prefix())
    producer = Producer(partial(producer_of, settings, "event-store"))
    record = record_of(envelopes(["one"])[0], cluster="c", prefix=settings.topic_prefix)

    assert len(await check_topics(settings)) == len(TOPICS)
    assert await producer.send([record], within_s=1) == [PublishResult.UNKNOWN]
    await producer.close()

    assert await create_topics(settings, replication=1) == [topic.name for topic in TOPICS]
    assert await check_topics(settings) == []
    await kafka.delete_topics(settings.topic_prefix)


async def test_a_consumer_without_brokers_becomes_ready(monkeypatch: pytest.MonkeyPatch) -> None:
    """Timers and the supervisor have routes, too, and their sweeps find all work."""
    monkeypatch.setattr(consumer, "FIRST_JOIN_S", 0.2)
    (port,) = keepable_ports(1)

    async with running_bus(settings_of(Kafka(f"127.0.0.1:{port}"), ""), "timers") as bus:
        subscription = bus.subscribe((ExecutionParked,), asyncio.Queue().put, group="alone")
        assert "not in its group yet" in subscription.why_unready()
        await until(lambda: asyncio.sleep(0, subscription.why_unready() is None), within_s=AT_ONCE_S)
        await subscription.stop()


async def test_creating_existing_topics_changes_nothing(kafka: Kafka, caplog: pytest.LogCaptureFixture) -> None:
    """Topics with other partition counts are logged once and left alone. The service stays ready."""
    async with open_topics(kafka, partitions=2) as settings:
        assert await create_topics(settings, replication=1) == []

        async with open_bus(settings, service="event-store") as (_, (check,)):
            (watch,) = check.background
            assert isinstance(watch, TopicsCheck)
            await watch.step()
            await watch.step()
            assert caplog.text.count(f"{PARKED} has 2 partitions, not 24") == 1
            assert watch.why_unready() is None


async def test_without_a_broker_the_bus_opens_and_closes_quickly() -> None:
    """An event store has to work, and to stop, without Kafka."""
    (port,) = keepable_ports(1)
    settings = settings_of(Kafka(f"127.0.0.1:{port}"), "")
    clock = asyncio.get_running_loop()

    began_at = clock.time()
    async with open_bus(settings, service="event-store") as (bus, (check,)):
        (watch,) = check.background
        await watch.start()
        assert watch.why_unready() is None
        assert await bus.publish(envelopes(["one"]), within_s=1) == (PublishResult.UNKNOWN,)
        await watch.stop()

    assert clock.time() - began_at < AT_ONCE_S


async def test_topic_prefixes_separate_installations(kafka: Kafka) -> None:
    """Installations that share brokers share neither topics nor groups."""
    async with open_topics(kafka) as mine, open_topics(kafka) as others:
        async with open_bus(mine, service="event-store") as (bus, (check,)):
            await check.background[0].start()
            await bus.publish(envelopes(["one"]), within_s=30)
            await check.background[0].stop()

        assert len(await read_all(mine, PARKED)) == 1
        assert await read_all(others, PARKED) == []


async def test_a_recreated_topic_is_consumed_again(kafka: Kafka, monkeypatch: pytest.MonkeyPatch) -> None:
    """Also beside a topic that always existed. Otherwise the member would look ready but get no hints."""
    monkeypatch.setattr(member, "METADATA_MS", 1_000)
    members = watch_members(monkeypatch)
    received: list[Hint] = []

    async def handle(hint: Hint) -> None:
        received.append(hint)

    async with open_topics(kafka, partitions=1) as settings, running_bus(settings) as bus:
        subscription = bus.subscribe((ExecutionParked, ChildDone), handle, group="back")
        topic = NewTopic(settings.topic_prefix + PARKED, 1, 1)

        async def is_assigned() -> bool:
            found = members.get(subscription)
            return found is not None and any(one.topic == topic.name for one in found._assigned)

        async def is_not_assigned() -> bool:
            return not await is_assigned()

        async def is_published() -> bool:
            return await bus.publish(envelopes(["after"]), within_s=30) == (PublishResult.ACKNOWLEDGED,)

        try:
            await until(is_assigned)
            async with admin_of(settings, "test") as admin:
                await admin.delete_topics([topic.name])
                await until(is_not_assigned)
                await admin.create_topics([topic])
            await until(is_assigned)
            await until(is_published)
            await until(lambda: asyncio.sleep(0, received))
        finally:
            await subscription.stop()
