"""A step with an undo in a loop that runs for days. Without `saga` blocks, one failure would undo every round."""
# ruff: noqa: D103 - workflows and steps are named by what they do

from contextlib import AsyncExitStack

import pytest

import loom
from loom.worker.commands.debts import Debts
from loom.worker.mistakes import findings
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.virtually import virtually

DAY_S = 24 * 3600
REFUNDS = []


@loom.step
async def refund(month):
    REFUNDS.append(month)


@loom.step
async def charge(month): ...


@loom.step
async def mail(month):
    if month == 3:
        raise loom.Fatal("the mail server is down")


@loom.workflow
async def bill(ctx, month): ...


@loom.workflow(strict=True)
async def subscription(ctx, block, pause_s, has_child):
    async with AsyncExitStack() as loop:
        if block == "elsewhere":
            async with ctx.saga():
                await mail(0)
        if block == "around the loop":
            await loop.enter_async_context(ctx.saga())
        for month in range(4):
            async with AsyncExitStack() as each:
                if block == "around each round":
                    await each.enter_async_context(ctx.saga())
                if has_child:
                    await ctx.run_child(bill.options(undo=refund), month)
                else:
                    await charge.options(undo=refund)(month)
                await mail(month)
            await ctx.sleep(pause_s)


@pytest.mark.parametrize(
    ("block", "pause_s", "has_child", "warns", "refunds"),
    [
        ("none", 30 * DAY_S, False, True, [3, 2, 1, 0]),
        ("none", DAY_S, True, True, [3, 2, 1, 0]),
        ("elsewhere", DAY_S, False, True, [3, 2, 1, 0]),
        ("none", 60, False, False, [3, 2, 1, 0]),
        ("around each round", 30 * DAY_S, False, False, [3]),
        ("around the loop", 30 * DAY_S, False, False, [3, 2, 1, 0]),
    ],
)
@virtually
async def test_rounds_outside_a_saga_warn_and_either_advice_works(env, block, pause_s, has_child, warns, refunds):
    REFUNDS.clear()
    findings._warned.clear()
    findings.take_warnings()
    env.work(subscription, bill)

    await env.client.start(subscription.options(id="w"), block, pause_s, has_child)
    await env.until("w", "failed")

    warnings = findings.take_warnings()
    assert refunds == REFUNDS
    assert len(warnings) == warns
    assert all("undo=refund" in each and "put each round into `async with ctx.saga():`" in each for each in warnings)


def test_the_help_for_undo_names_saga():
    assert "ctx.saga()" in charge.options.__doc__
    assert "ctx.saga()" in bill.options.__doc__


@pytest.mark.exhaustive
@pytest.mark.parametrize(
    ("old", "new", "block", "pause_s"),
    [("step.is_in_saga or ", "", "around the loop", DAY_S), ("ROUND_MS", "0", "none", 60)],
)
def test_each_guard_is_needed(old, new, block, pause_s):
    with rewrite_in_place(Debts._warn_of_loop, old, new), pytest.raises(AssertionError):
        test_rounds_outside_a_saga_warn_and_either_advice_works(block, pause_s, False, False, [3, 2, 1, 0])
