"""Polls that wait before they read. Each guard has a check, and a mutant that fails it.

Time is virtual, so a check sees exactly how long a poll has waited.
"""

import asyncio
from dataclasses import replace
from itertools import count
from unittest.mock import Mock

import pytest

from loom.errors import Invalid, NotFound, StoreUnavailable
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.hints import NotifyResume
from loom.stores.memory import MemoryEventStore
from loom.testing.virtual_time import run_virtually
from loom_event_store.polls import long_polls, recent_looks, wakeups
from loom_event_store.polls.long_polls import LOOK_AGAIN_S, LongPolls
from loom_event_store.polls.recent_looks import RecentLooks
from loom_event_store.polls.waiting_claims import WaitingClaims
from loom_event_store.polls.wakeups import Wakeups
from tests.fixtures.mutants.mutant import no_op
from tests.fixtures.mutants.rewriting import rewrite

SHOP = {"namespace": "shop"}
MOMENT_S = 0.125


class Scene:
    """The polls of one replica. `elsewhere` is the same store at another replica, whose hints are lost."""

    def __init__(self):
        self.elsewhere = MemoryEventStore()
        self.waiting_claims = WaitingClaims()
        self.reads = 0
        self.after_read = no_op
        self.bus = Mock()
        self.polls = LongPolls(self, self.bus)
        self.on_write = Wakeups(self.polls, Mock(), Mock()).on_write
        self.has_hung_up = asyncio.Event()
        self._numbers = count()

    async def ask(self, call):
        """Make the read of a poll."""
        self.reads += 1
        found = await self.elsewhere.ask(call)
        if pending := self.after_read():
            await pending
        return found

    async def write(self, call):
        """Make a call at this replica, without a hand-over."""
        self.on_write(call, await self.elsewhere.ask(call))

    async def hand_over(self, id, **members):
        """Start an execution at this replica while a poll waits, as Postgres does. Return the poll and its claim."""
        call = self.make_poll(**members)
        polling = await self.begin(call)
        with self.waiting_claims.lend("shop", {"q"}) as (lent,):
            started = await self.elsewhere.ask(make_start(id))
            lent.serve(await self.elsewhere.ask(call))
        self.waiting_claims.settled = {("shop", id)}
        self.on_write(make_start(id), replace(started, is_first_try=True))
        return call, (await polling).items[0]

    async def hint(self, id, queue):
        """Deliver a hint."""
        hint = NotifyResume(**SHOP, execution=id, incarnation=1, queue=queue, workflow="w", reason="x", sequence=1)
        await self.bus.subscribe.call_args.args[1](hint)

    def make_poll(self, **members):
        """Return a worker's next poll."""
        given = {"queue": "q", "workflows": ("w@0",), "max": 5, "owner": "worker", "wait_ms": 10_000}
        return c.ClaimRunnable(**SHOP, **given | {"grant_secret": f"{next(self._numbers):032}"} | members)

    async def begin(self, call):
        """Return the task of a poll, a moment after it has begun."""
        polling = asyncio.create_task(self.polls.ask(call, self._receive))
        await asyncio.sleep(MOMENT_S)
        return polling

    async def time(self, call):
        """Return the response to a poll, and the seconds that it took."""
        began_at = asyncio.get_running_loop().time()
        found = await self.polls.ask(call, self._receive)
        return found, asyncio.get_running_loop().time() - began_at

    async def assert_claims(self, id, within_s=0, **members):
        """Check that the worker's next poll gets this execution in time."""
        claims, seconds = await self.time(self.make_poll(**members))
        assert [item.head.execution_id for item in claims.items] == [id]
        assert seconds <= within_s

    async def assert_ended(self, id, within_s=0, **members):
        """Check that a poll gets the end of this execution in time."""
        log, seconds = await self.time(make_wait(id, **members))
        assert log.end is not None
        assert seconds <= within_s

    async def _receive(self):
        await self.has_hung_up.wait()
        return {"type": "http.disconnect"}


def make_start(id, workflow="w"):
    """Return a start."""
    return c.Start(**SHOP, execution_id=id, batch_id="start", workflow=workflow, code_version="0", queue="q")


def make_end(claimed):
    """Return the append that completes an execution."""
    own, events = claimed.credential, (NewEvent(kind="EXECUTION_COMPLETED"),)
    return c.Append(**SHOP, execution_id=own.execution_id, credential=own, batch_id="end", events=events)


def make_wait(id, wait_ms=10_000, **members):
    """Return a client's poll for the end of an execution."""
    return c.ReadEvents(**SHOP, execution_id=id, from_seq=c.END, wait_ms=wait_ms, **members)


async def workflow_of_an_idle_worker_costs_one_read(scene):
    """That of its result. Neither the worker's next poll nor the client's begins with a read."""
    await scene.hand_over("first")
    scene.reads = 0

    for id in "ab":
        _, claimed = await scene.hand_over(id)
        waiting = await scene.begin(make_wait(id))
        await scene.write(make_end(claimed))
        assert (await waiting).end.kind == "EXECUTION_COMPLETED"

    assert scene.reads == 2


async def work_whose_hint_is_lost_waits_for_one_pause(scene):
    """So do delayed starts and expired leases, which have no hint. That holds for a poll that isn't the first, too."""
    await scene.hand_over("a")
    await scene.begin(scene.make_poll(owner="other", max=1))
    for id in "bc":
        await scene.elsewhere.ask(make_start(id))

    await scene.assert_claims("b", LOOK_AGAIN_S - 2 * MOMENT_S, max=1)


async def worker_that_is_handed_all_its_work_goes_on_asking(scene):
    """Only a read frees expired leases, and records that the worker is alive."""
    for number in range(round(2.5 * LOOK_AGAIN_S / MOMENT_S)):
        await scene.hand_over(f"id-{number}")

    assert scene.reads == 3


async def short_poll_reads_before_it_returns(scene):
    """It doesn't wait beyond its own deadline either."""
    _, claimed = await scene.hand_over("a")
    await scene.elsewhere.ask(make_end(claimed))

    await scene.assert_ended("a", MOMENT_S, wait_ms=125)


async def hint_between_two_polls_is_not_missed(scene):
    """No poll waits when it arrives."""
    await scene.hand_over("a")
    await scene.elsewhere.ask(make_start("b"))
    await scene.hint("b", "q")

    await scene.assert_claims("b")


async def work_that_arrives_during_a_read_is_not_missed(scene):
    """It is the last read of a poll whose time is over."""
    _, claimed = await scene.hand_over("a", max=1)
    release = scene.write(c.Release(**SHOP, execution_id="a", credential=claimed.credential))
    scene.after_read = Mock(side_effect=[None, release, None])
    assert not (await scene.time(scene.make_poll(wait_ms=1)))[0].items

    await scene.assert_claims("a")


async def write_between_two_polls_needs_no_hint(scene):
    """A release stands for all calls that may leave work."""
    _, claimed = await scene.hand_over("a")
    await scene.write(c.Release(**SHOP, execution_id="a", credential=claimed.credential))

    await scene.assert_claims("a")


async def gap_in_the_hints_undoes_all_looks(scene):
    """The bus reports it."""
    _, claimed = await scene.hand_over("a")
    await scene.elsewhere.ask(make_end(claimed))
    await scene.elsewhere.ask(make_start("b"))
    scene.bus.subscribe.call_args.kwargs["on_gap"]()

    await scene.assert_claims("b")
    await scene.assert_ended("a")


async def retry_gets_what_it_holds_at_once(scene):
    """The worker has lost the response."""
    call, _ = await scene.hand_over("a")

    await scene.assert_claims("a", grant_secret=call.grant_secret)


async def retry_of_a_poll_that_failed_reads_at_once(scene):
    """The store has claimed for it, and then lost the connection."""
    await scene.time(scene.make_poll(wait_ms=1))
    await scene.elsewhere.ask(make_start("a"))
    call, scene.after_read = scene.make_poll(wait_ms=1), Mock(side_effect=[StoreUnavailable("lost"), None])
    with pytest.raises(StoreUnavailable):
        await scene.time(call)

    await scene.assert_claims("a", grant_secret=call.grant_secret)


async def retry_of_a_poll_that_was_cut_off_reads_at_once(scene):
    """A write has claimed for it just before."""
    await scene.hand_over("a")
    call = scene.make_poll()
    polling = await scene.begin(call)
    await scene.elsewhere.ask(make_start("b"))
    await scene.elsewhere.ask(call)
    polling.cancel()
    await asyncio.wait([polling])

    await scene.assert_claims("b", grant_secret=call.grant_secret)


async def full_hand_over_may_have_left_work(scene):
    """The poll had no room for more."""
    await scene.hand_over("a", max=1)
    await scene.elsewhere.ask(make_start("b"))

    await scene.assert_claims("b")


async def ordinary_claim_may_have_left_work(scene):
    """Postgres skips an execution that is locked, and nothing announces it again."""
    await scene.elsewhere.ask(make_start("a"))
    await scene.assert_claims("a")
    await scene.elsewhere.ask(make_start("b"))

    await scene.assert_claims("b")


async def look_says_nothing_about_other_workflows(scene):
    """The queue has work that the first poll couldn't run."""
    await scene.elsewhere.ask(make_start("b", workflow="other"))
    await scene.hand_over("a")

    await scene.assert_claims("b", workflows=("other@0",))


async def malformed_poll_is_rejected_at_once(scene):
    """A write would claim for it with a secret that is easy to guess."""
    await scene.hand_over("a")

    polling = await scene.begin(scene.make_poll(grant_secret="short"))

    assert polling.done()
    assert isinstance(polling.exception(), Invalid)


async def nothing_is_claimed_for_a_worker_that_has_hung_up(scene):
    """The execution would wait for a whole lease."""
    await scene.hand_over("a")
    polling = await scene.begin(scene.make_poll())
    await scene.elsewhere.ask(make_start("b"))

    scene.has_hung_up.set()

    assert not (await polling).items


async def poll_of_a_client_that_has_hung_up_ends(scene):
    """It has not read the store yet."""
    await scene.hand_over("a")
    waiting = await scene.begin(make_wait("a"))

    scene.has_hung_up.set()
    await asyncio.sleep(MOMENT_S)

    assert waiting.done()


async def service_that_stops_holds_no_poll(scene):
    """The poll arrives after the stop has woken the others."""
    await scene.hand_over("a")
    scene.polls.stopping = True

    assert (await scene.time(scene.make_poll()))[1] == 0


async def end_before_the_poll_is_not_missed(scene):
    """Its worker, an operator or another replica has written it."""
    _, claimed = await scene.hand_over("a")
    await scene.write(make_end(claimed))
    await scene.hand_over("b")
    await scene.write(c.Terminate(**SHOP, execution_id="b", incarnation="*", batch_id="end"))
    _, claimed = await scene.hand_over("c")
    await scene.elsewhere.ask(make_end(claimed))
    await scene.hint("c", None)

    for id in "abc":
        await scene.assert_ended(id)


async def retried_start_does_not_delay_its_result(scene):
    """Its response is the first one, although the execution has ended."""
    _, claimed = await scene.hand_over("a")
    await scene.write(make_end(claimed))
    await scene.write(make_start("a"))

    await scene.assert_ended("a")


async def start_that_a_failover_has_lost_is_reported_after_one_pause(scene):
    """The response comes from the store, never from a look."""
    await scene.hand_over("a")
    scene.elsewhere = MemoryEventStore()

    waiting = await scene.begin(make_wait("a"))
    await asyncio.sleep(LOOK_AGAIN_S)

    assert waiting.done()
    assert isinstance(waiting.exception(), NotFound)


async def poll_for_events_reads_at_once(scene):
    """A running execution has some."""
    await scene.hand_over("a")

    assert (await scene.time(replace(make_wait("a"), from_seq=1)))[1] == 0


async def memory_is_bounded(scene):
    """Nobody waits for these executions, and these workers never poll again."""
    looks, call = scene.polls.looks, scene.make_poll()
    for number in range(recent_looks.LOOKS_MAX):
        looks.track_running("shop", f"id-{number}")
        looks.begin(replace(call, owner=f"worker-{number}"))

    assert len(looks._running) + len(looks._queues["shop"]) <= recent_looks.LOOKS_MAX


MUTANTS = {
    workflow_of_an_idle_worker_costs_one_read: (wakeups, "_makes_no_work", "isinstance(call, c.Append) or", ""),
    work_whose_hint_is_lost_waits_for_one_pause: (LongPolls, "_wait_first", "+ self._look_again_s", "+ 2.25"),
    worker_that_is_handed_all_its_work_goes_on_asking: (
        RecentLooks,
        "track_empty",
        "look.grant_secret =",
        "look.at, look.grant_secret = self._clock(),",
    ),
    short_poll_reads_before_it_returns: (LongPolls, "_wait_first", "min(deadline,", "max(deadline,"),
    hint_between_two_polls_is_not_missed: (LongPolls, "_notify", 'what == "claims"', "False"),
    work_that_arrives_during_a_read_is_not_missed: (
        RecentLooks,
        "track_empty",
        "self._locate(call)",
        "self.begin(call) or self._locate(call)",
    ),
    write_between_two_polls_needs_no_hint: (wakeups, "_makes_no_work", "c.Append", "object"),
    gap_in_the_hints_undoes_all_looks: (LongPolls, "notify_all", "self.looks.forget_all()", ""),
    retry_gets_what_it_holds_at_once: (RecentLooks, "_take_queue", '("", call.grant_secret)', '("",)'),
    retry_of_a_poll_that_failed_reads_at_once: (RecentLooks, "_take_queue", '("", call', "(None, call"),
    retry_of_a_poll_that_was_cut_off_reads_at_once: (
        RecentLooks,
        "_take_queue",
        'secret, ""',
        "secret, look.grant_secret",
    ),
    full_hand_over_may_have_left_work: (long_polls, "_has_left_nothing", "< call.max", "<= call.max"),
    ordinary_claim_may_have_left_work: (long_polls, "_has_left_nothing", "not is_enough(found)", "True"),
    look_says_nothing_about_other_workflows: (recent_looks, "_hash_terms", "call.workflows,", ""),
    malformed_poll_is_rejected_at_once: (recent_looks, "_is_wellformed", "return False", "return True"),
    nothing_is_claimed_for_a_worker_that_has_hung_up: (
        LongPolls,
        "_keep_open",
        "if hung_up.done() and",
        "if False and",
    ),
    poll_of_a_client_that_has_hung_up_ends: (LongPolls, "_keep_open", " and not hung_up.done()", ""),
    service_that_stops_holds_no_poll: (LongPolls, "_wait_first", " or self.stopping", ""),
    end_before_the_poll_is_not_missed: (LongPolls, "_notify", 'what == "end"', "False"),
    retried_start_does_not_delay_its_result: (Wakeups, "_update_looks", " and answer.is_first_try", ""),
    start_that_a_failover_has_lost_is_reported_after_one_pause: (LongPolls, "_wait_first", "min(", "max("),
    poll_for_events_reads_at_once: (RecentLooks, "take", "from_seq=c.END, ", ""),
    memory_is_bounded: (RecentLooks, "_make_room", "self.forget_all()", "pass"),
}


def run(check):
    """Run a check in a new scene."""

    async def main():
        scene = Scene()
        await scene.polls.start()
        await check(scene)

    run_virtually(main)


@pytest.mark.parametrize("check", MUTANTS, ids=lambda check: check.__name__)
def test_guard_holds(check):
    """The checks above pass on the real code."""
    run(check)


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("check", MUTANTS, ids=lambda check: check.__name__)
def test_mutant_of_the_guard_is_caught(check):
    """Negative control: each check fails without its guard."""
    with rewrite(*MUTANTS[check]), pytest.raises(AssertionError):
        run(check)
