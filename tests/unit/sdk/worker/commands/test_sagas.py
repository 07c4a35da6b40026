"""`ctx.saga()`: a failure only undoes its block, and the steps of a block that has ended are final (I76)."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from contextlib import aclosing, nullcontext, suppress
from functools import partial

import pytest

import loom
from loom.worker.commands import sagas
from loom.worker.commands.sagas import Sagas
from loom.worker.replay.unwindings import Unwindings
from tests.fixtures.mutants.rewriting import rewrite
from tests.fixtures.sdk.bank import HOUR, MINUTE, End, cancel_after, deploy, do, pay, play, sold_out

warm_and_cold = pytest.mark.parametrize("options", [{}, {"warm": None}], ids=["warm", "cold"])


async def sell(ctx, card, *, fails=False, wait_s=0):
    async with ctx.saga():
        await pay(card)
        await (sold_out() if fails else ctx.sleep(wait_s))


@pytest.mark.exhaustive(every=3)
@warm_and_cold
def test_a_failure_in_month_13_only_refunds_that_month(options):
    async def subscription(ctx):
        for month in range(1, 14):
            await sell(ctx, str(month), fails=month == 13, wait_s=HOUR)

    assert play(subscription, **options) == End("failed", [*(f"charge {n}" for n in range(1, 14)), "refund 13"])


@warm_and_cold
@pytest.mark.parametrize(("on_error", "status", "refunded"), [("raise", "failed", "bc"), ("collect", "completed", "b")])
def test_a_failed_item_leaves_the_shipped_items_alone(on_error, status, refunded, options):
    async def cart(ctx):
        def sell_item(card):
            return sell(ctx, card, fails=card == "b", wait_s=HOUR * (card == "c"))

        await ctx.map(sell_item, list("abc"), on_error=on_error)

    end = play(cart, lost={"refund b": 2, "refund c": 2}, **options)

    assert end == End(status, ["charge a", "charge b", "charge c", *(f"refund {card}" for card in refunded)])


def test_an_inner_block_passes_its_undos_to_the_outer_one():
    async def trip(ctx):
        await pay("fee")
        with suppress(loom.StepFailed):
            async with ctx.saga():
                await sell(ctx, "a")
                await sell(ctx, "b", fails=True)

    assert play(trip) == End("completed", ["charge fee", "charge a", "charge b", "refund b", "refund a"])


def test_continue_as_new_is_a_normal_end():
    async def order(ctx, is_first=True):
        if is_first:
            async with ctx.saga():
                await pay()
                ctx.continue_as_new(False)
        await sold_out()

    assert play(order) == End("failed", ["charge a"])


@loom.workflow
async def parcel(ctx):
    try:
        await ctx.sleep(HOUR)
    finally:
        await do("child ends", 30)


async def busy(ctx):
    async def helper():
        try:
            await pay("b")
            await ctx.sleep(HOUR)
        finally:
            await do("task ends", 10)

    outside = asyncio.create_task(sell(ctx, "a", wait_s=HOUR))
    await ctx.sleep(2)
    with suppress(loom.StepFailed):
        async with ctx.saga():
            with ctx.unchecked():
                await ctx.start_child(parcel)
            with ctx.unchecked():
                do("never", 5 * MINUTE)
            await asyncio.gather(helper(), sold_out())
    await do("goes on")
    await outside


BUSY_END = End("completed", ["charge a", "charge b", "task ends", "child ends", "refund b", "goes on"])


@warm_and_cold
def test_a_failure_ends_the_tasks_steps_and_children_of_its_block_first(options):
    assert play(busy, parcel, lost={"charge b": 1, "refund b": 1}, **options) == BUSY_END


@pytest.mark.exhaustive(every=17, for_release=True)
@pytest.mark.parametrize("write", range(1, 25))
def test_a_crash_at_any_write_of_a_failing_block_changes_no_entry(write):
    end = play(busy, parcel, lost={"charge b": 1, "refund b": 1}, crash_at=write)

    assert (end.status, end.debts, end.ledger[-2:]) == ("completed", {}, ["refund b", "goes on"])
    assert set(end.ledger) <= set(BUSY_END.ledger)
    assert len(set(end.ledger)) == len(end.ledger)


@pytest.mark.exhaustive(every=3)
@warm_and_cold
@pytest.mark.parametrize(("down_s", "cleanup"), [(5 * MINUTE, ["mail"]), (50 * MINUTE, [])])
def test_neither_a_cancel_nor_its_deadline_interrupts_the_undos_of_a_block(down_s, cleanup, options):
    async def order(ctx):
        try:
            with suppress(loom.StepFailed):
                async with ctx.saga():
                    await pay("a")
                    await pay("b")
                    await sold_out()
        finally:
            await do("mail")

    end = play(order, script=cancel_after(30), down={"refund b": down_s}, **options)

    debts = {} if cleanup else {"cleanup": "abandoned"}
    assert end == End("cancelled", ["charge a", "charge b", "refund b", "refund a", *cleanup], debts)


def test_a_timeout_around_a_block_comes_after_its_undos():
    async def order(ctx):
        with suppress(TimeoutError):
            async with ctx.timeout(5), ctx.saga():
                await pay("a", 10)
        await pay("b")

    assert play(order) == End("completed", ["charge a", "refund a", "charge b"])


def test_a_park_and_a_deploy_undo_nothing():
    async def order(ctx):
        await sell(ctx, "a", wait_s=HOUR)

    async def script(env):
        for _ in range(2):
            await asyncio.sleep(0.6)
            await deploy(env, order)

    assert play(order, script=script) == End("completed", ["charge a"])


async def buggy(ctx):
    async with ctx.saga():
        await pay()
        raise KeyError("address")


def test_a_bug_that_blocks_undoes_nothing():
    assert play(buggy) == End("blocked", ["charge a"], {"charge": "owed"})


@pytest.mark.exhaustive(every=5)
@warm_and_cold
@pytest.mark.parametrize("pause_s", [None, 0.5, HOUR])
@pytest.mark.parametrize("is_task", [False, True])
def test_a_block_whose_bug_is_caught_is_undone(is_task, pause_s, options):
    async def order(ctx):
        async with ctx.saga():
            with suppress(KeyError):
                await (ctx.gather(buggy(ctx)) if is_task else buggy(ctx))
        if pause_s:
            await asyncio.create_task(ctx.sleep(pause_s))
            await pay("b")

    end = play(order, lost={"refund a": 1}, **options)

    assert end == End("completed", ["charge a", "refund a", *["charge b"] * bool(pause_s)])


def test_a_cleanup_after_a_bug_undoes_nothing():
    async def order(ctx):
        try:
            await buggy(ctx)
        finally:
            await do("mail")

    assert play(order) == End("blocked", ["charge a", "mail"], {"charge": "owed"})


@warm_and_cold
def test_a_short_deadline_leaves_a_block_the_time_to_ask_for_a_result(options):
    async def order(ctx):
        async with ctx.saga():
            await pay("a", 2 * MINUTE)

    assert play(order, script=cancel_after(5, deadline=MINUTE), **options) == End("cancelled", ["charge a", "refund a"])


@pytest.mark.parametrize("fails", [False, True])
@pytest.mark.parametrize("closing", [aclosing, nullcontext])
def test_a_block_in_an_unfinished_generator_shares_the_end_of_its_run(closing, fails):
    async def payments(ctx):
        async with ctx.saga():
            yield await pay()

    async def order(ctx):
        async with closing(payments(ctx)) as paid:
            await anext(paid)
            await (sold_out() if fails else do("ship"))

    assert play(order).ledger == ["charge a", "refund a" if fails else "ship"]


def test_a_terminate_leaves_only_the_open_block_owed():
    async def order(ctx):
        await sell(ctx, "a")
        await sell(ctx, "b", wait_s=HOUR)

    async def script(env):
        await asyncio.sleep(MINUTE)
        await env.client.terminate("w")
        await env.client.undo("w")

    assert play(order, script=script) == End("cancelled", ["charge a", "charge b", "refund b"])


def test_a_step_that_a_final_block_has_not_awaited_outlasts_a_later_failure():
    async def order(ctx):
        async with ctx.saga():
            await pay()
            with ctx.unchecked():
                do("ship")
        await sold_out()

    assert play(order, down={"ship": 5 * MINUTE}) == End("failed", ["charge a", "ship"])


def test_a_block_is_refused_under_older_rules():
    async def script(env):
        await env.until("w", "blocked")
        assert "began before Loom 0.4.0" in (await env.client.why("w")).sentence

    assert play(buggy, script=script, rules=7) == End("blocked", [])


MUTANTS = {
    "nothing is final": (
        (Sagas, "_add", "command.is_final = True", "pass"),
        partial(test_a_failure_in_month_13_only_refunds_that_month, {}),
    ),
    "an inner block is final": (
        (Sagas, "_end", "saga.outer is None and ", ""),
        test_an_inner_block_passes_its_undos_to_the_outer_one,
    ),
    "a bug is a failure": ((sagas, "locate_bug", "is_bug(error)", "False"), test_a_bug_that_blocks_undoes_nothing),
    "a caught bug is a success": (
        (Sagas, "_break", "_mark_failed(saga)", "pass"),
        partial(test_a_block_whose_bug_is_caught_is_undone, False, None, {}),
    ),
    "a caught bug waits for the end": (
        (Sagas, "_track_command", "self._unwind_broken(saga)", "pass"),
        partial(test_a_block_whose_bug_is_caught_is_undone, False, HOUR, {}),
    ),
    "a cleanup has caught the bug": (
        (sagas, "_shows_catch", "command.handled_bug is None", "True"),
        test_a_cleanup_after_a_bug_undoes_nothing,
    ),
    "the deadline ends the repeats": (
        (Unwindings, "halt", "in block.repeats", "in ()"),
        partial(test_a_short_deadline_leaves_a_block_the_time_to_ask_for_a_result, {}),
    ),
    "a cancel interrupts": (
        (Sagas, "_wait_for_undos", "cancel = error", "raise"),
        partial(test_neither_a_cancel_nor_its_deadline_interrupts_the_undos_of_a_block, 5 * MINUTE, ["mail"], {}),
    ),
    "a cancel is swallowed": (
        (Sagas, "_fail", "raise cancel", "pass"),
        partial(test_neither_a_cancel_nor_its_deadline_interrupts_the_undos_of_a_block, 5 * MINUTE, ["mail"], {}),
    ),
    "steps go on": (
        (Unwindings, "_begin_block", "command.future.cancel()", "pass"),
        partial(test_a_failure_ends_the_tasks_steps_and_children_of_its_block_first, {}),
    ),
    "all tasks end": (
        (Unwindings, "advance_blocks", "saga.tasks", "replace(saga.tasks, first=0)"),
        partial(test_a_failure_ends_the_tasks_steps_and_children_of_its_block_first, {}),
    ),
}


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("name", MUTANTS)
def test_each_guard_is_needed(name):
    change, test = MUTANTS[name]

    with rewrite(*change), pytest.raises(AssertionError):
        test()
