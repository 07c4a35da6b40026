"""Kafka producers that can't recover are replaced, and no unacknowledged hint is lost."""

from __future__ import annotations

import asyncio
import logging
import signal
from collections.abc import AsyncIterator
from contextlib import ExitStack, asynccontextmanager

import pytest
from aiokafka import TopicPartition

from loom import metrics
from loom_servicekit.bus.kafka.bus import KafkaBus
from loom_servicekit.bus.kafka.producer import Producer
from loom_servicekit.bus.port import MessageBus, PublishResult
from tests.fixtures.bus.ground import PARKED, envelopes, open_topics, read_all, running_bus, settings_of
from tests.fixtures.kafka import Kafka, started_kafka
from tests.fixtures.proxy import Proxy, running_proxy
from tests.fixtures.waiting import until

CLOSED_S = 10.0


async def publish_after_sequence_gap(kafka: Kafka) -> list[PublishResult]:
    """Publish three hints after some sequence numbers were skipped, and return the results."""
    async with open_topics(kafka, partitions=1) as settings, running_bus(settings) as bus:
        assert isinstance(bus, KafkaBus)
        await bus.publish(envelopes(["one"]), within_s=30)
        producer = bus._producer._producer
        assert producer is not None
        producer._txn_manager.increment_sequence_number(TopicPartition(settings.topic_prefix + PARKED, 0), 3)

        return [(await bus.publish(envelopes(["two"]), within_s=30))[0] for _ in range(3)]


async def test_a_sequence_gap_replaces_the_producer_and_loses_no_hint(kafka: Kafka) -> None:
    """Kafka rule 2: every later send to that partition would fail, so the first error replaces the producer."""
    replaced = metrics.PRODUCER_REPLACED.total

    outcomes = await publish_after_sequence_gap(kafka)

    assert outcomes == [PublishResult.UNKNOWN, PublishResult.ACKNOWLEDGED, PublishResult.ACKNOWLEDGED]
    assert metrics.PRODUCER_REPLACED.total == replaced + 1


async def test_a_producer_kept_after_a_sequence_gap_fails_forever(
    kafka: Kafka, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Negative control for the replacement after a sequence gap."""
    replace = Producer._replace
    monkeypatch.setattr(Producer, "_replace", lambda self, *args: replace(self, *args) if self._closed else None)

    assert await publish_after_sequence_gap(kafka) == [PublishResult.UNKNOWN] * 3


async def test_closing_a_producer_does_not_wait_for_a_dead_broker(
    own_kafka: Kafka, caplog: pytest.LogCaptureFixture
) -> None:
    """Kafka rule 1: its `stop()` would wait until the broker is back. No task is left behind."""
    caplog.set_level(logging.CRITICAL, "aiokafka")
    clock = asyncio.get_running_loop()
    await own_kafka.create_topics("", partitions=1)
    before = asyncio.all_tasks()
    async with running_bus(settings_of(own_kafka, "")) as bus:
        await bus.publish(envelopes(["one"]), within_s=30)
        await asyncio.to_thread(own_kafka.stop, signal.SIGKILL)

        assert await bus.publish(envelopes(["two"]), within_s=1) == (PublishResult.UNKNOWN,)
        closing_at = clock.time()

    assert clock.time() - closing_at < CLOSED_S
    assert asyncio.all_tasks() == before


async def test_network_failures_lose_no_hint() -> None:
    """The connection is refused once and stalled once. Unacknowledged records are published again and may be
    duplicated.
    """
    async with proxied_kafka() as (proxy, server):
        await server.create_topics("", partitions=1)
        settings = settings_of(server, "")
        async with running_bus(settings) as bus:
            await bus.publish(envelopes(["one"]), within_s=30)

            await proxy.cut()
            assert await bus.publish(envelopes(["two"]), within_s=1) == (PublishResult.UNKNOWN,)
            await proxy.open()
            await until(lambda: is_acknowledged(bus, "two"))

            proxy.stall()
            assert await bus.publish(envelopes(["three"]), within_s=1) == (PublishResult.UNKNOWN,)
            proxy.flow()
            await until(lambda: is_acknowledged(bus, "three"))

            records = await read_all(settings, PARKED)
    assert {record.key for record in records} == {b"shop/one", b"shop/two", b"shop/three"}


async def is_acknowledged(bus: MessageBus, name: str) -> bool:
    """Publish the hint again, as the relay does. Was it acknowledged?"""
    return await bus.publish(envelopes([name]), within_s=2) == (PublishResult.ACKNOWLEDGED,)


@asynccontextmanager
async def proxied_kafka() -> AsyncIterator[tuple[Proxy, Kafka]]:
    """Start a broker whose clients connect through a proxy."""
    async with running_proxy() as proxy:
        with ExitStack() as stack:
            starting = started_kafka(advertised={1: proxy.port})
            server = await asyncio.to_thread(stack.enter_context, starting)
            proxy.target_port = server.node.port
            yield proxy, server
