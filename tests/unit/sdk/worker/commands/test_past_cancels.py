"""A cancel that is over doesn't count any longer, and each cleanup finishes. Older logs keep their rules."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import sys
from contextlib import suppress
from functools import partial

import pytest

import loom
from loom.kernel.model.replay_rules import REPLAY
from loom.testing import Loom, run_virtually
from loom.worker.commands.cancels import Cancels
from loom.worker.event_loop import waiting
from loom.worker.event_loop.tasks import CancelCount, WorkflowTask
from tests.fixtures.mutants.patches import patch_function
from tests.fixtures.mutants.rewriting import rewrite

LEDGER = []
SHIPPING_S = 300
CANCEL_S = 120  # after the timeouts of the orders, and before their parcels ship


@loom.step
async def act(effect):
    await asyncio.sleep(1)
    LEDGER.append(effect)


@loom.step
async def refund(effect, result):
    LEDGER.append("refund")


@loom.step
async def look_up():
    await asyncio.sleep(1)


@loom.step(retry=None)
async def fail():
    await asyncio.sleep(1)
    raise OSError("down")


@loom.workflow
async def parcel(ctx, number):
    await ctx.sleep(SHIPPING_S)
    await act("ship")


def play(function, *args, cancel_at=None, has_old_rules=False):
    """Return the order's status or result, and its effects. A new worker replays the order before its cancel."""
    workflow = loom.workflow(name="order")(function)
    LEDGER.clear()

    async def scenario():
        async with Loom() as env:
            if has_old_rules:
                env.memory.rows.replay_rules = 11
            worker = env.work(workflow, parcel)
            execution = await env.client.start(workflow.options(id="x"), *args)
            await asyncio.sleep(cancel_at or CANCEL_S)
            env.memory.rows.replay_rules = REPLAY
            await env.stop(worker)
            env.work(workflow, parcel)
            if cancel_at:
                await execution.cancel()
            status = (await env.until("x", "completed", "failed", "cancelled", "blocked")).display_status
            end = await execution.result() if status == "completed" else status
            await asyncio.sleep(2 * SHIPPING_S)
            return end

    return run_virtually(scenario), LEDGER


# The ways in which a cancel comes and goes.


async def time_out_in_saga(ctx):
    with suppress(TimeoutError):
        async with ctx.timeout(60), ctx.saga():
            await ctx.receive("express")


async def time_out_with_finally(ctx):
    with suppress(TimeoutError):
        async with ctx.timeout(60):
            try:
                await ctx.receive("express")
            finally:
                await act("close")


async def fail_in_finally(ctx):
    with suppress(loom.StepFailed):
        async with ctx.timeout(60):
            try:
                await ctx.receive("express")
            finally:
                await fail()


async def swallow_timeout(ctx):
    async with ctx.timeout(60):
        with suppress(asyncio.CancelledError):
            await ctx.receive("express")


async def swallow_timeout_and_go_on(ctx):
    async with ctx.timeout(60):
        with suppress(asyncio.CancelledError):
            await ctx.receive("express")
        await act("close")


async def fail_at_end_of_group(ctx):
    with suppress(ExceptionGroup):
        async with asyncio.TaskGroup() as group:
            group.create_task(fail())
            group.create_task(ctx.sleep(60))


async def fail_inside_group(ctx):
    with suppress(ExceptionGroup):
        async with asyncio.TaskGroup() as group:
            group.create_task(fail())
            try:
                await ctx.receive("express")
            finally:
                await act("close")


PASTS = {
    each.__name__: each
    for each in (
        time_out_in_saga,
        time_out_with_finally,
        fail_in_finally,
        swallow_timeout,
        swallow_timeout_and_go_on,
        fail_at_end_of_group,
        fail_inside_group,
    )
}
each_past = pytest.mark.parametrize("past", PASTS)


async def ship_after(ctx, past):
    await act.options(undo=refund)("charge")
    await PASTS[past](ctx)
    await ctx.map(parcel, range(3))


async def wait_after(ctx, past):
    try:
        async with ctx.timeout(600):
            await PASTS[past](ctx)
            await ctx.receive("review")
    except TimeoutError:
        return "no review"


async def refund_in_task_after(ctx, past):
    async def sell():
        packed = ctx.receive("packed")  # so that no command lies between the two cancels
        await PASTS[past](ctx)
        try:
            await packed
        except asyncio.CancelledError:
            await ctx.map(give_back, ["refund"])
            raise

    await ctx.gather(sell(), ctx.receive("never"))


async def give_back(effect, steps=1):
    for _ in range(steps):
        await look_up()
    await act(effect)


async def refund_in_each_task(ctx, form):
    async def sell(number):
        try:
            await ctx.run_child(parcel, number)
        except asyncio.CancelledError:
            effects = [f"refund {number}a", f"refund {number}b"]
            slow = partial(give_back, steps=1 + number)  # the first task ends the run before the second is done
            if form == "map":
                await ctx.map(slow, effects)
            else:
                await ctx.gather(*map(slow, effects))
            raise

    first, second = (asyncio.create_task(sell(number)) for number in range(2))
    await first
    await second


@each_past
def test_a_cancel_stops_the_children_that_follow_an_earlier_cancel(past):
    end, effects = play(ship_after, past, cancel_at=CANCEL_S)

    assert end == "cancelled"
    assert "ship" not in effects
    assert effects[-1] == "refund"


@each_past
def test_an_outer_timeout_raises_its_own_error_after_an_earlier_cancel(past):
    end, _ = play(wait_after, past)

    assert end == "no review"


@each_past
def test_a_task_finishes_its_cleanup_after_an_earlier_cancel(past):
    _, effects = play(refund_in_task_after, past, cancel_at=CANCEL_S)

    assert effects.count("refund") == 1


@pytest.mark.parametrize("form", ["map", "gather"])
def test_each_task_finishes_a_cleanup_that_begins_with_tasks(form):
    _, effects = play(refund_in_each_task, form, cancel_at=CANCEL_S)

    assert sorted(effects) == ["refund 0a", "refund 0b", "refund 1a", "refund 1b"]


@pytest.mark.parametrize("past", ["time_out_in_saga", "time_out_with_finally", "fail_in_finally", "swallow_timeout"])
def test_a_cleanup_outlasts_a_timeout_inside_it(past):
    async def send_back(ctx):
        try:
            await ctx.receive("packed")
        except asyncio.CancelledError:
            await PASTS[past](ctx)
            with ctx.unchecked():
                await ctx.start_child(parcel, 0)
            raise

    _, effects = play(send_back, cancel_at=CANCEL_S)

    assert effects.count("ship") == 1


@pytest.mark.parametrize(("uncancels", "effects"), [(False, ["ship", "ship"]), (True, [])])
def test_a_map_after_a_swallowed_cancel_is_a_cleanup_as_the_reference_says(uncancels, effects):
    async def go_on(ctx):
        with suppress(asyncio.CancelledError):
            await ctx.receive("express")
        if uncancels:
            asyncio.current_task().uncancel()
        await ctx.map(parcel, range(2))

    async def order(ctx):
        task = asyncio.create_task(go_on(ctx))
        await ctx.sleep(60)
        task.cancel()
        await task

    assert play(order, cancel_at=CANCEL_S) == ("cancelled", effects)


@pytest.mark.parametrize("form", ["group", "gather"])
def test_a_failed_group_interrupts_a_cleanup_as_the_reference_says(form):
    async def order(ctx):
        try:
            await ctx.receive("packed")
        finally:
            if form == "group":
                await fail_at_end_of_group(ctx)
            else:
                await ctx.gather(fail(), on_error="collect")
            await act("refund")

    _, effects = play(order, cancel_at=CANCEL_S)

    is_interrupted = form == "group" and sys.version_info >= (3, 13)
    assert effects == ([] if is_interrupted else ["refund"])


def test_a_run_under_earlier_rules_keeps_them():
    """Its log may have been written under them, so other rules could block the run."""
    _, effects = play(ship_after, "time_out_in_saga", cancel_at=CANCEL_S, has_old_rules=True)
    assert effects == ["charge", "ship", "ship", "ship", "refund"]

    end, _ = play(wait_after, "fail_in_finally", has_old_rules=True)
    assert end == "failed"

    _, effects = play(refund_in_each_task, "map", cancel_at=CANCEL_S, has_old_rules=True)
    assert sorted(effects) == ["refund 0a", "refund 0b"]


SHIPS = test_a_cancel_stops_the_children_that_follow_an_earlier_cancel
TIMES_OUT = test_an_outer_timeout_raises_its_own_error_after_an_earlier_cancel
MUTANTS = {
    "every handler leaves a lasting mark": (
        partial(rewrite, CancelCount, "begin_cleanup", "task.is_cleaning_up", "False"),
        partial(SHIPS, "time_out_in_saga"),
    ),
    "a timeout keeps a replaced cancel": (
        partial(rewrite, waiting, "timeout", "task.cancels.end_timeout(task)", "pass"),
        partial(TIMES_OUT, "fail_in_finally"),
    ),
    "a cancel that was taken back stays ignored": (
        patch_function("uncancel", asyncio.Task.uncancel, WorkflowTask),
        partial(test_a_task_finishes_its_cleanup_after_an_earlier_cancel, "swallow_timeout_and_go_on"),
    ),
    "only a command begins a cleanup": (
        partial(rewrite, Cancels, "_plan", "marks_cleanup_tasks = True", "marks_cleanup_tasks = False"),
        partial(test_each_task_finishes_a_cleanup_that_begins_with_tasks, "map"),
    ),
}
if sys.version_info < (3, 13):
    MUTANTS["a group cancels at its end"] = (
        patch_function("cancel", asyncio.Task.cancel, WorkflowTask),
        partial(TIMES_OUT, "fail_at_end_of_group"),
    )


@pytest.mark.parametrize("name", MUTANTS)
def test_each_guard_is_needed(name):
    mutant, test = MUTANTS[name]

    with mutant(), pytest.raises(AssertionError):
        test()
