"""A sender of records, which closes its producer by force after a failure and makes another for the next send."""

from __future__ import annotations

import asyncio
import logging
from asyncio import Future
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any

from aiokafka import AIOKafkaProducer
from aiokafka.errors import KafkaError, MessageSizeTooLargeError, ProducerClosed

from loom import metrics
from loom_servicekit.bus.kafka.faults import DENIED, GRANT
from loom_servicekit.bus.kafka.leftovers import cancel_and_wait, metadata_task_of
from loom_servicekit.bus.kafka.records import Record
from loom_servicekit.bus.kafka.security import connection_of
from loom_servicekit.bus.port import PublishResult
from loom_servicekit.bus.settings import KafkaSettings

log = logging.getLogger(__name__)

BATCH_BYTES = 1 << 16
REQUEST_BYTES = 1 << 20
GRACEFUL_S = 2.0

Build = Callable[[], AIOKafkaProducer]


def producer_of(settings: KafkaSettings, service: str, *, request_bytes: int = REQUEST_BYTES) -> AIOKafkaProducer:
    """Return a producer to start. It is used until one of its sends fails."""
    return AIOKafkaProducer(
        **connection_of(settings, service),
        acks="all",
        enable_idempotence=settings.idempotent,
        linger_ms=settings.linger_ms,
        max_batch_size=BATCH_BYTES,
        max_request_size=request_bytes,
        request_timeout_ms=settings.request_ms,
    )


class Producer:
    """A sender of records that delivers each at least once.

    While a leader is away, the sends of an idempotent producer never fail (kafka rule 1), so there is a deadline for
    them here. And a batch that failed leaves a gap in the producer's sequence numbers, after which the partition takes
    nothing from it (kafka rule 2). So a producer is replaced once it has missed the deadline, and after every failure
    but MessageSizeTooLargeError.
    """

    def __init__(self, build: Build) -> None:
        self._build = build
        self._starting = asyncio.Lock()
        self._producer: AIOKafkaProducer | None = None
        self._closing: set[asyncio.Task[None]] = set()
        self._closed = False

    async def send(self, records: Sequence[Record], *, within_s: float) -> list[PublishResult]:
        """Send the records and return a result for each within `within_s`. A failed producer is closed afterwards."""
        sent: list[Future[Any] | PublishResult] = []
        producer: AIOKafkaProducer | None = None
        try:
            async with asyncio.timeout(within_s):
                producer = await self._get_producer()
                for record in records:
                    sent.append(await self._hand_over(producer, record))
                await _wait_for_all(sent)
        except TimeoutError:
            log.warning("%d records were not acknowledged within %g s", _count_unacknowledged(sent, records), within_s)
        except (KafkaError, OSError) as error:
            log.warning("records could not be sent: %r", error)
        finally:
            outcomes = [_result_of(one) for one in sent] + [PublishResult.UNKNOWN] * (len(records) - len(sent))
            if PublishResult.UNKNOWN in outcomes and producer is not None:
                self._replace(producer, sent)
        return outcomes

    async def close(self) -> None:
        """Close the producer. Records that are still being sent have GRACEFUL_S to arrive."""
        self._closed = True
        if self._producer is not None:
            self._replace(self._producer, ())
        await asyncio.gather(*self._closing)

    async def _get_producer(self) -> AIOKafkaProducer:
        async with self._starting:
            if self._closed:
                raise ProducerClosed
            if self._producer is None:
                producer = self._build()
                try:
                    await producer.start()
                except BaseException:
                    self._close_later(producer)  # after a failed start it can't be used any more
                    raise
                self._producer = producer
            return self._producer

    async def _hand_over(self, producer: AIOKafkaProducer, record: Record) -> Future[Any] | PublishResult:
        try:
            future: Future[Any] = await producer.send(
                record.topic, key=record.key, value=record.value, headers=record.headers
            )
            return future
        except MessageSizeTooLargeError:
            return PublishResult.REFUSED

    def _replace(self, producer: AIOKafkaProducer, sent: Sequence[Future[Any] | PublishResult]) -> None:
        for one in sent:
            if isinstance(one, Future):
                one.add_done_callback(_retrieve)
        if producer is self._producer:
            self._producer = None
            if not self._closed:
                metrics.PRODUCER_REPLACED.add()
            self._close_later(producer)

    def _close_later(self, producer: AIOKafkaProducer) -> None:
        task = asyncio.create_task(close_by_force(producer), name="closing a producer")
        self._closing.add(task)
        task.add_done_callback(self._closing.discard)


async def close_by_force(producer: AIOKafkaProducer) -> None:
    """Stop the producer. After GRACEFUL_S cancel its sender, fail the records it has, and close its client.

    `stop()` alone would wait for as long as a leader is away (kafka rule 1). This uses private attributes of aiokafka:
    check them with every new version.
    """
    metadata = metadata_task_of(producer.client)
    stopping = asyncio.create_task(producer.stop())
    await asyncio.wait({stopping}, timeout=GRACEFUL_S)
    if not stopping.done():
        sender = producer._sender._sender_task
        if sender is not None:
            sender.cancel()
        _fail_all(producer._message_accumulator)
        with suppress(Exception):
            await asyncio.wait_for(producer.client.close(), GRACEFUL_S)
        await asyncio.wait({stopping}, timeout=GRACEFUL_S)
        stopping.cancel()
    await asyncio.gather(stopping, return_exceptions=True)
    await cancel_and_wait(metadata)


def _fail_all(accumulator: Any) -> None:
    """Fail all batches, those that wait for a retry included.

    The callback of a batch removes it from `_pending_batches` and would raise KeyError for one that waits for a retry,
    because aiokafka took it out before. So these are put back first.
    """
    waiting = [batch for batches in accumulator._batches.values() for batch in batches]
    accumulator._pending_batches.update(waiting)
    pending = list(accumulator._pending_batches)
    accumulator.fail_all(ProducerClosed())
    for batch in pending:
        _retrieve(batch._drain_waiter)


async def _wait_for_all(sent: Sequence[Future[Any] | PublishResult]) -> None:
    waiting = [one for one in sent if isinstance(one, Future)]
    if waiting:
        await asyncio.wait(waiting)


def _count_unacknowledged(sent: Sequence[Future[Any] | PublishResult], records: Sequence[Record]) -> int:
    return len(records) - sum(not isinstance(one, Future) or one.done() for one in sent)


def _result_of(one: Future[Any] | PublishResult) -> PublishResult:
    if isinstance(one, PublishResult):
        return one
    if not one.done() or one.cancelled():
        return PublishResult.UNKNOWN
    error = one.exception()
    if error is None:
        return PublishResult.ACKNOWLEDGED
    log.warning("a record could not be sent: %r%s", error, f": {GRANT}" if isinstance(error, DENIED) else "")
    return PublishResult.REFUSED if isinstance(error, MessageSizeTooLargeError) else PublishResult.UNKNOWN


def _retrieve(future: Future[Any]) -> None:
    if future.done() and not future.cancelled():
        future.exception()
