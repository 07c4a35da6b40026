"""Workers that wait at the event store which makes an execution runnable get it without a hint."""

from __future__ import annotations

import asyncio
from typing import Any
from unittest.mock import Mock, call

import pytest

from loom.kernel import calls as c
from loom.kernel.model.parks import Message, MessageWait
from loom.stores.memory import MemoryEventStore
from loom_event_store.polls.direct_hints import DirectHints
from loom_event_store.polls.relay import Relay
from loom_event_store.polls.wakeups import NotifyingStore, Wakeups
from tests.fixtures.doubles.buses import FaultyBus
from tests.fixtures.polls import ORDER, QUEUE, SHOP, Caller, claims, run_polls
from tests.fixtures.waiting import PATIENCE_S

NAMED: dict[str, Any] = {"namespace": SHOP, "execution_id": ORDER}
START = c.Start(**NAMED, batch_id="s", workflow="w", queue=QUEUE)
SEND = c.Send(**NAMED, chain="*", message_id="m", name="go")


async def park_for_message(store: MemoryEventStore) -> None:
    """Start an execution, and let it wait for SEND."""
    await store.ask(START)
    (claimed,) = (await store.ask(claims(0, grant_secret="first"))).items
    waits = (MessageWait(id="w", message=Message(name="go")),)
    await store.ask(c.Park(**NAMED, credential=claimed.credential, batch_id="p", waits=waits))


@pytest.mark.parametrize(
    ("write", "queues", "is_woken"),
    [
        (START, [QUEUE], True),
        (START, [QUEUE, "other"], True),
        (START, ["other"], False),
        (SEND, [QUEUE], True),
        (SEND, [QUEUE, "other"], False),
        (SEND, [], False),
    ],
)
async def test_hint_is_published_at_once_unless_a_poll_was_woken(write: Any, queues: list[str], is_woken: bool) -> None:
    """I43: the hint is published in any case. A message doesn't name a queue, so it can't choose among several."""
    async with asyncio.TaskGroup() as group, run_polls() as (polls, store, bus):
        relay, notifying = Mock(Relay, is_leader=True), NotifyingStore(store)
        notifying.on_write = Wakeups(polls, DirectHints(bus), relay).on_write
        if write is SEND:
            await park_for_message(store)
        waiting = [group.create_task(polls.ask(claims(queue=queue), Caller().receive)) for queue in queues]
        await store.wait_for_looks(store.looks + len(queues))

        await notifying.ask(write)

        assert relay.method_calls == [call.wake_soon() if is_woken else call.wake()]
        if is_woken:
            assert (await asyncio.wait_for(waiting[0], 5)).items


async def test_a_poll_that_has_ended_is_not_woken() -> None:
    """Otherwise hints would be late for ever after a worker has moved to another event store."""
    async with run_polls() as (polls, _, _):
        await polls.ask(claims(wait_ms=1), Caller().receive)

        assert not polls.notify_runnable(SHOP, None)


async def test_relay_publishes_hints_that_can_wait_without_another_write(monkeypatch: pytest.MonkeyPatch) -> None:
    """I43: each time, not only the first."""
    monkeypatch.setattr("loom_event_store.polls.relay.EVERY_MS", 3_600_000)
    store, bus = MemoryEventStore(), FaultyBus()
    relay = Relay(store, store, bus, "one")
    await relay.start()
    await relay._loop.wait_for_rounds(1)
    await store.ask(START)

    for rounds in (2, 3):
        relay.wake_soon()
        await asyncio.wait_for(relay._loop.wait_for_rounds(rounds), PATIENCE_S)

    assert len(bus.published) == 1
    await relay.stop()
