"""A payment that the workflow keeps after a caught failure is listed, and the execution doesn't block."""
# ruff: noqa: D103 - tests, workflows and steps are named by what they do

import asyncio
from contextlib import suppress

import pytest

import loom
from loom.worker.commands.kept_payments import KeptPayments
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.outside import HOUR, courier, mail, on_each_worker, outside, paid, refund


@loom.step
async def pick(item="gone"):
    if item == "gone":
        raise loom.Fatal("sold out")


async def apologise(ctx):
    await paid()
    try:
        await pick()
    except loom.StepFailed:
        await mail()
        return "sold out"


def make_basket(*items):
    async def main(ctx):
        for item in items:
            try:
                await paid(item)
                await pick(item)
            except loom.StepFailed:
                continue

    return main


async def pay_all_first(ctx):
    for item in "ab":
        await paid(item)
    with suppress(loom.StepFailed):
        await pick()


async def refund_by_hand(ctx):
    await paid()
    try:
        await pick()
    except loom.StepFailed:
        await refund()


async def fall_back(ctx):
    await paid()
    with suppress(loom.StepFailed):
        await pick()
    await courier()


async def confirm_first(ctx):
    async with ctx.saga():
        await paid()
    with suppress(loom.StepFailed):
        await pick()


def make_block(function):
    async def main(ctx):
        async with ctx.saga():
            await function(ctx)

    return main


async def sell_side_by_side(ctx):
    async def sell(item):
        async with ctx.saga():
            await paid(item)
            await pick(item)

    await ctx.map(sell, ["a", "gone"], limit=1, on_error="collect")


async def thank_beside_payments(ctx):
    await asyncio.create_task(pay())
    with suppress(loom.StepFailed):
        await pick()


async def pay():
    await paid()


PROGRAMS = {
    "an apology": (apologise, [0]),
    "the first item": (make_basket("gone", "b"), [0]),
    "the last item": (make_basket("a", "gone"), [1]),
    "two items": (make_basket("gone", "b", "gone", "d"), [0, 2]),
    "a whole basket": (pay_all_first, [0, 1]),
    "an own refund": (refund_by_hand, []),
    "a fallback": (fall_back, []),
    "a block": (confirm_first, []),
    "an apology in a block": (make_block(apologise), [0]),
    "an own refund in a block": (make_block(refund_by_hand), []),
    "a fallback in a block": (make_block(fall_back), []),
    "inner blocks": (make_block(sell_side_by_side), []),
    "another task in a block": (make_block(thank_beside_payments), []),
}


@on_each_worker
@pytest.mark.parametrize("name", PROGRAMS)
async def test_only_a_payment_in_vain_is_listed_and_can_be_undone(day, name):
    function, numbers = PROGRAMS[name]
    await day.run(function)
    steps = sorted(each.step for each in await day.client.debts())
    assert (await day.read())[0] == "completed"
    assert steps == [f"0/charge/{number}" for number in numbers]

    if steps:
        await day.client.undo("x", steps=steps)
        await asyncio.sleep(HOUR)

        assert outside.ledger.count("refund") == len(steps)
        assert not await day.client.debts()


@on_each_worker
async def test_the_end_of_a_block_confirms_the_payments_of_an_earlier_execution(day):
    day.env.memory.rows.replay_rules = 12
    await day.run(make_block(apologise))

    assert not await day.client.debts()


@on_each_worker
async def test_an_earlier_execution_only_names_the_payment(day):
    day.env.memory.rows.replay_rules = 12
    await day.run(apologise)

    assert not await day.client.debts()
    assert "has returned after pick failed" in await day.why()


MUTANTS = {
    "ignores an own refund": (KeptPayments._keep_unrefunded, "undo is not None and", "False and", "an own refund"),
    "trusts a block": (KeptPayments.look_at_block, "last is None or", "True or", "an apology in a block"),
    "lists other tasks": (KeptPayments.look_at_block, "== last.branch", "", "another task in a block"),
    "lists served rounds": (KeptPayments._find_in_vain, "self._judge_rounds(places)", "{}", "the last item"),
    "takes a payment for work": (KeptPayments._judge_rounds, "!= place", "!= 0", "a whole basket"),
    "never forgets a failure": (KeptPayments._judge_rounds, "failed.pop(branch, None)", "pass", "two items"),
}


@pytest.mark.parametrize("name", MUTANTS)
def test_each_guard_has_a_test_that_needs_it(name):
    *change, program = MUTANTS[name]

    with rewrite_in_place(*change), pytest.raises(AssertionError):
        test_only_a_payment_in_vain_is_listed_and_can_be_undone(name=program)
