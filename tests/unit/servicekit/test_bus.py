import asyncio
from collections.abc import AsyncIterator

import pytest

from loom.errors import (
    Busy,
    Deleted,
    IllegalTransition,
    LoomError,
    NotFound,
    NotParked,
    ResumeContended,
    StoreUnavailable,
)
from loom.kernel.model.hints import ChildDone, ExecutionParked, NotifyResume
from loom_servicekit.bus.consumer import Consumer
from loom_servicekit.bus.key_queues import ATTEMPTS_MAX
from tests.fixtures.bus.hints import FakeHandler, child_done, make_hint
from tests.fixtures.doubles.buses import FaultyBus

EVERY = (ChildDone, ExecutionParked, NotifyResume)


@pytest.fixture
async def bus() -> AsyncIterator[FaultyBus]:
    """Create a bus that skips its pauses, and stop its subscriptions at the end."""
    bus = FaultyBus()
    yield bus
    for subscription in bus._subscriptions:
        await subscription.stop()


async def test_a_hint_reaches_each_group_once_and_every_subscriber_without_group(bus: FaultyBus) -> None:
    """Members share the hints of their group. A subscriber without a group gets every hint sent from now on."""
    desks = {name: FakeHandler() for name in ("one", "also one", "two", "tail", "other tail")}
    for name, handler in desks.items():
        group = None if "tail" in name else name.removeprefix("also ")
        bus.subscribe(EVERY, handler.handle, group=group)

    await bus.send(*[make_hint(str(number)) for number in range(40)])
    await bus.wait_until_idle()

    seen = {name: len(handler.done) for name, handler in desks.items()}
    assert (seen["two"], seen["tail"], seen["other tail"]) == (40, 40, 40)
    assert seen["one"] + seen["also one"] == 40
    assert min(seen["one"], seen["also one"]) > 0


async def test_a_subscriber_gets_only_hints_of_its_topics(bus: FaultyBus) -> None:
    """Hints of other topics do not reach it."""
    handler = FakeHandler()
    bus.subscribe((ChildDone,), handler.handle, group="g")

    await bus.send(make_hint(), child_done())
    await bus.wait_until_idle()

    assert handler.done == [child_done()]


async def test_hints_with_one_key_are_handled_one_by_one_in_order(bus: FaultyBus) -> None:
    """A key always goes to the same lane, which handles one hint after the other."""
    handler = FakeHandler()
    bus.subscribe(EVERY, handler.handle, group="g")

    await bus.send(*[make_hint(park_seq=number) for number in range(100)])
    await bus.wait_until_idle()

    assert handler.most_at_once == 1
    assert [hint.park_seq for hint in handler.done] == list(range(100))


async def test_hints_with_different_keys_are_handled_concurrently(bus: FaultyBus) -> None:
    """Negative control for the order within a key: a single lane for all would keep it too."""
    handler = FakeHandler()
    handler.open.clear()
    bus.subscribe(EVERY, handler.handle, group="g")

    await bus.send(*[make_hint(str(number)) for number in range(100)])
    await handler.wait_for_hints(10)
    handler.open.set()
    await bus.wait_until_idle()

    assert handler.most_at_once >= 10


@pytest.mark.parametrize(("coalesce", "handled"), [(True, 2), (False, 1001)])
async def test_only_the_last_hint_queued_for_a_parent_is_handled(bus: FaultyBus, coalesce: bool, handled: int) -> None:
    """A thousand children of one parent cause two reads of it, not a thousand. Both topics count."""
    handler = FakeHandler()
    handler.open.clear()
    bus.subscribe(EVERY, handler.handle, group="g", coalesce=coalesce)
    await bus.send(child_done(key="first"))
    await handler.wait_for_hints(1)

    await bus.send(*([child_done(key=str(number)) for number in range(999)] + [make_hint("a", 7)]))
    handler.open.set()
    await bus.wait_until_idle()

    assert len(handler.done) == handled
    assert handler.done[-1] == make_hint("a", 7)


async def test_hints_of_two_incarnations_are_not_coalesced(bus: FaultyBus) -> None:
    """I48: another incarnation under the id is another parent."""
    handler = FakeHandler()
    bus.subscribe(EVERY, handler.handle, group="g", coalesce=True)

    await bus.send(make_hint(incarnation=1), make_hint(incarnation=2), child_done(incarnation=1))
    await bus.wait_until_idle()

    assert handler.done == [child_done(incarnation=1), make_hint(incarnation=2)]


@pytest.mark.parametrize("error", [NotParked(), Deleted(), NotFound()])
async def test_a_hint_whose_work_is_already_done_is_acknowledged(bus: FaultyBus, error: LoomError) -> None:
    """I44: these errors say that nothing is left to do, which is a success."""
    handler = await handle_with(bus, error)

    assert (len(handler.received), bus.pauses, bus.dead_letters) == (1, [], ())


@pytest.mark.parametrize("error", [StoreUnavailable("down"), Busy(), ResumeContended(attempts=1)])
async def test_a_hint_is_retried_forever_during_an_outage(bus: FaultyBus, error: LoomError) -> None:
    """I44: it is neither acknowledged nor a dead letter. Pauses have full jitter, up to 30 s."""
    handler = await handle_with(bus, *[error] * 40)

    assert len(handler.received) == 41
    assert len(handler.done) == 1
    assert bus.dead_letters == ()
    assert max(bus.pauses[:3]) <= 1_600
    assert 10_000 < max(bus.pauses) <= 30_000


@pytest.mark.parametrize("error", [ZeroDivisionError(), IllegalTransition()])
async def test_a_hint_whose_handler_fails_five_times_becomes_a_dead_letter(bus: FaultyBus, error: Exception) -> None:
    """The dead letter has the error's class and the number of attempts, and the lane continues."""
    handler = await handle_with(bus, *[error] * 5)
    await bus.send(make_hint(park_seq=2))
    await bus.wait_until_idle()

    (letter,) = bus.dead_letters
    assert (letter.hint, letter.group, letter.attempts) == (make_hint(), "g", ATTEMPTS_MAX)
    assert letter.error == type(error).__name__
    assert handler.done == [make_hint(park_seq=2)]


async def test_a_hint_whose_handler_recovers_is_not_a_dead_letter(bus: FaultyBus) -> None:
    """Negative control for dead letters."""
    handler = await handle_with(bus, *[ZeroDivisionError()] * 4)

    assert (len(handler.done), bus.dead_letters) == (1, ())


async def handle_with(bus: FaultyBus, *errors: Exception) -> FakeHandler:
    """Publish one hint for a handler that raises these errors in order; return the handler."""
    handler = FakeHandler(*errors)
    bus.subscribe(EVERY, handler.handle, group="g")
    await bus.send(make_hint())
    await bus.wait_until_idle()
    return handler


async def test_only_a_full_group_makes_the_publisher_wait() -> None:
    """A subscriber without a group never blocks the publisher."""
    bus = FaultyBus(waiting_max=5)
    slow, tail = FakeHandler(), FakeHandler()
    slow.open.clear()
    bus.subscribe(EVERY, slow.handle, group="slow")
    bus.subscribe(EVERY, tail.handle, group=None)

    publishing = asyncio.create_task(bus.send(*[make_hint(str(number)) for number in range(12)]))
    await tail.wait_for_hints(5)
    assert not publishing.done()
    slow.open.set()
    await publishing
    await bus.wait_until_idle()

    assert len(slow.done) == 12
    for subscription in bus._subscriptions:
        await subscription.stop()


async def test_stopping_a_subscription_finishes_its_queued_hints(bus: FaultyBus) -> None:
    """No new hints are accepted meanwhile."""
    handler = FakeHandler()
    subscription = bus.subscribe(EVERY, handler.handle, group="g")
    await bus.send(*[make_hint(str(number)) for number in range(50)])

    await subscription.stop()
    await bus.send(make_hint("late"))
    await bus.wait_until_idle()

    assert len(handler.done) == 50


async def test_stopping_a_subscription_does_not_wait_for_an_outage_to_end(bus: FaultyBus) -> None:
    """The hint was not acknowledged, and a sweep will find its work."""
    handler = FakeHandler(*[StoreUnavailable("down")] * 1_000_000)
    subscription = bus.subscribe(EVERY, handler.handle, group="g")
    await bus.send(make_hint())
    await handler.wait_for_hints(2)

    await subscription.stop()

    assert handler.done == []


async def test_a_consumer_is_unready_during_an_outage_of_its_store(bus: FaultyBus) -> None:
    """It becomes ready again by itself."""
    handler = FakeHandler(StoreUnavailable("no connection"))
    subscription = bus.subscribe(EVERY, handler.handle, group="g")
    assert subscription.why_unready() is None
    reasons: list[str | None] = []
    bus.at_pause = lambda: reasons.append(subscription.why_unready())

    await bus.send(make_hint())
    await bus.wait_until_idle()

    assert reasons == ["g: no connection"]
    assert subscription.why_unready() is None


async def test_a_consumer_gets_hints_only_between_start_and_stop(bus: FaultyBus) -> None:
    """It runs as a background of its service."""
    handler = FakeHandler()
    consumer = Consumer(bus, (ExecutionParked,), handler.handle, group="g")
    await bus.send(make_hint("early"))
    assert consumer.why_unready() is not None

    await consumer.start()
    await bus.send(make_hint("now"))
    await bus.wait_until_idle()
    await consumer.stop()
    await bus.send(make_hint("late"))

    assert [hint.execution for hint in handler.done] == ["now"]
