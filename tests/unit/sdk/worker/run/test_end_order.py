"""A run ends in one order: its work, then its cleanups and undos, and only then its parent or its replacement."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from concurrent.futures import Future
from contextlib import suppress
from functools import partial
from types import SimpleNamespace

import pytest

import loom
from loom.worker.attempts.attempts import Attempts
from loom.worker.commands.cancels import Cancels
from loom.worker.event_loop.tasks import Resumed
from loom.worker.replay.leftovers import Leftovers
from loom.worker.run import step_states
from loom.worker.run.cancelled_steps import CancelledSteps
from loom.worker.run.other_executions import OtherExecutions
from loom.worker.run.steps import Steps
from loom.worker.run.unwinder import Unwinder
from loom.worker.step_calls.awaited_threads import list_awaited_threads
from tests.fixtures.mutants.rewriting import rewrite, rewrite_in_place
from tests.fixtures.sdk.bank import HOUR, MINUTE, Bank, End, cancel_after, do, pay, play, sold_out

warm_and_cold = pytest.mark.parametrize("options", [{}, {"warm": None}], ids=["warm", "cold"])

# --- threads


@loom.step(retry=None)
async def ship_in_thread(seconds: float) -> None:
    """Await a call as `asyncio.to_thread` does. A real thread would stop the virtual time."""
    call = Future()
    call.set_running_or_notify_cancel()
    call.add_done_callback(lambda _: Bank.current.entries.setdefault("thread", "ship"))
    asyncio.get_running_loop().call_later(seconds, call.set_result, None)
    await asyncio.wrap_future(call, loop=SimpleNamespace(create_future=asyncio.Future))


@loom.workflow
async def threaded(ctx):
    await ship_in_thread(30)


def test_a_cancelled_child_ends_after_its_thread():
    async def order(ctx):
        await pay()
        await ctx.run_child(threaded)

    assert play(order, threaded, script=cancel_after(5)) == End("cancelled", ["charge a", "ship", "refund a"])


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("by", ["cancel", "timeout"])
@pytest.mark.parametrize("seconds", [2 * MINUTE, HOUR])
def test_undos_wait_for_a_thread_or_list_it(by, seconds):
    async def order(ctx):
        await pay()
        await ship_in_thread.options(timeout=5 if by == "timeout" else None)(seconds)

    end = play(order, script=cancel_after(5) if by == "cancel" else None)

    late = (["charge a", "refund a", "ship"], {"ship_in_thread": "abandoned"})
    assert (end.ledger, end.debts) == (late if seconds == HOUR else (["charge a", "ship", "refund a"], {}))


async def in_group(call):
    async with asyncio.TaskGroup() as group:
        group.create_task(call)


@pytest.mark.parametrize("around", [lambda call: call, asyncio.gather, partial(asyncio.wait_for, timeout=60), in_group])
async def test_a_real_thread_is_found_behind_the_usual_awaits(around):
    began, may_end = Future(), Future()

    async def step():
        await around(asyncio.to_thread(lambda: (began.set_result(None), may_end.result(60))))

    task = asyncio.create_task(step())
    await asyncio.wrap_future(began)
    running = [call.running() for call in list_awaited_threads(task)]
    may_end.set_result(None)
    await task

    assert running == [True]


# --- children


@loom.workflow
async def parcel(ctx, name: str = "parcel"):
    await asyncio.shield(do(f"ship {name}", 5 * MINUTE if name != "first" else 20))


@loom.workflow(strict=False)
async def depot(ctx):
    await ctx.start_child(parcel)
    await sold_out()


@pytest.mark.exhaustive(every=3)
@warm_and_cold
@pytest.mark.parametrize("count", [1, 30])
def test_children_that_the_end_would_cancel_end_before_the_undos(count, options):
    async def order(ctx):
        await pay()
        for child in [await ctx.start_child(parcel, name) for name in ["first", *["next"] * count]]:
            await child

    end = play(order, parcel, script=cancel_after(5), concurrency=50, **options)

    assert end == End("cancelled", ["charge a", "ship first", *["ship next"] * count, "refund a"])


def test_the_children_of_a_failed_child_end_before_the_undos():
    async def order(ctx):
        await pay()
        await ctx.run_child(depot)

    assert play(order, depot, parcel) == End("failed", ["charge a", "ship parcel", "refund a"])


def test_a_run_without_undos_waits_for_no_child():
    assert play(depot.function, parcel, strict=False).seconds < MINUTE


def test_undos_wait_for_no_abandoned_child():
    async def order(ctx):
        await pay()
        await ctx.start_child(parcel.options(on_parent_close="abandon"))
        await sold_out()

    assert play(order, parcel) == End("failed", ["charge a", "refund a", "ship parcel"])


def test_a_replacement_begins_after_the_children():
    async def order(ctx, is_new=False):
        if is_new:
            return await do("replacement")
        with ctx.unchecked():
            await ctx.start_child(parcel)
        return await ctx.sleep(HOUR)

    async def script(env):
        await asyncio.sleep(5)
        await env.client.start(loom.workflow(order).options(id="w", if_exists="replace"), True)

    assert play(order, parcel, script=script) == End("completed", ["ship parcel", "replacement"])


# --- work that the function doesn't await


@loom.workflow
async def settle(ctx):
    await do("recall")
    await do("refund")


SHIELDED = {
    "steps": lambda ctx: asyncio.gather(do("recall"), do("refund", 5 * MINUTE)),
    "task": settle.function,
    "child": lambda ctx: ctx.run_child(settle),
}


@warm_and_cold
def test_a_shielded_step_is_retried_after_a_cancel(options):
    async def order(ctx):
        await asyncio.shield(do("refund", 20))

    assert play(order, script=cancel_after(5), down={"refund": MINUTE}, **options) == End("cancelled", ["refund"])


@pytest.mark.exhaustive(every=3)
@warm_and_cold
@pytest.mark.parametrize("work", SHIELDED)
def test_shielded_work_outlasts_a_cancel(work, options):
    async def order(ctx):
        await asyncio.shield(SHIELDED[work](ctx))

    end = play(order, settle, script=cancel_after(5), down={"recall": 2 * MINUTE}, **options)

    assert end == End("cancelled", ["recall", "refund"])


@warm_and_cold
def test_the_child_of_a_cleanup_outlasts_a_cancel(options):
    async def order(ctx):
        try:
            await ctx.sleep(HOUR)
        except asyncio.CancelledError:
            with ctx.unchecked():
                await ctx.start_child(settle)
            raise

    end = play(order, settle, script=cancel_after(5), down={"recall": 2 * MINUTE}, **options)

    assert end == End("cancelled", ["recall", "refund"])


@warm_and_cold
def test_steps_without_an_await_run_by_their_policies(options):
    async def order(ctx):
        for name in ("ship", "mail"):
            with ctx.unchecked():
                do.options(rate=loom.Rate("post", 1, per=5 * MINUTE))(name)

    assert play(order, down={"ship": MINUTE}, **options) == End("completed", ["mail", "ship"])


@pytest.mark.parametrize("rules", [12, 13])
def test_a_wait_of_the_ended_function_takes_no_message_from_the_next_run(rules):
    async def order(ctx, is_first=True):
        if is_first:
            with ctx.unchecked():
                ctx.receive("item")
            with ctx.unchecked():
                do("mail")
            ctx.continue_as_new(False)
        await do(await ctx.receive("item", timeout=HOUR))

    async def script(env):
        await asyncio.sleep(10)
        await env.client.send("w", "item", "book")

    assert play(order, script=script, down={"mail": MINUTE}, rules=rules) == End("completed", ["mail", "book"])


async def ship_later(ctx):
    await pay()
    with ctx.unchecked():
        do("ship")


@warm_and_cold
def test_a_cancel_after_the_return_lets_the_steps_run(options):
    assert play(ship_later, script=cancel_after(10), down={"ship": MINUTE}, **options) == End(
        "completed", ["charge a", "ship"]
    )


@warm_and_cold
def test_the_deadline_of_that_cancel_lists_the_step_that_it_drops(options):
    end = play(ship_later, script=cancel_after(10), down={"ship": HOUR}, **options)

    assert end == End("completed", ["charge a"], {"charge": "kept", "do": "abandoned"})


def test_a_function_that_swallows_its_cancel_lists_the_step_that_it_drops():
    async def order(ctx):
        with ctx.unchecked():
            do("ship")
        with suppress(asyncio.CancelledError):
            await ctx.sleep(HOUR)

    assert play(order, script=cancel_after(10), down={"ship": MINUTE}) == End("completed", [], {"do": "abandoned"})


@warm_and_cold
def test_a_helper_of_a_cleanup_may_catch_an_error(options):
    async def apologize_and_refund():
        with suppress(loom.StepFailed):
            await sold_out()
        await do("recall")
        await do("refund")

    async def order(ctx):
        async def member(fails):
            try:
                await (sold_out() if fails else ctx.sleep(HOUR))
            except asyncio.CancelledError:
                await apologize_and_refund()
                raise

        await ctx.map(member, [False, True])

    assert play(order, down={"recall": MINUTE}, **options) == End("failed", ["recall", "refund"])


def mutate(*change):
    return partial(rewrite, *change)


MUTANTS = {
    "awaited threads are unknown": (
        mutate(Attempts, "_expect_end", "running.call is None", "False"),
        test_a_cancelled_child_ends_after_its_thread,
    ),
    "a child leaves its thread": (
        mutate(CancelledSteps, "choose_end_time", "is_child and ", "False and "),
        test_a_cancelled_child_ends_after_its_thread,
    ),
    "undos overtake a thread": (
        mutate(Unwinder, "_begin_stage", "self._steps.cancelled.await_threads(commands)", "pass"),
        partial(test_undos_wait_for_a_thread_or_list_it, "timeout", 2 * MINUTE),
    ),
    "a late thread isn't listed": (
        mutate(CancelledSteps, "abandon_threads", "self._list_threads(steps)", "()"),
        partial(test_undos_wait_for_a_thread_or_list_it, "timeout", HOUR),
    ),
    "undos overtake children": (
        mutate(Unwinder, "begin_run", "self._has_due(unwinding)", "False"),
        partial(test_children_that_the_end_would_cancel_end_before_the_undos, 1, {}),
    ),
    "each run waits for its children": (
        mutate(Unwinder, "begin_run", "self._has_due(unwinding)", "True"),
        test_a_run_without_undos_waits_for_no_child,
    ),
    "undos overtake grandchildren": (
        mutate(OtherExecutions, "is_end_awaited", "head.undos_ahead", "False"),
        test_the_children_of_a_failed_child_end_before_the_undos,
    ),
    "a replacement overtakes children": (
        mutate(OtherExecutions, "is_end_awaited", "head.successor is not None", "False"),
        test_a_replacement_begins_after_the_children,
    ),
    "a shield spares no step": (
        partial(rewrite_in_place, step_states.choose_column, "step.is_spared", "False"),
        partial(test_a_shielded_step_is_retried_after_a_cancel, {}),
    ),
    "a shield spares no task": (
        mutate(Leftovers, "wind_down", "task.is_shielded", "False"),
        partial(test_shielded_work_outlasts_a_cancel, "task", {}),
    ),
    "a cleanup's child is cancelled": (
        mutate(Cancels, "_list_of_cleanups", "each.is_cleanup", "False"),
        partial(test_the_child_of_a_cleanup_outlasts_a_cancel, {}),
    ),
    "a late cancel drops steps": (
        mutate(Steps, "fate_of", "self._instance.was_cancelled", "self._log.cancel_seq is not None"),
        partial(test_a_cancel_after_the_return_lets_the_steps_run, {}),
    ),
    "waits go on": (
        mutate(Steps, "sort_out", "*waits, ", ""),
        # Under later rules, the next run would get the message anyway.
        partial(test_a_wait_of_the_ended_function_takes_no_message_from_the_next_run, 12),
    ),
    "errors are thrown": (
        mutate(Resumed, "throw", "self._is_of_awaited(error)", "False"),
        partial(test_a_helper_of_a_cleanup_may_catch_an_error, {}),
    ),
}


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("name", MUTANTS)
def test_each_guard_is_needed(name):
    change, test = MUTANTS[name]

    with change(), pytest.raises(AssertionError):
        test()
