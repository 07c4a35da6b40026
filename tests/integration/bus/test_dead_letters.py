"""Dead letters over a real broker: listing and replaying them."""

from __future__ import annotations

from typing import Any

import pytest
from aiokafka.structs import ConsumerRecord

from loom_servicekit.bus.kafka.admin import admin_of
from loom_servicekit.bus.kafka.dead_letters import DeadLetterQueue
from loom_servicekit.bus.kafka.groups import count_free
from loom_servicekit.bus.kafka.member import close_consumer, consumer_of
from loom_servicekit.bus.kafka.topics import create_topics
from loom_servicekit.bus.settings import KafkaSettings
from tests.fixtures.bus.dead_letters import TOPIC, publish, read, write_dead_letters
from tests.fixtures.kafka import Kafka, fresh_prefix


@pytest.fixture
async def settings(kafka: Kafka) -> KafkaSettings:
    """Create topics of the test's own."""
    settings = KafkaSettings(bootstrap=tuple(kafka.bootstrap.split(",")), topic_prefix=fresh_prefix(), linger_ms=0)
    await create_topics(settings, replication=1)
    return settings


async def test_a_duplicate_dead_letter_is_listed_and_replayed_once(settings: KafkaSettings) -> None:
    """A consumer may write a dead letter twice. Topic, partition and offset identify the record."""
    await publish(settings, "a", "b")
    records = await read(settings)
    await write_dead_letters(settings, [*records, *records], ZeroDivisionError("a fault"))

    async with DeadLetterQueue.open(settings) as box:
        shown = await box.read(replayed=False)
        replayed = await box.replay()

    assert sorted(letter.key for letter in shown) == ["shop/a", "shop/b"]
    assert {(letter.error, letter.detail, letter.attempts) for letter in shown} == {("ZeroDivisionError", "a fault", 5)}
    assert {letter.origin for letter in replayed} == {(one.topic, one.partition, one.offset) for one in records}
    assert sorted(_as_sent(one) for one in await read(settings)) == sorted(_as_sent(one) for one in records * 2)


async def test_replayed_dead_letters_are_not_replayed_again(settings: KafkaSettings) -> None:
    """They can still be listed."""
    await publish(settings, "a")
    await write_dead_letters(settings, await read(settings), ValueError())
    async with DeadLetterQueue.open(settings) as box:
        assert len(await box.replay()) == 1
    await write_dead_letters(settings, (await read(settings))[1:], ValueError())

    async with DeadLetterQueue.open(settings) as box:
        assert len(await box.read(replayed=True)) == 2
        assert len(await box.replay()) == 1
        assert await box.replay() == []


async def test_free_partitions_are_counted_by_asking_the_coordinator(settings: KafkaSettings) -> None:
    """A member without partitions is healthy while others own all of them."""
    group, topics = f"{settings.topic_prefix}g", [settings.topic_prefix + TOPIC]

    async def free(group: str) -> int:
        async with admin_of(settings, "test") as admin:
            return await count_free(admin, group, topics)

    consumer = consumer_of(settings, "test", group)
    consumer.subscribe(topics=topics)
    await consumer.start()  # first, because a new broker has no coordinator yet
    assert await free(f"{group}-unknown") == 24
    assert await free(group) == 0
    await close_consumer(consumer)
    assert await free(group) == 24


def _as_sent(record: ConsumerRecord) -> tuple[Any, ...]:
    return record.key, record.value, record.headers
