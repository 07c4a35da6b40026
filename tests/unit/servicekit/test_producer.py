"""Replacing a Kafka producer after a failure. aiokafka's producer is a double."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from types import SimpleNamespace
from typing import Any

import pytest
from aiokafka.errors import (
    KafkaConnectionError,
    LeaderNotAvailableError,
    MessageSizeTooLargeError,
    OutOfOrderSequenceNumber,
    ProducerClosed,
)

from loom_servicekit.bus.kafka.leftovers import cancel_and_wait
from loom_servicekit.bus.kafka.producer import Producer
from loom_servicekit.bus.kafka.records import Record
from loom_servicekit.bus.port import PublishResult

TAKEN, REFUSED, UNKNOWN = PublishResult.ACKNOWLEDGED, PublishResult.REFUSED, PublishResult.UNKNOWN


class FakeProducer:
    """A producer of aiokafka. `ends` sets the result of each record by its value; others stay pending."""

    def __init__(self, **ends: Exception | None) -> None:
        self.ends = ends
        self.start_error: Exception | None = None
        self.stopped = False
        self.futures: list[asyncio.Future[Any]] = []
        self.client = SimpleNamespace(_sync_task=None)

    async def start(self) -> None:
        if self.start_error is not None:
            raise self.start_error

    async def send(self, topic: str, *, key: Any, value: bytes, headers: Any) -> asyncio.Future[Any]:
        end = self.ends.get(value.decode(), ...)
        if isinstance(end, MessageSizeTooLargeError) and end.args == ("at once",):
            raise end
        future: asyncio.Future[Any] = asyncio.get_running_loop().create_future()
        self.futures.append(future)
        if isinstance(end, Exception):
            future.set_exception(end)
        elif end is None:
            future.set_result(object())
        return future

    async def stop(self) -> None:
        self.stopped = True
        for future in self.futures:
            if not future.done():
                future.set_exception(ProducerClosed())


class ProducerHarness:
    """A producer that uses these doubles in turn."""

    def __init__(self, *made: FakeProducer) -> None:
        self.made = list(made)
        self.built: list[FakeProducer] = []
        self.producer = Producer(self._next_producer)

    def _next_producer(self) -> FakeProducer:
        self.built.append(self.made[len(self.built)])
        return self.built[-1]

    async def send(self, *values: str, within_s: float = 5) -> list[PublishResult]:
        records = [Record(topic="t", key=b"k", value=value.encode(), headers=[]) for value in values]
        return await self.producer.send(records, within_s=within_s)


@pytest.fixture
async def harnesses() -> AsyncIterator[list[ProducerHarness]]:
    """Collect harnesses and close their producers at the end."""
    opened: list[ProducerHarness] = []
    yield opened
    for one in opened:
        await one.producer.close()


async def open_producer(harnesses: list[ProducerHarness], *made: FakeProducer) -> ProducerHarness:
    """Create a producer over these doubles."""
    harnesses.append(ProducerHarness(*made))
    return harnesses[-1]


async def finish_background_tasks() -> None:
    """Let background tasks finish."""
    for _ in range(20):
        await asyncio.sleep(0)


async def test_a_producer_is_kept_after_acknowledged_records(harnesses: list[ProducerHarness]) -> None:
    """Negative control for the replacement of producers."""
    at = await open_producer(harnesses, FakeProducer(a=None, b=None))

    assert await at.send("a", "b") == [TAKEN, TAKEN]
    assert await at.send("a") == [TAKEN]
    assert len(at.built) == 1


@pytest.mark.parametrize("error", [OutOfOrderSequenceNumber(), LeaderNotAvailableError()])
async def test_a_failed_record_replaces_the_producer(harnesses: list[ProducerHarness], error: Exception) -> None:
    """Kafka rule 2: after a gap in the sequence the old producer can never write to that partition again."""
    at = await open_producer(harnesses, FakeProducer(a=None, b=error), FakeProducer(a=None, b=None))

    assert await at.send("a", "b") == [TAKEN, UNKNOWN]
    await finish_background_tasks()
    assert at.built[0].stopped
    assert await at.send("b") == [TAKEN]


@pytest.mark.parametrize("words", [("at once",), ("by the broker",)])
async def test_a_too_large_record_is_refused_and_keeps_the_producer(
    harnesses: list[ProducerHarness], words: tuple[str]
) -> None:
    """This is the only failure after which the producer can still be used."""
    at = await open_producer(harnesses, FakeProducer(a=None, b=MessageSizeTooLargeError(*words)))

    assert await at.send("b", "a") == [REFUSED, TAKEN]
    assert await at.send("a") == [TAKEN]


async def test_a_publish_timeout_replaces_the_producer(harnesses: list[ProducerHarness]) -> None:
    """Kafka rule 1: without a leader no record fails. Pending futures must not fail later without being awaited."""
    at = await open_producer(harnesses, FakeProducer(a=None), FakeProducer(a=None, b=None))

    assert await at.send("a", "b", within_s=0.01) == [TAKEN, UNKNOWN]
    await finish_background_tasks()
    assert at.built[0].stopped
    assert await at.send("b") == [TAKEN]


async def test_a_producer_that_fails_to_start_is_replaced(harnesses: list[ProducerHarness]) -> None:
    """It can't be used after a failed start, so it is stopped."""
    first = FakeProducer(a=None)
    first.start_error = KafkaConnectionError("no broker")
    at = await open_producer(harnesses, first, FakeProducer(a=None))

    assert await at.send("a") == [UNKNOWN]
    await finish_background_tasks()
    assert first.stopped
    assert await at.send("a") == [TAKEN]


async def test_concurrent_failures_replace_the_producer_once(harnesses: list[ProducerHarness]) -> None:
    """The lanes of a consumer write their dead letters at the same time."""
    at = await open_producer(harnesses, FakeProducer(a=OutOfOrderSequenceNumber()), FakeProducer(a=None))

    assert list(await asyncio.gather(at.send("a"), at.send("a"))) == [[UNKNOWN], [UNKNOWN]]
    assert list(await asyncio.gather(at.send("a"), at.send("a"))) == [[TAKEN], [TAKEN]]
    assert len(at.built) == 2


async def test_a_cancelled_send_replaces_the_producer(harnesses: list[ProducerHarness]) -> None:
    """A relay that stops during a batch does not know which of its records were written."""
    at = await open_producer(harnesses, FakeProducer(), FakeProducer(a=None))
    sending = asyncio.create_task(at.send("a"))
    await finish_background_tasks()
    sending.cancel()
    await asyncio.gather(sending, return_exceptions=True)

    assert await at.send("a") == [TAKEN]
    assert len(at.built) == 2


async def test_a_closed_producer_sends_nothing(harnesses: list[ProducerHarness]) -> None:
    """No other producer is created."""
    at = await open_producer(harnesses, FakeProducer(a=None))
    await at.producer.close()

    assert await at.send("a") == [UNKNOWN]
    assert at.built == []


async def test_a_task_that_ignores_its_cancellation_is_cancelled_again() -> None:
    """Kafka rule 10: the client's task would look for a missing leader as long as the process lives."""
    swallowed = 0

    async def stubborn() -> None:
        nonlocal swallowed
        while True:
            try:
                await asyncio.sleep(3600)
            except asyncio.CancelledError:
                swallowed += 1
                if swallowed == 3:
                    raise

    task = asyncio.create_task(stubborn())
    await finish_background_tasks()

    await cancel_and_wait(task)

    assert (task.cancelled(), swallowed) == (True, 3)
