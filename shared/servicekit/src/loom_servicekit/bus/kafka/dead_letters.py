"""Dead letters: records that a consumer gave up on, with headers that say where they were and why they are here."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass
from functools import partial
from typing import Any

from aiokafka import AIOKafkaConsumer
from aiokafka.errors import KafkaError
from aiokafka.structs import ConsumerRecord, TopicPartition

from loom import metrics
from loom.errors import StoreUnavailable
from loom_servicekit.bus.kafka.admin import admin_of, diagnose
from loom_servicekit.bus.kafka.differences import Absent, compare
from loom_servicekit.bus.kafka.faults import KafkaUnusable
from loom_servicekit.bus.kafka.producer import Producer, producer_of
from loom_servicekit.bus.kafka.records import Record
from loom_servicekit.bus.kafka.security import connection_of
from loom_servicekit.bus.kafka.topics import describe_topics
from loom_servicekit.bus.key_queues import ContractViolation
from loom_servicekit.bus.port import PublishResult
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.bus.topics import DEAD_LETTERS, TOPICS

KEEP_S = 10.0
REPLAY_S = 30.0
SILENT_S = 30.0
REPLAYER = "loom-dead-letters"

_MARK = "x-"


class DeadLetters:
    """The dead letters' topic, as the consumers of a process write to it. It may get a record twice."""

    def __init__(self, settings: KafkaSettings, service: str) -> None:
        build = partial(producer_of, settings, service, request_bytes=DEAD_LETTERS.bytes_max)
        self._producer = Producer(build)
        self._prefix = settings.topic_prefix
        self._topic = settings.topic_prefix + DEAD_LETTERS.name

    async def keep(self, record: ConsumerRecord, *, group: str, error: Exception, attempts: int) -> None:
        """Write the record to the topic. Raises StoreUnavailable if the brokers don't acknowledge it within KEEP_S."""
        letter = encode_dead_letter(record, topic=self._topic, group=group, error=error, attempts=attempts)
        (outcome,) = await self._producer.send([letter], within_s=KEEP_S)
        if outcome is not PublishResult.ACKNOWLEDGED:
            raise StoreUnavailable(f"{self._topic} did not acknowledge a dead letter within {KEEP_S:g} s: {outcome}")
        kind = "malformed" if isinstance(error, ContractViolation) else "failed"
        metrics.DEAD_LETTERS.add(topic=record.topic.removeprefix(self._prefix), **{"class": kind})

    async def close(self) -> None:
        await self._producer.close()


def encode_dead_letter(record: ConsumerRecord, *, topic: str, group: str, error: Exception, attempts: int) -> Record:
    """Return the record with further headers.

    If it has neither key nor value, its value becomes empty. The client can't send a record without both, and a dead
    letter that can't be written would block its partition for ever.
    """
    marks = {
        "x-original-topic": record.topic,
        "x-original-partition": str(record.partition),
        "x-original-offset": str(record.offset),
        "x-group": group,
        "x-error-class": type(error).__name__,
        "x-error": str(error)[:1000],
        "x-attempts": str(attempts),
    }
    headers = [*record.headers, *((name, text.encode("utf-8", "replace")) for name, text in marks.items())]
    value = b"" if record.key is None and record.value is None else record.value
    return Record(topic=topic, key=record.key, value=value, headers=headers)


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredDeadLetter:
    """A dead letter as it was read from its topic. `origin` identifies it, because the topic may have it twice."""

    partition: int
    offset: int
    topic: str
    original_partition: int
    original_offset: int
    group: str
    error: str
    detail: str
    attempts: int
    key: str
    is_replayable: bool
    record: Record

    @property
    def origin(self) -> tuple[str, int, int]:
        return self.topic, self.original_partition, self.original_offset


def decode_dead_letter(record: ConsumerRecord) -> StoredDeadLetter:
    """Read a record of the dead letters' topic. If its headers name no origin, its own position counts as the origin.

    A record is only replayable if it came from one of Loom's topics. Otherwise anybody who may write dead letters could
    have records written to any topic.
    """
    marks = {name: value.decode("utf-8", "replace") for name, value in record.headers if name.startswith(_MARK)}
    try:
        topic = marks["x-original-topic"]
        partition, offset = int(marks["x-original-partition"]), int(marks["x-original-offset"])
        attempts = int(marks["x-attempts"])
    except (KeyError, ValueError):
        topic, partition, offset, attempts = record.topic, record.partition, record.offset, 0
    headers = [(name, value) for name, value in record.headers if not name.startswith(_MARK)]
    prefix = record.topic.removesuffix(DEAD_LETTERS.name)
    return StoredDeadLetter(
        partition=record.partition,
        offset=record.offset,
        topic=topic,
        original_partition=partition,
        original_offset=offset,
        is_replayable=topic in {prefix + ours.name for ours in TOPICS if ours is not DEAD_LETTERS},
        group=marks.get("x-group", ""),
        error=marks.get("x-error-class", ""),
        detail=marks.get("x-error", ""),
        attempts=attempts,
        key=(record.key or b"").decode("utf-8", "replace"),
        record=Record(topic=topic, key=record.key, value=record.value, headers=headers),
    )


class DeadLetterQueue:
    """The dead letters' topic, for an operator who reads and replays it. Made by `open`."""

    def __init__(
        self, settings: KafkaSettings, consumer: AIOKafkaConsumer, partitions: Sequence[TopicPartition]
    ) -> None:
        self._settings = settings
        self._consumer = consumer
        self._partitions = partitions

    @classmethod
    @asynccontextmanager
    async def open(cls, settings: KafkaSettings) -> AsyncIterator[DeadLetterQueue]:
        """Yield the queue. Raises KafkaUnusable if the brokers can't be reached, or lack the topic."""
        partitions = await _list_partitions(settings)
        consumer = AIOKafkaConsumer(
            **connection_of(settings, REPLAYER),
            group_id=settings.topic_prefix + REPLAYER,
            enable_auto_commit=False,
            auto_offset_reset="earliest",
        )
        try:
            await consumer.start()
            consumer.assign(partitions)
            yield cls(settings, consumer, partitions)
        except (KafkaError, OSError) as error:
            raise KafkaUnusable(await diagnose(settings, error)) from error
        finally:
            await consumer.stop()

    async def read(self, *, replayed: bool) -> list[StoredDeadLetter]:
        """Return the dead letters by partition, each once. `replayed`: include those that were replayed before.

        Raises TimeoutError if the brokers send nothing for SILENT_S.
        """
        now = asyncio.get_running_loop().time
        letters: dict[tuple[str, int, int], StoredDeadLetter] = {}
        async with asyncio.timeout(SILENT_S) as silence:
            ends = await self._consumer.end_offsets(self._partitions)
            await self._rewind(to_the_beginning=replayed)
            for partition in self._partitions:
                while await self._consumer.position(partition) < ends[partition]:
                    batches = await self._consumer.getmany(partition, timeout_ms=1_000)
                    for record in batches.get(partition, ()):
                        letter = decode_dead_letter(record)
                        letters.setdefault(letter.origin, letter)
                        silence.reschedule(now() + SILENT_S)
        return list(letters.values())

    async def _rewind(self, *, to_the_beginning: bool) -> None:
        await self._consumer.seek_to_beginning(*self._partitions)
        for partition in () if to_the_beginning else self._partitions:
            replayed_to = await self._consumer.committed(partition)
            if replayed_to is not None:
                self._consumer.seek(partition, replayed_to)

    async def replay(self) -> list[StoredDeadLetter]:
        """Publish each dead letter that wasn't replayed yet to the topic it came from. Return them.

        Raises StoreUnavailable if some weren't acknowledged. The next replay repeats them all, which is harmless.
        """
        letters = [letter for letter in await self.read(replayed=False) if letter.is_replayable]
        producer = Producer(partial(producer_of, self._settings, REPLAYER))
        try:
            outcomes = await producer.send([letter.record for letter in letters], within_s=REPLAY_S)
        finally:
            await producer.close()
        missing = sum(outcome is not PublishResult.ACKNOWLEDGED for outcome in outcomes)
        if missing:
            raise StoreUnavailable(f"{missing} of {len(letters)} dead letters were not acknowledged; replay them again")
        await self._consumer.commit(
            {partition: await self._consumer.position(partition) for partition in self._partitions}
        )
        return letters


async def _list_partitions(settings: KafkaSettings) -> list[TopicPartition]:
    """Return the partitions that the topic has, which may be more or fewer than it should have."""
    async with admin_of(settings, REPLAYER) as admin:
        there = await describe_topics(admin, settings, [DEAD_LETTERS])
    found = there[DEAD_LETTERS]
    if isinstance(found, Absent):
        raise KafkaUnusable(*compare(there, settings.topic_prefix))
    return [TopicPartition(settings.topic_prefix + DEAD_LETTERS.name, number) for number in range(found.partitions)]


def format_dead_letter(letter: StoredDeadLetter) -> dict[str, Any]:
    """Return the fields that an operator sees."""
    return {
        "topic": letter.topic,
        "partition": letter.original_partition,
        "offset": letter.original_offset,
        "key": letter.key,
        "group": letter.group,
        "error": letter.error,
        "detail": letter.detail,
        "attempts": letter.attempts,
    }
