"""Key queues: hints of one key are handled in order, those of others at the same time, with retries (I44)."""

from __future__ import annotations

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable, Hashable, Mapping
from functools import partial
from itertools import count
from random import Random
from typing import Protocol
from zlib import crc32

from tenacity import retry_if_exception, retry_if_exception_type, stop_after_attempt

from loom import metrics, tracing
from loom.clock import Clock, SystemClock
from loom.errors import (
    Busy,
    Contended,
    ExecutionGone,
    LoomError,
    NotFound,
    NotParked,
    RateLimited,
    StoreUnavailable,
)
from loom.kernel.model.hints import Envelope, Hint
from loom_servicekit.background.retries import Stopped, back_off, retry
from loom_servicekit.background.waiting import Waiter, wait_for_event
from loom_servicekit.bus.port import Handler

log = logging.getLogger(__name__)

QUEUES = 16
ATTEMPTS_MAX = 5

NOTHING_TO_DO = (NotParked, ExecutionGone, NotFound)
STORE_UNAVAILABLE = (StoreUnavailable, Busy, RateLimited)


class ContractViolation(Exception):
    """A message that Loom doesn't recognise. It becomes a dead letter at once, without a retry."""


class Delivery(Protocol):
    """A message on its way through a key queue.

    `draining`: once set, the message is not retried. `lost`: another consumer has it now, so it is not even started.
    """

    @property
    def key(self) -> str: ...
    @property
    def coalesce_key(self) -> Hashable:
        """Deliveries with the same key may be coalesced."""

    @property
    def content(self) -> Envelope | ContractViolation: ...
    @property
    def draining(self) -> asyncio.Event: ...
    @property
    def lost(self) -> bool: ...
    @property
    def span_attributes(self) -> Mapping[str, str | int]:
        """The message's position in the bus, by the names of OpenTelemetry's messaging conventions."""

    def finish(self, done: bool) -> None:
        """Called once, when the message leaves its key queue. If it isn't `done`, it stays unacknowledged."""

    async def dead_letter(self, error: Exception, attempts: int) -> None:
        """Keep the message as a dead letter. Raises StoreUnavailable if that isn't possible now."""


class KeyQueues:
    """One handler behind QUEUES queues. `changed` is called whenever a delivery was put in or has left.

    `coalesce`: of the queued deliveries with one `coalesce_key`, only the last is handled, and the others leave with
    it. `traced`: each attempt is a span; while the hint is young by `clock`, it belongs to the hint's trace.
    """

    def __init__(
        self,
        handler: Handler,
        *,
        name: str,
        coalesce: bool,
        rng: Random,
        waiter: Waiter = wait_for_event,
        changed: Callable[[], None] = lambda: None,
        traced: bool = True,
        clock: Clock | None = None,
    ) -> None:
        self._handler = handler
        self._name = name
        self._coalesce = coalesce
        self._rng = rng
        self._waiter = waiter
        self._changed = changed
        self._traced = traced
        self._clock = clock or SystemClock()
        self._numbers = count()
        self._troubles: dict[Delivery, LoomError] = {}
        self._queues = [_KeyQueue() for _ in range(QUEUES)]
        self._tasks = [asyncio.create_task(self._work(queue), name=f"{name} queue") for queue in self._queues]
        self.waiting = 0

    def put(self, delivery: Delivery) -> None:
        queue = self._queues[crc32(delivery.key.encode()) % QUEUES]
        self.waiting += queue.put(delivery.coalesce_key if self._coalesce else next(self._numbers), delivery)
        self._changed()

    def blocked_on_store(self) -> list[Delivery]:
        """Return the deliveries that wait because the whole store is unreachable or busy."""
        return [delivery for delivery, error in self._troubles.items() if isinstance(error, STORE_UNAVAILABLE)]

    def why_unready(self) -> str | None:
        """Return why the store can't be used, or None. Contended executions don't count: another replica can't help."""
        errors = (self._troubles[delivery] for delivery in self.blocked_on_store())
        return next((f"{self._name}: {error.detail}" for error in errors if not isinstance(error, _NotKept)), None)

    async def stop(self, drain_ms: int) -> None:
        """Accept no more deliveries and finish the queued ones. Cancels those that take longer than `drain_ms`."""
        for queue in self._queues:
            queue.close()
        _, late = await asyncio.wait(self._tasks, timeout=drain_ms / 1000)
        for task in late:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    async def _work(self, queue: _KeyQueue) -> None:
        while await queue.wait_for_delivery():
            deliveries = queue.take()
            done = False
            try:
                done = await self._settle(deliveries)
            except Exception:
                log.exception(
                    "%s: unexpected error, a hint for %s stays unacknowledged", self._name, deliveries[-1].key
                )
            finally:
                for delivery in deliveries:
                    delivery.finish(done and not delivery.lost)
                self.waiting -= 1
                self._changed()

    async def _settle(self, deliveries: list[Delivery]) -> bool:
        """Handle the last delivery that isn't lost. Return False if they must be delivered again."""
        wanted = [delivery for delivery in deliveries if not delivery.lost]
        if not wanted:
            return False
        delivery = wanted[-1]
        content = delivery.content
        if isinstance(content, ContractViolation):
            return await self._dead_letter(delivery, content, attempts=0)
        try:
            return await self._persist(delivery, partial(self._try, delivery, content))
        except NOTHING_TO_DO:
            return True
        except Exception as bug:
            return await self._dead_letter(delivery, bug, attempts=ATTEMPTS_MAX)

    async def _handle(self, delivery: Delivery, envelope: Envelope) -> None:
        if not self._traced:
            return await self._measure(envelope.hint)
        with tracing.process(envelope, group=self._name, now=self._clock.now(), position=delivery.span_attributes):
            await self._measure(envelope.hint)

    async def _measure(self, hint: Hint) -> None:
        began_at, outcome = time.perf_counter(), "done"
        try:
            await self._handler(hint)
        except NOTHING_TO_DO:
            raise
        except BaseException as error:
            outcome = "contended" if isinstance(error, Contended) else "failed"
            raise
        finally:
            metrics.CONSUMER.record(time.perf_counter() - began_at, topic=hint.TOPIC, outcome=outcome)

    async def _try(self, delivery: Delivery, envelope: Envelope) -> None:
        """Handle the envelope, with up to ATTEMPTS_MAX attempts if it fails with a bug. Raises other errors at once."""
        when, stop = retry_if_exception(_is_bug), stop_after_attempt(ATTEMPTS_MAX)
        attempts = back_off(delivery.draining, self._rng, waiter=self._waiter, retry=when, stop=stop)
        await retry(partial(self._handle, delivery, envelope), attempts)

    async def _persist(self, delivery: Delivery, act: Callable[[], Awaitable[None]]) -> bool:
        """Retry `act` without limit while it raises Contended. Return False if the delivery is draining or lost."""

        async def act_or_track() -> None:
            try:
                await act()
            except Contended as error:
                self._track_trouble(delivery, error)
                raise

        when = retry_if_exception_type(Contended)
        attempts = back_off(
            delivery.draining, self._rng, waiter=self._waiter, is_over=lambda: delivery.lost, retry=when
        )
        try:
            await retry(act_or_track, attempts)
            return True
        except Stopped:
            return False
        finally:
            self._troubles.pop(delivery, None)

    def _track_trouble(self, delivery: Delivery, error: LoomError) -> None:
        if delivery not in self._troubles:
            log.warning("%s: retrying a hint for %s: %s: %s", self._name, delivery.key, error.code, error.detail)
        self._troubles[delivery] = error
        self._changed()

    async def _dead_letter(self, delivery: Delivery, error: Exception, attempts: int) -> bool:
        bug = error if not isinstance(error, ContractViolation) else None
        log.error("%s: %r becomes a dead letter: %r", self._name, delivery.content, error, exc_info=bug)
        return await self._persist(delivery, partial(_keep, delivery, error, attempts))


class _NotKept(StoreUnavailable):
    """The bus didn't accept a dead letter. Its partition waits, but the service stays ready."""


async def _keep(delivery: Delivery, error: Exception, attempts: int) -> None:
    """Write the dead letter. Any fault is retried, because an unfinished record blocks later commits."""
    try:
        await delivery.dead_letter(error, attempts)
    except Exception as fault:
        raise _NotKept(f"can't write the dead letter: {fault!r}") from fault


def _is_bug(error: BaseException) -> bool:
    return isinstance(error, Exception) and not isinstance(error, (Contended, *NOTHING_TO_DO))


class _KeyQueue:
    """A queue in order of arrival. A delivery whose key is already queued joins the others of that key."""

    def __init__(self) -> None:
        self._queue: dict[Hashable, list[Delivery]] = {}
        self._wakeup = asyncio.Event()
        self._closed = False

    def put(self, key: Hashable, delivery: Delivery) -> int:
        """Queue the delivery. Return 1, or 0 if it joined others of its key."""
        known = key in self._queue
        self._queue.setdefault(key, []).append(delivery)
        self._wakeup.set()
        return 0 if known else 1

    def take(self) -> list[Delivery]:
        return self._queue.pop(next(iter(self._queue)))

    def close(self) -> None:
        self._closed = True
        self._wakeup.set()

    async def wait_for_delivery(self) -> bool:
        """Wait until a delivery is queued. Return False if the key queue is closed and empty."""
        while not self._queue:
            if self._closed:
                return False
            self._wakeup.clear()
            await self._wakeup.wait()
        return True
