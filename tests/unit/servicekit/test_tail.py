"""A subscriber that has no consumer group. aiokafka's consumer is a double."""

from __future__ import annotations

import asyncio
from types import SimpleNamespace
from typing import Any

import pytest

from loom.ids import Instant
from loom.kernel.model.hints import Envelope, ExecutionParked, Hint
from loom_servicekit.bus.kafka import tail as tails
from loom_servicekit.bus.kafka.records import record_of
from loom_servicekit.bus.kafka.tail import Tail
from loom_servicekit.bus.port import Handler
from loom_servicekit.bus.settings import KafkaSettings
from tests.fixtures.bus.ground import make_hint


class SlowConsumer:
    """A consumer that gets no records. Its start and stop take `start_s` and `stop_s`."""

    def __init__(self, *, start_s: float = 0, stop_s: float = 0) -> None:
        self._start_s, self._stop_s = start_s, stop_s
        self.polled = asyncio.Event()
        self.stopped = False
        self.records: list[Any] = []
        self._client = SimpleNamespace(_sync_task=None)

    def subscribe(self, *, topics: list[str]) -> None:
        return

    async def start(self) -> None:
        await asyncio.sleep(self._start_s)

    async def seek_to_end(self) -> None:
        return

    async def getmany(self, *, timeout_ms: int) -> dict[Any, Any]:
        self.polled.set()
        if self.records:
            return {"partition": [self.records.pop(0)]}
        await asyncio.sleep(timeout_ms / 1000)
        return {}

    async def stop(self) -> None:
        await asyncio.sleep(self._stop_s)
        self.stopped = True


async def ignore(hint: Hint) -> None:
    """Do nothing: no hint arrives here."""


def make_tail(consumer: SlowConsumer, monkeypatch: pytest.MonkeyPatch, handler: Handler = ignore) -> Tail:
    """Return a tail with this consumer."""
    monkeypatch.setattr(tails, "consumer_of", lambda *_: consumer)
    topic = ExecutionParked.TOPIC
    check: Any = SimpleNamespace(find_topics=lambda: asyncio.sleep(0, frozenset({topic})))
    return Tail(KafkaSettings(), "s", topics=[topic], handler=handler, on_gap=lambda: None, check=check)


def make_record(hint: Hint, offset: int) -> Any:
    """Return the hint as the brokers return it."""
    record = record_of(Envelope(hint=hint, created_at=Instant(0)), cluster="c")
    return SimpleNamespace(value=record.value, headers=record.headers, timestamp=0, offset=offset)


async def test_hints_of_this_process_are_handled_once_and_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """A poll that waits for work must not wait for the brokers, nor ask the store a second time for nothing."""
    handled: asyncio.Queue[Hint] = asyncio.Queue()
    consumer = SlowConsumer()
    tail = make_tail(consumer, monkeypatch, handled.put)
    own, other = make_hint("own"), make_hint("other")
    await consumer.polled.wait()

    await tail.hear(own)

    assert handled.get_nowait() == own
    consumer.records += [make_record(own, 0), make_record(other, 1), make_record(own, 2)]
    assert [await handled.get(), await handled.get()] == [other, own]
    await tail.stop()


async def test_tail_pauses_only_while_no_other_process_publishes(monkeypatch: pytest.MonkeyPatch) -> None:
    """Its own hints are in no hurry to come back. Once there are others, none of them waits."""
    happened: asyncio.Queue[object] = asyncio.Queue()
    monkeypatch.setattr(tails, "wait_for_event", lambda *_: happened.put("pause"))
    consumer = SlowConsumer()
    tail = make_tail(consumer, monkeypatch, happened.put)
    own, other, later = map(make_hint, ("own", "other", "later"))
    await consumer.polled.wait()
    await tail.hear(own)
    await tail.hear(later)

    consumer.records += [make_record(hint, offset) for offset, hint in enumerate((own, other, later, other))]

    assert [await happened.get() for _ in range(5)] == [own, later, "pause", other, other]
    await tail.stop()


async def test_a_consumer_that_closes_slowly_is_closed_completely(monkeypatch: pytest.MonkeyPatch) -> None:
    """Kafka rule 10: half closed, it would request metadata as long as the process lives."""
    consumer = SlowConsumer(stop_s=1)
    tail = make_tail(consumer, monkeypatch)
    await consumer.polled.wait()

    await tail.stop()

    assert consumer.stopped


async def test_stopping_does_not_wait_for_a_consumer_that_hangs_at_start(monkeypatch: pytest.MonkeyPatch) -> None:
    """The start is cancelled and the consumer closed."""
    consumer = SlowConsumer(start_s=3_600)
    tail = make_tail(consumer, monkeypatch)
    await asyncio.sleep(0)

    async with asyncio.timeout(5):
        await tail.stop()

    assert consumer.stopped


async def test_creating_a_consumer_is_retried(monkeypatch: pytest.MonkeyPatch) -> None:
    """The file of a certificate may be missing for a moment while it is renewed."""
    consumer, made = SlowConsumer(), iter([FileNotFoundError("ca.pem")])
    tail = make_tail(consumer, monkeypatch)

    def make(*given: object) -> SlowConsumer:
        for error in made:
            raise error
        return consumer

    monkeypatch.setattr(tails, "consumer_of", make)
    async with asyncio.timeout(10):
        await consumer.polled.wait()
    await tail.stop()

    assert consumer.stopped
