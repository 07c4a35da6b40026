"""KeyQueues, which both bus implementations use: the result of a handler settles its delivery."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable, Hashable, Mapping
from random import Random
from typing import Any

import pytest

from loom import metrics
from loom.errors import Busy, LeaseHeld, LoomError, NotParked, RateLimited, ResumeContended, StoreUnavailable
from loom.ids import Instant
from loom.kernel.model.hints import Envelope, ExecutionParked, Hint
from loom_servicekit.bus.key_queues import ATTEMPTS_MAX, ContractViolation, KeyQueues
from loom_servicekit.bus.topics import addressee
from tests.fixtures.bus.hints import FakeHandler, make_hint


class FakeDelivery:
    """A delivery that records how it was settled."""

    def __init__(self, content: Envelope | ContractViolation, draining: asyncio.Event) -> None:
        self.content = content
        self.draining = draining
        self.lost = False
        self.finished: list[bool] = []
        self.dead_lettered: list[tuple[str, int]] = []
        self.write_errors: list[Exception] = []

    @property
    def key(self) -> str:
        return self.content.hint.key if isinstance(self.content, Envelope) else "shop/a"

    @property
    def coalesce_key(self) -> Hashable:
        return addressee(self.content.hint) if isinstance(self.content, Envelope) else self

    @property
    def span_attributes(self) -> Mapping[str, str | int]:
        return {}

    def finish(self, done: bool) -> None:
        self.finished.append(done)

    async def dead_letter(self, error: Exception, attempts: int) -> None:
        if self.write_errors:
            raise self.write_errors.pop(0)
        self.dead_lettered.append((type(error).__name__, attempts))


class LanesHarness:
    """KeyQueues without pauses: `at_pause` is called instead of waiting."""

    def __init__(self, handler: FakeHandler, *, coalesce: bool = False) -> None:
        self.pauses = 0
        self.at_pause: Callable[[], object] = lambda: None
        self.ending = asyncio.Event()
        self._idle = asyncio.Condition()
        self.queues = KeyQueues(
            handler.handle, name="g", coalesce=coalesce, rng=Random(1), waiter=self._waiter, changed=self._ignore_change
        )

    def put(self, content: Hint | ContractViolation) -> FakeDelivery:
        message = Envelope(hint=content, created_at=Instant(0)) if not isinstance(content, Exception) else content
        delivery = FakeDelivery(message, self.ending)
        self.queues.put(delivery)
        return delivery

    async def wait_until_idle(self) -> None:
        while self.queues.waiting:  # noqa: ASYNC110 - the lanes run in tasks of their own
            await asyncio.sleep(0)

    async def _waiter(self, event: asyncio.Event, ms: int) -> None:
        self.pauses += 1
        self.at_pause()
        await asyncio.sleep(0)

    def _ignore_change(self) -> None:
        return


@pytest.fixture
async def harnesses() -> AsyncIterator[list[LanesHarness]]:
    """Collect harnesses and stop their lanes at the end."""
    opened: list[LanesHarness] = []
    yield opened
    for harness in opened:
        harness.ending.set()
        await harness.queues.stop(1_000)


def open_lanes(harnesses: list[LanesHarness], handler: FakeHandler, **named: Any) -> LanesHarness:
    """Create lanes for this handler."""
    harnesses.append(LanesHarness(handler, **named))
    return harnesses[-1]


@pytest.mark.parametrize(
    ("error", "blocked_on_store"),
    [
        (StoreUnavailable("down"), True),
        (Busy(), True),
        (RateLimited(), True),
        (ResumeContended(attempts=1), False),
        (LeaseHeld(), False),
    ],
)
async def test_lanes_distinguish_an_outage_from_a_contended_execution(
    harnesses: list[LanesHarness], error: LoomError, blocked_on_store: bool
) -> None:
    """An outage pauses the partition and makes the consumer unready. A contended hint backs off alone."""
    harness = open_lanes(harnesses, FakeHandler(*[error] * 9))
    seen: list[tuple[bool, bool]] = []
    harness.at_pause = lambda: seen.append(
        (bool(harness.queues.blocked_on_store()), harness.queues.why_unready() is not None)
    )

    delivery = harness.put(make_hint())
    await harness.wait_until_idle()

    assert seen == [(blocked_on_store, blocked_on_store)] * 9
    assert (delivery.finished, delivery.dead_lettered) == ([True], [])
    assert harness.queues.blocked_on_store() == []


async def test_coalesced_deliveries_finish_with_the_one_that_is_handled(harnesses: list[LanesHarness]) -> None:
    """Their offsets are committed once the work of the last one is done, not earlier."""
    handler = FakeHandler()
    handler.open.clear()
    harness = open_lanes(harnesses, handler, coalesce=True)
    first = harness.put(make_hint())
    await handler.wait_for_hints(1)

    deliveries = [harness.put(make_hint(park_seq=number)) for number in range(2, 1_000)]
    assert harness.queues.waiting == 2
    handler.open.set()
    await harness.wait_until_idle()

    assert [hint.park_seq for hint in handler.done] == [1, 999]
    assert [delivery.finished for delivery in (first, *deliveries)] == [[True]] * 999


async def test_coalesced_deliveries_stay_unacked_when_handler_fails(harnesses: list[LanesHarness]) -> None:
    """Negative control for coalesced deliveries: no work is done, so nothing is acknowledged."""
    handler = FakeHandler(*[StoreUnavailable("down")] * 1_000)
    harness = open_lanes(harnesses, handler, coalesce=True)
    deliveries = [harness.put(make_hint()), harness.put(make_hint(park_seq=2))]
    harness.at_pause = harness.ending.set

    await harness.wait_until_idle()

    assert [delivery.finished for delivery in deliveries] == [[False], [False]]


async def test_revoked_delivery_is_dropped_if_not_started(harnesses: list[LanesHarness]) -> None:
    """After a long pause the process must not work through a queue that belongs to another member by then."""
    handler = FakeHandler()
    handler.open.clear()
    harness = open_lanes(harnesses, handler)
    at_work = harness.put(make_hint())
    await handler.wait_for_hints(1)
    queued = [harness.put(make_hint(park_seq=number)) for number in range(2, 9)]

    for delivery in (at_work, *queued):
        delivery.lost = True
    handler.open.set()
    await harness.wait_until_idle()

    assert [hint.park_seq for hint in handler.done] == [1]
    assert [delivery.finished for delivery in (at_work, *queued)] == [[False]] * 8


async def test_draining_lanes_finish_running_and_queued_deliveries(harnesses: list[LanesHarness]) -> None:
    """Dropping them would cause duplicates."""
    handler = FakeHandler()
    handler.open.clear()
    harness = open_lanes(harnesses, handler)
    deliveries = [harness.put(make_hint(park_seq=number)) for number in range(1, 9)]
    await handler.wait_for_hints(1)

    harness.ending.set()
    handler.open.set()
    await harness.wait_until_idle()

    assert [delivery.finished for delivery in deliveries] == [[True]] * 8


@pytest.mark.parametrize("error", [StoreUnavailable("down"), ResumeContended(attempts=1), ZeroDivisionError()])
async def test_lanes_do_not_retry_while_draining(harnesses: list[LanesHarness], error: Exception) -> None:
    """A drain does not wait for an outage to end, and creates no dead letter for unfinished work."""
    handler = FakeHandler(*[error] * 1_000)
    harness = open_lanes(harnesses, handler)
    harness.at_pause = harness.ending.set

    delivery = harness.put(make_hint())
    await harness.wait_until_idle()

    assert (delivery.finished, delivery.dead_lettered) == ([False], [])
    assert len(handler.received) <= 2


async def test_an_invalid_message_becomes_a_dead_letter_at_once(harnesses: list[LanesHarness]) -> None:
    """No handler sees it, and its lane continues."""
    handler = FakeHandler()
    harness = open_lanes(harnesses, handler)

    broken, good = harness.put(ContractViolation("not JSON")), harness.put(make_hint())
    await harness.wait_until_idle()

    assert (broken.dead_lettered, broken.finished) == ([("ContractViolation", 0)], [True])
    assert (good.finished, len(handler.done), harness.pauses) == ([True], 1, 0)


async def test_a_record_is_finished_only_after_its_dead_letter_is_written(harnesses: list[LanesHarness]) -> None:
    """Writing is retried for as long as it takes, without calling the handler again."""
    handler = FakeHandler(*[ZeroDivisionError()] * ATTEMPTS_MAX)
    harness = open_lanes(harnesses, handler)
    delivery = harness.put(make_hint())
    delivery.write_errors = [StoreUnavailable("no brokers"), TypeError("a bug of ours"), StoreUnavailable("no brokers")]

    await harness.wait_until_idle()

    assert (delivery.dead_lettered, delivery.finished) == ([("ZeroDivisionError", ATTEMPTS_MAX)], [True])
    assert len(handler.received) == ATTEMPTS_MAX


async def test_a_record_whose_dead_letter_cannot_be_written_stays_unfinished(harnesses: list[LanesHarness]) -> None:
    """Negative control for dead letters that are written in time."""
    harness = open_lanes(harnesses, FakeHandler(*[ZeroDivisionError()] * ATTEMPTS_MAX))
    delivery = harness.put(make_hint())
    delivery.write_errors = [StoreUnavailable("no brokers")] * 1_000
    harness.at_pause = lambda: harness.ending.set() if harness.pauses > ATTEMPTS_MAX else None

    await harness.wait_until_idle()

    assert (delivery.dead_lettered, delivery.finished) == ([], [False])


async def test_a_service_stays_ready_while_a_dead_letter_cannot_be_written(harnesses: list[LanesHarness]) -> None:
    """The topic of dead letters may be missing. Only the record's partition waits."""
    harness = open_lanes(harnesses, FakeHandler(*[ZeroDivisionError()] * ATTEMPTS_MAX))
    harness.put(make_hint()).write_errors = [StoreUnavailable("no topic")]
    seen = []
    harness.at_pause = lambda: seen.append((bool(harness.queues.blocked_on_store()), harness.queues.why_unready()))

    await harness.wait_until_idle()

    assert seen[-1] == (True, None)


async def test_a_cancelled_lane_does_not_retry(harnesses: list[LanesHarness]) -> None:
    """A retry that catches CancelledError would keep its task alive forever."""
    handler = FakeHandler()
    handler.open.clear()
    harness = open_lanes(harnesses, handler)
    delivery = harness.put(make_hint())
    await handler.wait_for_hints(1)

    await harness.queues.stop(0)

    assert (len(handler.received), delivery.finished) == (1, [False])


async def test_duration_of_each_attempt_is_measured_with_its_outcome(
    harnesses: list[LanesHarness], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Contention and outdated hints are normal. Only bugs count as failed."""
    outcomes: list[tuple[str, str]] = []
    monkeypatch.setattr(metrics.CONSUMER, "record", lambda seconds, topic, outcome: outcomes.append((topic, outcome)))
    harness = open_lanes(harnesses, FakeHandler(LeaseHeld(), ValueError("a fault"), NotParked()))

    harness.put(make_hint())
    await harness.wait_until_idle()

    assert outcomes == [(ExecutionParked.TOPIC, outcome) for outcome in ("contended", "failed", "done")]
