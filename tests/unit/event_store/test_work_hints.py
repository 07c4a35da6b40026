"""A process that doesn't lead the relay announces its starts and resumes itself. No relay runs in these tests."""

import asyncio
from dataclasses import replace
from unittest.mock import Mock

import pytest

from loom.kernel import calls as c
from loom.kernel.model.hints import ANNOUNCED, NotifyResume
from loom.kernel.model.parks import Message, MessageWait
from loom.testing import run_virtually
from loom_event_store.polls import direct_hints
from loom_event_store.polls.direct_hints import DirectHints
from loom_event_store.polls.long_polls import LongPolls
from loom_event_store.polls.relay import Relay
from loom_event_store.polls.wakeups import NotifyingStore, Wakeups
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.polls import ORDER, QUEUE, SHOP, Caller, claims, run_polls

NAMED = {"namespace": SHOP, "execution_id": ORDER}
START = c.Start(**NAMED, batch_id="s", workflow="w", queue=QUEUE)
SEND = c.Send(**NAMED, chain="*", message_id="m", name="go")


def make_writer(store, bus, *, is_leader=False):
    """Return the store of another process, in which no poll waits."""
    writer = NotifyingStore(store)
    writer.on_write = Wakeups(LongPolls(store, bus), DirectHints(bus), Mock(Relay, is_leader=is_leader)).on_write
    return writer


async def wait_for_claims(polls, store, number):
    """Return the tasks of so many polls, once they have found nothing."""
    looks = store.looks
    waiting = [asyncio.create_task(polls.ask(claims(grant_secret=f"p{n}"), Caller().receive)) for n in range(number)]
    await store.wait_for_looks(looks + number)
    return waiting


async def list_announced(*calls, is_leader=False):
    """Return the queue of each hint that these calls cause."""
    async with run_polls() as (_, store, bus):
        writer = make_writer(store, bus, is_leader=is_leader)
        for call in calls:
            await writer.ask(call)
            await asyncio.sleep(1)
        return [hint.queue for hint in bus.published]


async def check_a_burst_wakes_every_poll_with_one_hint_for_each_queue():
    """I43: a merged hint delays no work."""
    async with run_polls() as (polls, store, bus):
        waiting = await wait_for_claims(polls, store, 3)
        writer = make_writer(store, bus)

        for number, queue in enumerate([QUEUE, QUEUE, QUEUE, "other"]):
            await writer.ask(replace(START, execution_id=f"job-{number}", queue=queue))
        await asyncio.sleep(1)

        assert [len(poll.result().items) for poll in waiting if poll.done()] == [1, 1, 1]
        assert [hint.queue for hint in bus.published] == [QUEUE, "other"]


async def check_a_resume_wakes_the_worker(by_message):
    """The responses don't name the queue."""
    async with run_polls() as (polls, store, bus):
        started = await store.ask(START)
        (claimed,) = (await store.ask(claims(0))).items
        waits = (MessageWait(id="w", message=Message(name="go")),)
        parked = await store.ask(c.Park(**NAMED, credential=claimed.credential, batch_id="p", waits=waits))
        (poll,) = await wait_for_claims(polls, store, 1)
        resume = c.Resume(**NAMED, incarnation=started.execution.incarnation, park_seq=parked.park_seq)

        await make_writer(store, bus).ask(SEND if by_message else resume)
        await asyncio.sleep(1)

        assert poll.done()
        assert poll.result().items


async def check_a_message_wakes_the_worker():
    """The message ends a park."""
    await check_a_resume_wakes_the_worker(by_message=True)


async def check_an_operator_wakes_the_worker():
    """The operator ends a park."""
    await check_a_resume_wakes_the_worker(by_message=False)


async def check_only_runnable_work_is_announced():
    """Each needless hint costs every idle worker a statement."""
    assert await list_announced(START, replace(START, batch_id="t", if_exists="return"), SEND) == [QUEUE]
    assert await list_announced(replace(START, queue=None)) == []
    assert await list_announced(replace(START, delay_ms=60_000)) == []
    assert await list_announced(replace(START, if_exists="again", debounce_ms=60_000)) == []
    assert await list_announced(replace(START, if_exists="replace")) == []


async def check_the_leader_leaves_the_hint_to_its_relay():
    """Its relay publishes at once."""
    assert await list_announced(START, is_leader=True) == []


async def check_a_start_only_wakes_the_polls_of_its_workflow():
    """In a burst, the hint of one workflow must not stand for another."""
    async with run_polls() as (polls, store, bus):
        (poll,) = await wait_for_claims(polls, store, 1)
        writer, looks = make_writer(store, bus), store.looks

        await writer.ask(replace(START, execution_id="foreign", workflow="other"))
        await asyncio.sleep(1)
        assert store.looks == looks

        for workflow in ("other", "w", "other"):
            await writer.ask(replace(START, execution_id=f"job-{len(store.rows.heads)}", workflow=workflow))
        await asyncio.sleep(1)
        assert poll.done()


async def count_looks_after(*hints):
    """Return how often a poll asks the store after these hints about one execution, each a reason and a sequence."""
    async with run_polls() as (polls, store, _):
        await wait_for_claims(polls, store, 1)
        looks = store.looks
        for reason, sequence in hints:
            about = {"execution": ORDER, "incarnation": 1, "queue": QUEUE, "workflow": "w", "sequence": sequence}
            await polls._on_hint(NotifyResume(namespace=SHOP, reason=reason, **about))
            await asyncio.sleep(0.1)
        return store.looks - looks


async def check_a_start_wakes_a_poll_once():
    """The relay's hint covers a lost announcement, and a later event of the execution is news."""
    assert await count_looks_after((ANNOUNCED, 1), ("started", 1)) == 1
    assert await count_looks_after(("started", 1)) == 1
    assert await count_looks_after((ANNOUNCED, 1), ("started", 2)) == 2
    assert await count_looks_after((ANNOUNCED, 1), ("started", 1), ("started", 1)) == 2


OWN_POLLS = check_a_start_only_wakes_the_polls_of_its_workflow
BURST = check_a_burst_wakes_every_poll_with_one_hint_for_each_queue
MUTANTS = (
    (DirectHints.announce_work, 'about=f"{call.workflow}@{call.queue}"', "about=call.execution_id", BURST),
    (DirectHints.announce_work, 'about=f"{call.workflow}@{call.queue}"', "about=None", BURST),
    (DirectHints.announce_work, "{call.workflow}@", "", OWN_POLLS),
    (LongPolls._notify, "not workflow or", "True or", OWN_POLLS),
    (LongPolls._notify_claims, "start in self._announced", "False", check_a_start_wakes_a_poll_once),
    (DirectHints.announce_work, "answer.resumed", "False", check_a_message_wakes_the_worker),
    (DirectHints.announce_work, "c.Resume | c.Decide", "c.Decide", check_an_operator_wakes_the_worker),
    (LongPolls._on_hint, "== RUNNABLE", "is None", check_a_message_wakes_the_worker),
    (direct_hints.is_runnable_start, "not answer.created or ", "", check_only_runnable_work_is_announced),
    (direct_hints.is_runnable_start, "call.delay_ms or ", "", check_only_runnable_work_is_announced),
    (direct_hints.is_runnable_start, "call.debounce_ms or ", "", check_only_runnable_work_is_announced),
    (Wakeups.on_write, "not self._relay.is_leader", "True", check_the_leader_leaves_the_hint_to_its_relay),
)
CHECKS = dict.fromkeys(check for *_, check in MUTANTS)


@pytest.mark.parametrize("check", CHECKS)
def test_work_is_announced(check):
    """Time is virtual, and polls never look again by themselves."""
    run_virtually(check)


@pytest.mark.parametrize(("function", "old", "new", "check"), MUTANTS, ids=[each[1] for each in MUTANTS])
def test_each_rule_is_needed(function, old, new, check):
    """Each fault fails a check."""
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        run_virtually(check)
