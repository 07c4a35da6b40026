"""Topics that are missing or misconfigured, and brokers that are down."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest
from aiokafka.admin import NewTopic

from loom.kernel.hints import ChildDone, ExecutionParked, Hint
from loom_servicekit.bus.kafka import member
from loom_servicekit.bus.kafka.topics import TopicsCheck, admin_of, create_topics
from loom_servicekit.bus.opening import open_bus
from loom_servicekit.bus.port import PublishResult
from loom_servicekit.bus.topics import TOPICS
from tests.fixtures.bus.ground import PARKED, envelopes, open_topics, read_all, running_bus, settings_of
from tests.fixtures.bus.waiting import until
from tests.fixtures.kafka import Kafka, fresh_prefix
from tests.fixtures.ports import keepable_ports

AT_ONCE_S = 10.0
"""Limit for quick failures. Without its topic a consumer's `start()` blocks for 40 s, a producer's send for 60 s."""


async def test_a_service_without_its_topics_is_unready_and_recovers(kafka: Kafka) -> None:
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
            why = await until(lambda: asyncio.sleep(0, watch.why_unready()), within_s=AT_ONCE_S)
            assert f"{PARKED} is missing" in why
            assert await bus.publish(envelopes(["one"]), within_s=AT_ONCE_S) == (PublishResult.WITHHELD,)
            assert "missing" in await until(lambda: asyncio.sleep(0, subscription.why_unready()), within_s=AT_ONCE_S)

            assert sorted(await create_topics(settings, replication=1)) == sorted(topic.name for topic in TOPICS)

            await until(lambda: asyncio.sleep(0, watch.why_unready() is None))
            assert await bus.publish(envelopes(["one"]), within_s=30) == (PublishResult.ACKNOWLEDGED,)
            await until(lambda: asyncio.sleep(0, received))
            assert subscription.why_unready() is None
        finally:
            await subscription.stop()
            await watch.stop()
            await kafka.delete_topics(prefix)


async def test_creating_existing_topics_changes_nothing(kafka: Kafka) -> None:
    """Topics with other partition counts are reported and left alone."""
    async with open_topics(kafka, partitions=2) as settings:
        assert await create_topics(settings, replication=1) == []

        async with open_bus(settings, service="event-store") as (_, (check,)):
            (watch,) = check.background
            assert isinstance(watch, TopicsCheck)
            await watch.step()
            assert f"{PARKED} has 2 partitions, not 24" in (watch.why_unready() or "")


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
    received: list[Hint] = []

    async def handle(hint: Hint) -> None:
        received.append(hint)

    async with open_topics(kafka, partitions=1) as settings, running_bus(settings) as bus:
        subscription: Any = bus.subscribe((ExecutionParked, ChildDone), handle, group="back")
        topic = NewTopic(settings.topic_prefix + PARKED, 1, 1)

        async def is_assigned() -> bool:
            found = subscription._member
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
