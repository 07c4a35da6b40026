"""Records that no handler can process become dead letters once, and their partition continues."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from aiokafka import AIOKafkaProducer
from aiokafka.structs import ConsumerRecord

from loom.kernel.model.hints import Envelope, ExecutionParked, Hint
from loom_servicekit.bus.kafka.records import record_of
from loom_servicekit.bus.port import MessageBus, PublishResult
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.bus.topics import DEAD_LETTERS
from tests.fixtures.bus.ground import (
    CREATED_AT,
    PARKED,
    envelopes,
    make_hint,
    open_topics,
    read_all,
    read_committed,
    running_bus,
)
from tests.fixtures.kafka import Kafka
from tests.fixtures.waiting import until

GROUP = "poisoned"
KEY = b"shop/poison"
GOOD = record_of(Envelope(hint=make_hint("poison"), created_at=CREATED_AT), cluster="loom")
RECORD_MAX = 1_000_000


def headers(**changed: bytes) -> list[tuple[str, bytes]]:
    """Return the headers of a valid record, with some of them changed."""
    return [(name, changed.get(name, value)) for name, value in GOOD.headers]


NOT_JSON = (b"{ no json", headers())
UNKNOWN_MAJOR = (GOOD.value, headers(ce_type=b"dev.loom.execution-parked.v2"))
NO_EVENT: tuple[bytes, list[tuple[str, bytes]]] = (b"hello", [])
EMPTY = (None, headers())
FORGED = (b'{"namespace": "shop"}', headers())
HUGE = (b'"' + b"x" * RECORD_MAX + b'"', headers())
POISON = {
    "not json": NOT_JSON,
    "unknown major": UNKNOWN_MAJOR,
    "no event": NO_EVENT,
    "empty": EMPTY,
    "fields missing": FORGED,
    "1,000,000 bytes": HUGE,
}


async def put(settings: KafkaSettings, value: bytes | None, headers: list[tuple[str, bytes]]) -> None:
    """Write a record directly to the topic."""
    producer = AIOKafkaProducer(bootstrap_servers=list(settings.bootstrap), max_request_size=2 << 20)
    await producer.start()
    await producer.send_and_wait(settings.topic_prefix + PARKED, value, key=KEY, headers=headers, partition=0)
    await producer.stop()


@asynccontextmanager
async def run_consumer(settings: KafkaSettings, handled: list[str]) -> AsyncIterator[MessageBus]:
    """Run a consumer that lists the hints it handled and raises for the one called `bug`."""

    async def handle(hint: Hint) -> None:
        assert isinstance(hint, ExecutionParked)
        handled.append(hint.execution)
        if hint.execution == "bug":
            raise KeyError("a bug of ours")

    async with running_bus(settings) as bus:
        subscription = bus.subscribe((ExecutionParked,), handle, group=GROUP)
        try:
            yield bus
        finally:
            await subscription.stop()


async def read_dead_letters(settings: KafkaSettings) -> list[ConsumerRecord]:
    """Return the dead letters."""
    return await read_all(settings, DEAD_LETTERS.name)


async def has_committed(settings: KafkaSettings, count: int) -> bool:
    """Has the group committed this many records?"""
    return await read_committed(settings, GROUP, PARKED) == count


async def test_invalid_records_become_dead_letters_once(kafka: Kafka) -> None:
    """I44: at once and unchanged, with their origin and the reason. No handler sees them, and the
    partition continues.
    """
    handled: list[str] = []
    async with open_topics(kafka, partitions=1) as settings, run_consumer(settings, handled) as bus:
        for value, given in POISON.values():
            await put(settings, value, given)
        await bus.publish(envelopes(["after"]), within_s=30)

        await until(lambda: has_committed(settings, len(POISON) + 1))
        buried = await read_dead_letters(settings)

    assert handled == ["after"]
    assert sorted((record.value or b"")[:100] for record in buried) == sorted(
        (value or b"")[:100] for value, _ in POISON.values()
    )
    for record in buried:
        marks = {name: value.decode() for name, value in record.headers if name.startswith("x-")}
        assert record.key == KEY
        assert marks["x-original-topic"] == settings.topic_prefix + PARKED
        assert marks["x-original-partition"] == "0"
        assert marks["x-error-class"] == "ContractViolation"
        assert marks["x-attempts"] == "0"
    assert sorted(int(dict(record.headers)["x-original-offset"]) for record in buried) == list(range(len(POISON)))


async def test_a_hint_becomes_a_dead_letter_after_five_failures(kafka: Kafka) -> None:
    """I44: a bug must not block its lane forever, unlike contention or an outage."""
    handled: list[str] = []
    async with open_topics(kafka, partitions=1) as settings, run_consumer(settings, handled) as bus:
        await bus.publish(envelopes(["bug", "after"]), within_s=30)

        await until(lambda: has_committed(settings, 2))
        (record,) = await read_dead_letters(settings)

    assert handled.count("bug") == 5
    assert handled.count("after") == 1
    assert dict(record.headers)["x-error-class"] == b"KeyError"
    assert dict(record.headers)["x-attempts"] == b"5"


async def test_only_the_hint_that_is_too_large_is_refused(
    kafka: Kafka,
) -> None:
    """The client refuses it before it reaches the broker, and the producer can still be used."""
    async with open_topics(kafka) as settings, running_bus(settings) as bus:
        big = Envelope(hint=make_hint("x" * 2 * RECORD_MAX), created_at=CREATED_AT)

        outcomes = await bus.publish([*envelopes(["one"]), big, *envelopes(["two"])], within_s=30)

        assert outcomes == (PublishResult.ACKNOWLEDGED, PublishResult.REFUSED, PublishResult.ACKNOWLEDGED)
        assert await bus.publish(envelopes(["three"]), within_s=30) == (PublishResult.ACKNOWLEDGED,)
        assert len(await read_all(settings, PARKED)) == 3
