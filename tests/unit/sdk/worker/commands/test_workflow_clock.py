"""`ctx.now()` shows the time at which the function runs, and every replay and rerun agrees."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from datetime import timedelta
from functools import partial
from types import SimpleNamespace

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.model.replay_rules import REPLAY
from loom.testing import Loom
from loom.worker.commands.workflow_clock import WorkflowClock
from loom.worker.earlier.context import EarlierState
from loom.worker.workflow_state import WorkflowState
from tests.fixtures.batches import virtual
from tests.fixtures.mutants.rewriting import rewrite
from tests.fixtures.sdk.bad_days import kill_worker
from tests.fixtures.sdk.codecs import Reversed

HOUR, DAY = 3600, 86400
WORLD = SimpleNamespace()


def open_world(env):
    vars(WORLD).update(env=env, lags=[], paid=[], is_broken=False)


@loom.step
async def note(time: float):
    WORLD.lags.append(round(WORLD.env.memory.rows.now() / 1000 - time))


@loom.workflow
async def nap(ctx):
    await ctx.sleep(60)


@loom.workflow(strict=True)
async def reads(ctx, before: str = ""):
    if before == "timer":
        await ctx.sleep(60)
    elif before == "child":
        await ctx.run_child(nap)
    elif before == "continue":
        await ctx.receive("go")
        ctx.continue_as_new()
    time = ctx.now().timestamp()
    if WORLD.is_broken:
        raise KeyError("a bug")
    await note(time)
    await ctx.receive("again")  # then another worker replays


async def wait_a_day(env):
    await asyncio.sleep(DAY)


async def stop_in_park(env):
    worker = env.work(reads)
    env.work(nap)
    await asyncio.sleep(10)
    await env.stop(worker)
    await env.client.send("x", "go")
    await asyncio.sleep(DAY)


async def block_for_an_hour(env):
    await asyncio.sleep(60)  # so that the blocked run records a reading, too
    WORLD.is_broken = True
    worker = env.work(reads)
    await asyncio.sleep(HOUR)
    await env.stop(worker)
    WORLD.is_broken = False
    await env.client.resume("x")


async def replay_to_the_end(env, worker, **options):
    await env.stop(worker)
    await asyncio.sleep(HOUR)
    env.work(reads, **options)
    await env.client.send("x", "again")
    assert (await env.until("x", "completed", "blocked")).display_status == "completed"


@pytest.mark.parametrize(
    ("before", "wait"),
    [
        ("", wait_a_day),
        ("", block_for_an_hour),
        ("timer", stop_in_park),
        ("child", stop_in_park),
        ("continue", stop_in_park),
    ],
    ids=["queue", "block", "timer", "child", "continue_as_new"],
)
@virtual
async def test_the_clock_includes_a_wait_for_a_worker(before, wait):
    async with Loom() as env:
        open_world(env)
        await env.client.start(reads.options(id="x"), before)
        await wait(env)

        worker = env.work(reads)
        await asyncio.sleep(60)

        assert WORLD.lags == [0]
        await replay_to_the_end(env, worker)


@pytest.mark.parametrize("codec", [None, Reversed()], ids=["plain", "coded"])
@pytest.mark.parametrize(("rules", "lag"), [(REPLAY, 0), (10, HOUR)])
@virtual
async def test_the_clock_includes_a_delay_under_the_new_rules(rules, lag, codec):
    async with Loom(codec=codec) as env:
        open_world(env)
        env.memory.rows.replay_rules = rules
        worker = env.work(reads)

        await env.client.start(reads.options(id="x", delay=HOUR))
        await asyncio.sleep(2 * HOUR)

        assert WORLD.lags == [pytest.approx(lag, abs=2)]
        await replay_to_the_end(env, worker)


@loom.workflow
async def remembers(ctx):
    time = ctx.now().timestamp()
    if WORLD.is_broken:
        raise ValueError("no bug")
    await ctx.receive("go")
    return time


@pytest.mark.parametrize("is_rerun", [False, True])
@virtual
async def test_a_prompt_reading_stays(is_rerun):
    async with Loom() as env:
        open_world(env)
        WORLD.is_broken = is_rerun
        worker = env.work(remembers)
        await env.client.start(remembers.options(id="x"))
        started_at = (await env.client.get("x")).created_at
        await asyncio.sleep(HOUR)
        await env.stop(worker)
        WORLD.is_broken = False

        if is_rerun:
            await env.client.rerun("x")
        await env.client.send("x", "go")
        env.work(remembers)

        assert await env.client.result("x") == started_at / 1000


@loom.workflow(strict=True)
async def auction(ctx):
    closes = ctx.now() + timedelta(minutes=10)
    await ctx.receive("bid")
    return ctx.now() <= closes


@virtual
async def test_a_bid_that_came_in_time_counts_after_an_outage():
    async with Loom() as env:
        worker = env.work(auction)
        execution = await env.client.start(auction)
        await asyncio.sleep(60)
        await env.stop(worker)

        await execution.send("bid")
        await asyncio.sleep(HOUR)
        env.work(auction)

        assert await execution.result() is True


@loom.step(retry=None)
async def pay(shop: str, time: float):
    await asyncio.sleep(shop == "bad")
    if shop == "bad" and WORLD.is_broken:
        raise OSError
    WORLD.paid.append((shop, time))


@loom.workflow
async def payout(ctx, sleeps: bool):
    if sleeps:
        await ctx.sleep(1)
    time = ctx.now().timestamp()
    await asyncio.gather(pay("bad", time), pay("good", time))


@pytest.mark.parametrize("sleeps", [False, True])
@pytest.mark.parametrize("delay", [0, HOUR])
@pytest.mark.parametrize("options", [{}, {"new_id": "fork"}, {"start_at": "0/pay/0"}], ids=["rerun", "fork", "from"])
@virtual
async def test_a_rerun_keeps_the_time_of_its_calls(sleeps, delay, options):
    async with Loom() as env:
        open_world(env)
        WORLD.is_broken = True
        env.work(payout)
        await env.client.start(payout.options(id="x", delay=delay), sleeps)
        await asyncio.sleep(DAY)
        WORLD.is_broken = False

        await env.client.rerun("x", **options)
        await env.until(options.get("new_id", "x"), "completed", "blocked")

        (_, time), *_ = WORLD.paid
        assert WORLD.paid == [("good", time), ("bad", time)]


@loom.step
async def slow(seconds: float):
    await asyncio.sleep(seconds)


@loom.workflow(strict=True)
async def hurries(ctx):
    """Give up the second step if the first ends early. Only the end of that step shows this decision in the log."""
    began, first, second, third = ctx.now(), slow(1), slow(20), slow(100)
    await first
    if ctx.now() < began + timedelta(seconds=10):
        second.cancel()
    else:
        await second
    await third


@virtual
async def test_a_reading_that_has_cancelled_a_step_stays_after_a_crash():
    async with Loom() as env:
        worker = env.work(hurries)
        await env.client.start(hurries.options(id="x"))
        await asyncio.sleep(50)
        await kill_worker(env, worker)
        await asyncio.sleep(HOUR)

        env.work(hurries)

        assert (await env.until("x", "completed", "failed", "blocked")).display_status == "completed"


@virtual
async def test_a_late_reading_costs_no_commit_and_a_prompt_one_no_event():
    async with Loom() as env:
        open_world(env)
        appends = []

        async def ask(call):
            if isinstance(call, c.Append):
                appends.append(call)
            return await env.memory.ask(call)

        env.work(payout, store=SimpleNamespace(ask=ask))
        for id, delay in (("prompt", 0), ("late", HOUR)):
            await (await env.client.start(payout.options(id=id, delay=delay), False)).result()

        prompt, late = ([len(call.events) for call in appends if call.execution_id == id] for id in ("prompt", "late"))
        assert late == [prompt[0] + 1, *prompt[1:]]


LATE = partial(test_the_clock_includes_a_wait_for_a_worker, before="", wait=wait_a_day)
BID = test_a_bid_that_came_in_time_counts_after_an_outage
OLD_RULES = partial(test_the_clock_includes_a_delay_under_the_new_rules, rules=10, lag=HOUR, codec=None)
MUTANTS = (
    (EarlierState, "read_clock", "return self.now", "return WorkflowState.read_clock(self)", OLD_RULES),
    (WorkflowState, "read_clock", "self._is_after_message", "False", BID),
    (WorkflowState, "read_clock", "self._copied and", "False and", partial(test_a_prompt_reading_stays, True)),
    (WorkflowClock, "read", "while self._recorded", "while False", LATE),
    (WorkflowClock, "_is_new_position", "self._patches.is_unbound", "True",
     partial(test_a_prompt_reading_stays, False)),
    (WorkflowClock, "_is_new_position", "in _ENDS", "in ()",
     test_a_reading_that_has_cancelled_a_step_stays_after_a_crash),
)  # fmt: skip


@pytest.mark.parametrize(("owner", "name", "old", "new", "test"), MUTANTS, ids=[each[2] for each in MUTANTS])
def test_each_guard_is_needed(owner, name, old, new, test):
    with rewrite(owner, name, old, new), pytest.raises(AssertionError):
        test()
