"""Firing of due timers. A wake resumes its park; a re-drive asks the supervisor to retry a contended resume."""

from __future__ import annotations

import asyncio
import logging
import secrets
from collections.abc import Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from random import Random

from loom import metrics, tracing
from loom.errors import Contended, NotYet, Refused, ResumeContended
from loom.kernel.calls import Resume
from loom.kernel.model.backoff import full_jitter_ms
from loom.stores.event_store import EventStore
from loom.stores.timer_store import (
    REDRIVE,
    WAKE,
    ClaimDue,
    Defer,
    Redrive,
    Redriver,
    Retire,
    Schedule,
    TimerKey,
    TimerRow,
    TimerStore,
)

log = logging.getLogger(__name__)

AT_ONCE = 32
CLAIM_MS = 30_000
ATTEMPTS_ALERT = 8  # the attempt that raises an alert; retries continue
NOT_YET_MS = 1_000  # the delay if the store's error has none


@dataclass(frozen=True, slots=True)
class Fired:
    """This call has answered the park."""


@dataclass(frozen=True, slots=True)
class Obsolete:
    """The park doesn't need this timer any more."""


@dataclass(frozen=True, slots=True)
class NotDueYet:
    """By the store's clock, the timer is only due in `delay_ms`."""

    delay_ms: int


@dataclass(frozen=True, slots=True)
class RetryLater:
    """The call was contended or failed. Retry with growing delays."""


FireResult = Fired | Obsolete | NotDueYet | RetryLater


async def fire_wake(store: EventStore, key: TimerKey) -> FireResult:
    """Resume exactly this incarnation, park and wait. Raises Contended if the store can't be reached or is busy."""
    try:
        await store.ask(
            Resume(
                namespace=key.namespace,
                execution_id=key.execution_id,
                incarnation=key.incarnation,
                park_seq=key.park_seq,
                wait=key.wait_id,
            )
        )
    except Refused as error:  # final: a retry would be refused as well
        tracing.record_refusal(error)
        return Obsolete()
    except NotYet as error:
        tracing.record_refusal(error)
        return NotDueYet(delay_ms=int(error.extensions.get("retry_in_ms", NOT_YET_MS)))
    except ResumeContended as error:
        tracing.record_refusal(error)
        return RetryLater()
    tracing.annotate(outcome="won")
    return Fired()


async def fire_redrive(redrivers: Sequence[Redriver], timer: TimerRow) -> FireResult:
    """Ask the redrivers in order until one doesn't return noop. One that raises counts as contended."""
    key = timer.key
    call = Redrive(execution=key.execution, park_seq=key.park_seq, wait_id=key.wait_id, attempt=timer.attempt)
    for redriver in redrivers:
        outcome = await _ask(redriver, call)
        tracing.annotate(outcome=outcome)
        match outcome:
            case "done":
                return Fired()
            case "contended":
                return RetryLater()
    return Obsolete()


async def _ask(redriver: Redriver, call: Redrive) -> str:
    try:
        return (await redriver.redrive(call)).result
    except Exception as error:
        log.info("re-drive of %s at park %d failed: %r", call.execution, call.park_seq, error)
        return "contended"


class TimerDispatcher:
    """Claims due timers and fires them. Then it retires, delays or reschedules exactly the row that it fired (I33)."""

    def __init__(
        self, store: EventStore, timers: TimerStore, redrivers: Sequence[Redriver], rng: Random, *, poll_ms: int
    ) -> None:
        self._store = store
        self._timers = timers
        self._redrivers = redrivers
        self._rng = rng
        self._poll_ms = poll_ms
        self.kinds = (WAKE, REDRIVE) if redrivers else (WAKE,)

    async def step(self) -> int | None:
        """Fire up to AT_ONCE due timers concurrently. Return the milliseconds until the next one is due.

        Returns None if there is none within `poll_ms`. Raises Contended if the store can't be reached.
        """
        call = ClaimDue(kinds=self.kinds, claim=secrets.token_hex(8), limit=AT_ONCE, ttl_ms=CLAIM_MS)
        delay_ms = await self._timers.read_delay(call)
        if delay_ms is None or delay_ms > self._poll_ms:
            return None
        return delay_ms or await self._fire_due(call)

    async def _fire_due(self, call: ClaimDue) -> int | None:
        due = await self._timers.claim_due(call)
        outcomes = await asyncio.gather(*map(self._dispatch, due.items), return_exceptions=True)
        for failure in filter(None, outcomes):
            raise failure
        return 0 if due.items else None

    async def retry_later(self, key: TimerKey, attempt: int, traceparent: str | None) -> None:
        """Schedule the next attempt, with full jitter. The timer is never given up (I34); attempt 8 raises an alert."""
        delay_ms = full_jitter_ms(attempt, self._rng)
        schedule = Schedule(key=key, attempt=attempt, delay_ms=delay_ms, traceparent=traceparent)
        scheduled = await self._timers.schedule(schedule)
        if scheduled.advanced and attempt == ATTEMPTS_ALERT:
            metrics.REDRIVE_EXHAUSTED.add()
            log.error(
                "RedriveExhausted: resume of %s still contended after %d attempts; retrying", key.execution, attempt
            )

    async def _dispatch(self, timer: TimerRow) -> None:
        try:
            result = await self._fire(timer)
            if isinstance(result, Fired) and timer.key.kind == WAKE:
                metrics.TIMER_LAG.record((_claimed_at(timer) - timer.wake_at) / 1000)
            await self._apply_result(timer, result)
        except Contended:
            await self._defer(timer, full_jitter_ms(timer.attempt + 1, self._rng))
            raise

    async def _fire(self, timer: TimerRow) -> FireResult:
        try:
            with _span_of(timer):
                if timer.key.kind == REDRIVE:
                    return await fire_redrive(self._redrivers, timer)
                return await fire_wake(self._store, timer.key)
        except Contended:
            raise
        except Exception:
            log.exception("unexpected error while firing %r; retrying", timer.key)
            return RetryLater()

    async def _apply_result(self, timer: TimerRow, result: FireResult) -> None:
        match result:
            case Fired() | Obsolete():
                await self._timers.retire(Retire(key=timer.key, claim=timer.claim))
            case NotDueYet(delay_ms=delay_ms):
                await self._defer(timer, delay_ms)
            case RetryLater():
                await self.retry_later(timer.key, timer.attempt + 1, timer.traceparent)

    async def _defer(self, timer: TimerRow, delay_ms: int) -> None:
        assert timer.claim is not None, "only claimed rows are fired"
        await self._timers.defer(Defer(key=timer.key, claim=timer.claim, delay_ms=delay_ms))


def _span_of(timer: TimerRow) -> AbstractContextManager[object]:
    """Start a span. It continues the trace of the park if that isn't old."""
    key, age_ms = timer.key, _claimed_at(timer) - timer.made_at
    if key.kind == REDRIVE:
        return tracing.redrive_attempt(
            key.execution, key.park_seq, timer.traceparent, attempt=timer.attempt, age_ms=age_ms
        )
    return tracing.timer_fire(key.execution, key.park_seq, timer.traceparent, age_ms=age_ms)


def _claimed_at(timer: TimerRow) -> int:
    """Return when the row was claimed, by the clock of the timers' database."""
    assert timer.claimed_until is not None, "only claimed rows are fired"
    return timer.claimed_until - CLAIM_MS
