from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import Any

import httpx
import pytest

from loom.client.event_store import HttpEventStore
from loom.ids import ExecutionId, Incarnation, Sequence
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.hints import NotifyResume
from loom.stores.memory import MemoryEventStore
from loom_event_store.app import build_service
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.bus.port import OnGap, ignore_gap
from loom_servicekit.http.bodies import SMALL_BYTES, SMALL_PART
from loom_servicekit.process.app import create_app
from tests.fixtures.doubles.buses import FaultyBus
from tests.fixtures.doubles.over_httpx import OverHttpx
from tests.fixtures.polls import LONG_MS, ORDER, QUEUE, SHOP, Caller, WatchedStore, claims, run_polls


async def start(store: MemoryEventStore, queue: str | None = QUEUE) -> c.Started:
    """Start an execution on the queue."""
    return await store.ask(c.Start(namespace=SHOP, execution_id=ORDER, batch_id="s", workflow="w", queue=queue))


def make_runnable_hint(queue: str | None = QUEUE, reason: str = "started") -> NotifyResume:
    """Return the hint that there is runnable work on the queue."""
    return NotifyResume(
        namespace=SHOP,
        execution=ORDER,
        incarnation=Incarnation(1),
        queue=queue,
        workflow="w",
        reason=reason,
        sequence=Sequence(1),
    )


async def test_a_hint_wakes_a_waiting_poll() -> None:
    """Event stores read `notify-resume` from its end and wake the polls that wait there."""
    async with run_polls() as (polls, store, bus), asyncio.TaskGroup() as group:
        poll = group.create_task(polls.ask(claims(), Caller().receive))
        await store.wait_for_looks(1)
        started = await start(store)

        await bus.send(make_runnable_hint())

        assert [claimed.head.incarnation for claimed in (await poll).items] == [started.execution.incarnation]


async def test_a_hint_for_another_queue_wakes_no_poll() -> None:
    """Polls wait per namespace and queue. A hint without a queue wakes none."""
    async with run_polls() as (polls, store, bus), asyncio.TaskGroup() as group:
        poll = group.create_task(polls.ask(claims(), Caller().receive))
        other = group.create_task(polls.ask(claims(queue="other"), Caller().receive))
        await store.wait_for_looks(2)

        await bus.send(make_runnable_hint(queue=None), make_runnable_hint(queue="other"))
        await store.wait_for_looks(3)

        assert (store.looks, poll.done(), other.done()) == (3, False, False)
        await polls.stop()


async def test_waiting_poll_finds_work_whose_hint_was_lost() -> None:
    """A waiting poll repeats its query from time to time."""
    async with run_polls(look_again_s=0.01) as (polls, store, _), asyncio.TaskGroup() as group:
        poll = group.create_task(polls.ask(claims(), Caller().receive))
        await store.wait_for_looks(1)

        await start(store)

        assert len((await poll).items) == 1


async def test_a_thousand_waiting_polls_share_one_query() -> None:
    """Idle polls cost the database the same, however many workers wait."""
    async with run_polls(look_again_s=0.01) as (polls, store, _), asyncio.TaskGroup() as group:
        for number in range(1_000):
            group.create_task(polls.ask(claims(grant_secret=str(number)), Caller().receive))
        await store.wait_for_looks(1_000)
        began_at = asyncio.get_running_loop().time()

        await store.wait_for_looks(store.looks + 21)  # the pause before the first one has already begun

        assert asyncio.get_running_loop().time() - began_at >= 0.2
        await polls.stop()


async def test_each_hint_wakes_one_poll_which_wakes_the_next() -> None:
    """Work announced by several hints, or by one for many, does not wait for the next regular query."""
    async with run_polls() as (polls, store, bus), asyncio.TaskGroup() as group:
        waiting = [
            group.create_task(polls.ask(claims(grant_secret=str(number)), Caller().receive)) for number in range(5)
        ]
        await store.wait_for_looks(5)
        for number in range(4):
            start = c.Start(
                namespace=SHOP, execution_id=ExecutionId(f"{number}"), batch_id="s", workflow="w", queue=QUEUE
            )
            await store.ask(start)

        await bus.send(make_runnable_hint())
        await asyncio.wait(waiting, return_when=asyncio.FIRST_COMPLETED)
        await store.wait_for_looks(5 + 4 + 1)

        assert sorted(len(poll.result().items) for poll in waiting if poll.done()) == [1, 1, 1, 1]
        await polls.stop()


async def test_next_poll_takes_over_the_regular_query_when_the_first_disconnects() -> None:
    """Otherwise a lost hint would cost the remaining polls their whole waiting time."""
    async with run_polls(look_again_s=0.01) as (polls, store, _), asyncio.TaskGroup() as group:
        caller = Caller()
        first = group.create_task(polls.ask(claims(grant_secret="first"), caller.receive))
        second = group.create_task(polls.ask(claims(grant_secret="second"), Caller().receive))
        await store.wait_for_looks(2)

        caller.hang_up()
        await first
        await start(store)

        assert len((await second).items) == 1


async def test_a_retried_poll_gets_the_same_claim_on_both_connections() -> None:
    """The claim reaches the worker on whichever connection still exists."""
    async with run_polls() as (polls, store, bus), asyncio.TaskGroup() as group:
        twins = [group.create_task(polls.ask(claims(), Caller().receive)) for _ in range(2)]
        await store.wait_for_looks(2)
        await start(store)

        await bus.send(make_runnable_hint())

        one, other = await asyncio.gather(*twins)
        assert (len(one.items), one) == (1, other)


async def test_polls_of_every_queue_query_again_after_a_gap_in_the_hints() -> None:
    """After a start, an error or a gap of the consumer, hints of any queue or log may be lost."""

    class Gapped(FaultyBus):
        def subscribe(self, *topics: Any, on_gap: OnGap = ignore_gap, **named: Any) -> Any:
            self.on_gap = on_gap
            return super().subscribe(*topics, on_gap=on_gap, **named)

    async with run_polls(bus=Gapped()) as (polls, store, bus), asyncio.TaskGroup() as group:
        claiming = group.create_task(polls.ask(claims(), Caller().receive))
        group.create_task(polls.ask(claims(queue="other"), Caller().receive))
        await store.wait_for_looks(2)
        await start(store)

        assert isinstance(bus, Gapped)
        bus.on_gap()

        await store.wait_for_looks(4)
        assert len((await claiming).items) == 1
        await polls.stop()


async def test_work_that_becomes_runnable_during_a_polls_query_is_claimed() -> None:
    """The poll registers for hints before its first query, so a hint between query and wait is not lost."""
    async with run_polls() as (polls, store, _), asyncio.TaskGroup() as group:
        look = store.ask

        async def query_then_notify(call: Any) -> Any:
            found = await look(call)
            if isinstance(call, c.ClaimRunnable) and not found.items:
                await start(store)
                await polls._on_hint(make_runnable_hint())
            return found

        store.ask = query_then_notify
        poll = group.create_task(polls.ask(claims(), Caller().receive))

        assert len((await poll).items) == 1


@pytest.mark.parametrize("wait_ms", [0, 1])
async def test_a_poll_returns_empty_after_its_wait_time(wait_ms: int) -> None:
    """A poll with no wait time queries once."""
    async with run_polls() as (polls, _, _):
        assert (await polls.ask(claims(wait_ms), Caller().receive)).items == ()


async def test_shutdown_ends_every_waiting_poll_at_once() -> None:
    """SIGTERM ends the long-polls of a service. Later polls return without waiting."""
    async with run_polls() as (polls, store, _), asyncio.TaskGroup() as group:
        poll = group.create_task(polls.ask(claims(), Caller().receive))
        await store.wait_for_looks(1)

        await polls.stop()

        assert (await poll).items == ()
        assert (await polls.ask(claims(), Caller().receive)).items == ()


async def test_nothing_is_claimed_for_a_caller_that_hung_up() -> None:
    """Such a claim would hold the execution for a whole lease, and count as a claim without progress."""
    async with run_polls() as (polls, store, _), asyncio.TaskGroup() as group:
        caller = Caller()
        poll = group.create_task(polls.ask(claims(), caller.receive))
        await store.wait_for_looks(1)
        await start(store)

        caller.hang_up()

        assert (await poll).items == ()
        assert (await store.ask(c.ReadHead(namespace=SHOP, execution_id=ORDER))).owner is None


async def test_an_append_wakes_readers_that_follow_the_log() -> None:
    """Readers that follow a log get the writes of the same replica at once."""
    async with run_polls() as (polls, store, _), asyncio.TaskGroup() as group:
        await start(store, queue=None)
        follow = c.ReadEvents(namespace=SHOP, execution_id=ORDER, from_seq=Sequence(2), wait_ms=LONG_MS)
        poll = group.create_task(polls.ask(follow, Caller().receive))
        await store.wait_for_looks(1)
        append = c.Append(
            namespace=SHOP, execution_id=ORDER, incarnation="*", batch_id="a", events=(NewEvent(kind="NOTED"),)
        )

        await store.ask(append)
        polls.notify_written(append)

        assert [event.kind for event in (await poll).events] == ["NOTED"]


async def test_a_poll_for_the_end_sleeps_until_the_execution_ends() -> None:
    """It reads the store twice, however many events come in between, so that waiting clients cost nothing."""
    async with run_polls() as (polls, store, _), asyncio.TaskGroup() as group:
        await start(store, queue=None)
        follow = c.ReadEvents(namespace=SHOP, execution_id=ORDER, from_seq=Sequence(2), wait_ms=LONG_MS)
        follower = group.create_task(polls.ask(follow, Caller().receive))
        poll = group.create_task(polls.ask(replace(follow, from_seq=c.END), Caller().receive))
        await store.wait_for_looks(2)

        for kind, waiting in (("NOTED", follower), ("EXECUTION_COMPLETED", poll)):
            append = c.Append(
                namespace=SHOP, execution_id=ORDER, incarnation="*", batch_id=kind, events=(NewEvent(kind=kind),)
            )
            await store.ask(append)
            polls.notify_written(append)
            await waiting

        assert (poll.result().events, poll.result().end.kind) == ((), "EXECUTION_COMPLETED")
        assert store.looks == 2 + 2


async def test_a_poll_for_the_end_ignores_hints_that_the_execution_is_runnable() -> None:
    """Each start and resume sends one, and the client would query the store for nothing.

    But if it continues as new, the run that the client waits for has ended.
    """
    async with run_polls() as (polls, store, bus), asyncio.TaskGroup() as group:
        await start(store, queue=None)
        ends = c.ReadEvents(namespace=SHOP, execution_id=ORDER, from_seq=c.END, wait_ms=LONG_MS)
        poll = group.create_task(polls.ask(ends, Caller().receive))
        await store.wait_for_looks(1)

        await bus.send(make_runnable_hint())
        assert store.looks == 1
        await bus.send(make_runnable_hint(reason="continued"))
        await store.wait_for_looks(2)

        await store.ask(c.Terminate(namespace=SHOP, execution_id=ORDER, incarnation="*", batch_id="t"))
        await bus.send(make_runnable_hint(queue=None))
        assert (await poll).end.kind == "EXECUTION_CANCELLED"


async def test_append_batch_wakes_polls_of_every_execution() -> None:
    """One call may write to several logs."""
    async with run_polls() as (polls, store, _), asyncio.TaskGroup() as group:
        await start(store, queue=None)
        follow = c.ReadEvents(namespace=SHOP, execution_id=ORDER, from_seq=Sequence(2), wait_ms=LONG_MS)
        poll = group.create_task(polls.ask(follow, Caller().receive))
        await store.wait_for_looks(1)
        item = c.AppendItem(execution_id=ORDER, incarnation="*", events=(NewEvent(kind="NOTED"),))
        batch = c.AppendBatch(namespace=SHOP, batch_id="b", items=(item,))

        await store.ask(batch)
        polls.notify_written(batch)

        assert len((await poll).events) == 1


async def test_following_the_log_of_an_ended_execution_returns_at_once() -> None:
    """After the terminal event only audit events can follow."""
    async with run_polls() as (polls, store, _):
        started = await start(store)
        await store.ask(c.Terminate(namespace=SHOP, execution_id=ORDER, incarnation=started.execution.incarnation))
        follow = c.ReadEvents(namespace=SHOP, execution_id=ORDER, from_seq=Sequence(3), wait_ms=LONG_MS)

        assert (await polls.ask(follow, Caller().receive)).events == ()


async def test_polls_leave_no_queue_entries_behind() -> None:
    """A queue's entry is removed with its last poll."""
    async with run_polls() as (polls, _, _):
        await polls.ask(claims(wait_ms=1), Caller().receive)

        assert not polls._queues


# --- over HTTP --------------------------------------------------------------------------------------------------------

LONG = tuple(f"{number:05}-{'w' * 200}@0" for number in range(SMALL_BYTES // 250))
"""Workflow names that make a poll's request body nearly as long as a small body may be."""


@asynccontextmanager
async def run_service() -> AsyncIterator[tuple[HttpEventStore, WatchedStore]]:
    """Run a service with room for one such body among the small ones, and for one waiting poll. Yield a client."""
    store = WatchedStore()
    settings = EventStoreSettings(dev=True, bodies_bytes=SMALL_PART * SMALL_BYTES)
    app = create_app([build_service(settings, store=store, bus=InProcessBus())])
    async with (
        app.router.lifespan_context(app),
        HttpEventStore("http://loom", transport=OverHttpx(httpx.ASGITransport(app)), attempts=1) as client,
        asyncio.timeout(20),
    ):
        yield client, store


async def test_a_waiting_poll_does_not_use_up_room_for_other_requests() -> None:
    """Otherwise idle workers would keep busy ones from renewing their leases."""
    async with run_service() as (client, store), asyncio.TaskGroup() as group:
        waiting = group.create_task(client.ask(replace(claims(), workflows=LONG)))
        await store.wait_for_looks(1)

        assert (await client.ask(replace(claims(wait_ms=0), workflows=LONG))).items == ()
        assert not waiting.done()
        waiting.cancel()


async def test_a_poll_returns_at_once_if_too_many_polls_wait() -> None:
    """The number of waiting polls is limited too. The worker is not refused: it polls again a little later."""
    async with run_service() as (client, store), asyncio.TaskGroup() as group:
        waiting = group.create_task(client.ask(replace(claims(), workflows=LONG)))
        await store.wait_for_looks(1)

        assert (await client.ask(replace(claims(), workflows=LONG))).items == ()
        assert not waiting.done()
        waiting.cancel()
