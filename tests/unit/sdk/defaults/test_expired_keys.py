"""A bank forgets an idempotency key after a day. So Loom asks before it repeats a call that was held up for longer."""
# ruff: noqa: D103 - tests, workflows and steps are named by what they do

import asyncio
from functools import partial

import pytest

import loom
from loom.worker.attempts.attempts import RunningAttempt
from loom.worker.replay import once
from loom.worker.run import key_ages
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.outside import DAY, HOUR, charge, on_each_worker, outside, refund, ship

BLOCKS = loom.Retry(1, then="block")


@loom.step(retry=BLOCKS)
async def pay(item: int = 0) -> str:
    outside.call("charge", loom.this_step().idempotency_key)
    outside.call("books")
    return "paid"


async def order(ctx):
    await pay()
    await ship()


@pytest.mark.parametrize(
    ("answer", "ledger"),
    [({"results": {"0/pay/0": "paid"}}, ()), ({"repeat": ["0/pay/0"]}, ("charge", "books"))],
)
@on_each_worker
async def test_a_resume_after_two_days_asks_first(day, answer, ledger):
    outside.take_down("books", HOUR, RuntimeError)
    await day.run(order, wait=2 * DAY)

    await day.resume()
    assert await day.read() == ("blocked", "charge")
    assert "may have forgotten its idempotency key" in await day.why()

    await asyncio.sleep(2 * DAY)
    await day.resume(**answer)
    assert await day.read() == ("completed", "charge", *ledger, "ship")


@on_each_worker
async def test_a_resume_on_the_same_day_needs_no_answer(day):
    outside.take_down("books", HOUR, RuntimeError)
    await day.run(order, wait=20 * HOUR)

    await day.resume()

    assert await day.read() == ("completed", "charge", "books", "ship")


@on_each_worker
async def test_an_undo_is_asked_about_too(day):
    @loom.step
    async def pay_back(receipt: str) -> None:
        outside.call("refund", loom.this_step().idempotency_key)
        outside.call("books")

    async def main(ctx):
        await charge.options(undo=pay_back)()
        raise loom.Fatal("sold out")

    outside.take_down("books", HOUR, RuntimeError)
    await day.run(main, wait=2 * DAY)
    await day.resume()
    assert await day.read() == ("blocked", "charge", "refund")

    await day.resume(results={(await day.client.why("x")).reasons[0].unsettled: None})

    assert await day.read() == ("failed", "charge", "refund")


@on_each_worker
async def test_a_call_that_never_arrived_needs_no_answer(day):
    outside.take_down("charge", HOUR)
    await day.run(order, wait=2 * DAY)

    await day.resume()

    assert await day.read() == ("completed", "charge", "books", "ship")


@on_each_worker
async def test_a_policy_that_lasts_for_days_needs_no_answer(day):
    async def main(ctx):
        await refund.options(retry=loom.Retry(duration=7 * DAY, initial=HOUR, cap=2 * DAY))()

    outside.take_down("refund", 3 * DAY, TimeoutError)
    await day.run(main, wait=7 * DAY)

    assert await day.read() == ("completed", "refund")


@on_each_worker
async def test_one_answer_by_name_serves_all_items(day):
    async def main(ctx):
        await ctx.map(pay, range(3))

    outside.take_down("charge", HOUR, TimeoutError)
    await day.run(main, wait=2 * DAY)
    await day.resume()
    assert await day.read() == ("blocked",)

    await day.resume(repeat=["pay"])

    assert await day.read() == ("completed", *["charge", "books"] * 3)


@on_each_worker
async def test_an_execution_of_the_last_release_is_not_asked_about(day):
    day.env.memory.rows.replay_rules = 12
    outside.take_down("charge", HOUR, TimeoutError)
    await day.run(order, wait=2 * DAY)

    await day.resume()

    assert await day.read() == ("completed", "charge", "books", "ship")


ASKS = partial(test_a_resume_after_two_days_asks_first, answer={"repeat": ["0/pay/0"]}, ledger=("charge", "books"))
MUTANTS = (
    (key_ages.may_be_forgotten, "step.key_used_at is None or", "True or", ASKS),
    (
        key_ages.may_be_forgotten,
        "has_expired(step.key_used_at, planned_at)",
        "False",
        test_a_policy_that_lasts_for_days_needs_no_answer,
    ),
    (
        RunningAttempt.may_have_used_key.fget,
        "self.outage in (None, Outage.UNANSWERED)",
        "True",
        test_a_call_that_never_arrived_needs_no_answer,
    ),
    (once.apply_verdict, "= False, None", "= False, step.key_used_at", ASKS),
    (once._trust_keys, "name_in(step.id) == name", "False", test_one_answer_by_name_serves_all_items),
)


@pytest.mark.exhaustive
@pytest.mark.parametrize(("function", "old", "new", "test"), MUTANTS, ids=[each[1] for each in MUTANTS])
def test_each_rule_is_needed(function, old, new, test):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test()
