"""A reader without a group: it reads every partition from the end, commits nothing, and reports gaps."""

from __future__ import annotations

import asyncio
import logging
import math
import time
from collections.abc import AsyncIterator, Collection, Iterable
from contextlib import asynccontextmanager, suppress
from random import Random

from aiokafka import AIOKafkaConsumer
from aiokafka.structs import ConsumerRecord, TopicPartition
from tenacity import RetryCallState

from loom.errors import StoreUnavailable
from loom.kernel.model.hints import Hint
from loom_servicekit.background.retries import Stopped, back_off
from loom_servicekit.background.waiting import wait_for_event
from loom_servicekit.bus.kafka.member import POLL_MS, close_consumer, consumer_of
from loom_servicekit.bus.kafka.records import envelope_of
from loom_servicekit.bus.kafka.topics import TopicsCheck
from loom_servicekit.bus.key_queues import ContractViolation
from loom_servicekit.bus.port import Handler, OnGap
from loom_servicekit.bus.settings import KafkaSettings

log = logging.getLogger(__name__)

START_S = 30.0
RETRY_CAP_MS = 5_000
ALONE_S = 60.0
ECHOES_MS = 150
"""The interval between polls if no other process has published for ALONE_S. Reading its own hints back one by one would
cost a process more than publishing them. The first hint of another process may wait for two intervals."""
HEARD_MAX = 10_000  # if more of this process's hints are on their way, some are handled twice


class Tail:
    """A subscription to all hints from now on. It never makes a service unready, because nothing depends on it.

    Call `hear` with the hints that this process publishes. They are handled at once, not when the brokers return them.
    """

    def __init__(
        self,
        settings: KafkaSettings,
        service: str,
        *,
        topics: Collection[str],
        handler: Handler,
        on_gap: OnGap,
        check: TopicsCheck,
        rng: Random | None = None,
    ) -> None:
        self._settings = settings
        self._service = service
        self._names = frozenset(topics)
        self._handler = handler
        self._on_gap = on_gap
        self._check = check
        self._rng = rng or Random()
        self._next: dict[TopicPartition, int] = {}
        self._heard: dict[Hint, None] = {}  # handled, but not yet returned by the brokers; oldest first
        self._stopping = asyncio.Event()
        self._news_at = -math.inf  # when the last hint of another process came
        self._is_closing = False
        self._task = asyncio.create_task(self._run(), name="tail")

    async def stop(self) -> None:
        """Stop reading. This cancels a start that hangs, but waits for a consumer that is being closed."""
        self._stopping.set()
        await asyncio.wait({self._task}, timeout=2 * POLL_MS / 1000)
        if not self._is_closing:
            self._task.cancel()
        await asyncio.gather(self._task, return_exceptions=True)

    @property
    def stopped(self) -> bool:
        return self._stopping.is_set()

    def why_unready(self) -> str | None:
        return None

    async def hear(self, hint: Hint) -> None:
        """Handle a hint of this process. It is skipped when the brokers return it."""
        if hint.TOPIC in self._names and not self.stopped:
            self._heard[hint] = None
            if len(self._heard) > HEARD_MAX:
                del self._heard[next(iter(self._heard))]
            await self._handle(hint)

    async def _run(self) -> None:
        if self._stopping.is_set():
            return
        with suppress(Stopped):
            async for attempt in back_off(self._stopping, self._rng, cap_ms=RETRY_CAP_MS, after=self._report):
                with attempt:
                    async with self._open_consumer() as consumer:
                        attempt.retry_state.attempt_number = 1  # the next failure is the first of its outage
                        await self._poll(consumer)

    def _report(self, state: RetryCallState) -> None:
        if state.attempt_number == 1 and state.outcome is not None:
            log.warning("can't read %s, retrying: %r", ", ".join(sorted(self._names)), state.outcome.exception())

    @asynccontextmanager
    async def _open_consumer(self) -> AsyncIterator[AIOKafkaConsumer]:
        """Yield a consumer that has started. Closes it on exit, also after a failed start."""
        consumer = consumer_of(self._settings, self._service, None)
        try:
            async with asyncio.timeout(START_S):
                await self._start(consumer)
            yield consumer
        finally:
            self._is_closing = True
            await close_consumer(consumer)
            self._is_closing = False

    async def _start(self, consumer: AIOKafkaConsumer) -> None:
        """Start at the end of every partition. Earlier hints may have been missed, so this reports a gap."""
        missing = self._names - await self._check.find_topics()
        if missing:
            raise StoreUnavailable(f"missing topics: {', '.join(sorted(missing))}")
        consumer.subscribe(topics=[self._settings.topic_prefix + name for name in self._names])
        await consumer.start()
        await consumer.seek_to_end()
        self._next.clear()
        self._heard.clear()  # the brokers won't return them
        self._on_gap()

    async def _poll(self, consumer: AIOKafkaConsumer) -> None:
        while not self._stopping.is_set():
            batches = await consumer.getmany(timeout_ms=POLL_MS)
            for partition, records in batches.items():
                await self._handle_all(partition, records)
            if batches and time.monotonic() - self._news_at > ALONE_S:
                await wait_for_event(self._stopping, ECHOES_MS)

    async def _handle_all(self, partition: TopicPartition, records: Iterable[ConsumerRecord]) -> None:
        for record in records:
            if record.offset > self._next.get(partition, record.offset):
                self._on_gap()
            self._next[partition] = record.offset + 1
            try:
                hint = envelope_of(record.value, record.headers, timestamp=record.timestamp).hint
            except ContractViolation as violation:
                log.warning("%s: skipping a message: %s", partition, violation)
                continue
            if hint in self._heard:
                del self._heard[hint]
            else:
                self._news_at = time.monotonic()
                await self._handle(hint)

    async def _handle(self, hint: Hint) -> None:
        try:
            await self._handler(hint)
        except Exception:
            log.exception("a handler failed, its hint for %s is skipped", hint.key)
