"""A step without a policy waits out an outage for an hour, if further attempts can't repeat the effect of its call."""
# ruff: noqa: D103 - tests, workflows and steps are named by what they do

import asyncio
import contextlib
from functools import partial

import httpx
import pytest

import loom
from loom.errors import RetryAfter
from loom.worker.attempts import failures
from loom.worker.attempts.attempts import RunningAttempt
from loom.worker.commands.commands import Outages
from loom.worker.run import patience
from loom.worker.run.steps import Steps
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import now
from tests.fixtures.sdk.outside import (
    DAY,
    HOUR,
    MINUTE,
    charge,
    courier,
    mail,
    on_each_worker,
    outside,
    paid,
    refund,
    ship,
)


@loom.step(queue="carrier")
async def far_ship() -> None:
    outside.call("ship")


def http_error(status):
    request = httpx.Request("POST", "https://carrier.example")
    return partial(httpx.HTTPStatusError, "", request=request, response=httpx.Response(status, request=request))


async def order(ctx):
    await paid()
    await ship()


async def fall_back(call):
    try:
        await call()
    except (loom.StepFailed, loom.ChildFailed):
        await courier()


# What the error proves.


@pytest.mark.parametrize("seconds", [MINUTE, 55 * MINUTE])
@pytest.mark.parametrize(
    "error", [ConnectionRefusedError, TimeoutError, *map(http_error, (429, 500, 503)), partial(RetryAfter, 1)]
)
@on_each_worker
async def test_an_order_outlasts_an_outage_of_its_carrier(day, error, seconds):
    outside.take_down("ship", seconds, error)

    await day.run(order)

    assert await day.read() == ("completed", "charge", "ship")


@pytest.mark.parametrize(("error", "most"), [(ConnectionRefusedError, 13), (partial(RetryAfter, 1), 13)])
@on_each_worker
async def test_about_a_dozen_attempts_fill_the_hour(day, error, most):
    outside.take_down("ship", error=error)

    await day.run(order, wait=59 * MINUTE)
    assert await day.read() == ("parked", "charge")

    await asyncio.sleep(2 * MINUTE)
    assert await day.read() == ("failed", "charge", "refund")
    assert 10 <= outside.calls["ship"] <= most


@pytest.mark.parametrize("error", [RuntimeError, http_error(402), http_error(404)])
@on_each_worker
async def test_other_errors_have_five_attempts(day, error):
    outside.take_down("ship", error=error)

    await day.run(order, wait=10)

    assert (await day.read(), outside.calls["ship"]) == (("failed", "charge", "refund"), 5)


@pytest.mark.parametrize("error", [TimeoutError, ConnectionResetError, http_error(500)])
@on_each_worker
async def test_a_mail_without_a_key_goes_out_at_most_five_times(day, error):
    @loom.step
    async def notify() -> None:
        repr(loom.this_step())
        outside.call("mail")
        raise error()

    async def main(ctx):
        await notify()

    await day.run(main)

    assert await day.read() == ("failed", *["mail"] * 5)


@on_each_worker
async def test_timeouts_of_a_step_with_a_key_get_the_hour(day):
    @loom.step(timeout=10)
    async def pay() -> None:
        outside.call("charge", loom.this_step().idempotency_key)
        await asyncio.sleep(11 if now() < until else 0)

    async def main(ctx):
        await pay()

    until = now() + 10 * MINUTE
    await day.run(main)

    assert await day.read() == ("completed", "charge")


@on_each_worker
async def test_a_decline_in_a_handler_of_an_outage_is_no_outage(day):
    @loom.step
    async def pay() -> None:
        try:
            outside.call("bank")
        except ConnectionError:
            raise RuntimeError("the second bank has declined")  # noqa: B904

    async def main(ctx):
        await pay()

    outside.take_down("bank")
    await day.run(main, wait=10)

    assert await day.read() == ("failed",)


@on_each_worker
async def test_attempts_in_an_outage_leave_five_for_other_errors(day):
    outside.take_down("ship")
    await day.run(order, wait=10 * MINUTE)
    during = outside.calls["ship"]

    outside.take_down("ship", error=RuntimeError)
    await asyncio.sleep(HOUR)

    assert during > 5
    assert outside.calls["ship"] == during + 5


# Who waits.


@pytest.mark.parametrize("retry", [loom.Retry(), loom.Retry(2), None])
@on_each_worker
async def test_a_chosen_policy_applies_to_outages_too(day, retry):
    outside.take_down("ship", MINUTE)

    await day.run(loom.workflow(name="main", retry=retry)(order), wait=10)

    assert await day.read() == ("failed", "charge", "refund")


@on_each_worker
async def test_jobs_routed_steps_and_cleanups_wait_too(day):
    @loom.job
    async def welcome() -> None:
        outside.call("mail")

    async def main(ctx):
        await charge()
        for service, call in {"mail": partial(ctx.run_child, welcome), "ship": far_ship}.items():
            await break_down(service)
            await call()
        await break_down("refund")
        try:
            raise loom.Fatal("sold out")
        finally:
            await refund()

    @loom.step
    async def break_down(service: str) -> None:
        outside.take_down(service, 10 * MINUTE)

    day.env.work(far_ship, queue="carrier")
    await day.run(main, welcome)

    assert await day.read() == ("failed", "charge", "mail", "ship", "refund")


@on_each_worker
async def test_an_undo_gets_the_hour_after_a_cancel_and_again_after_a_resume(day):
    async def main(ctx):
        await paid()
        await ctx.sleep(DAY)

    outside.take_down("refund", 2.5 * HOUR)
    await day.run(main, wait=1)
    await day.client.cancel("x")
    await asyncio.sleep(2 * HOUR)
    assert await day.read() == ("blocked", "charge")

    await day.resume()

    assert await day.read() == ("cancelled", "charge", "refund")


@on_each_worker
async def test_an_execution_of_the_last_release_keeps_its_five_attempts(day):
    day.env.memory.rows.replay_rules = 12
    outside.take_down("ship", MINUTE)

    await day.run(order, wait=10)

    assert (await day.read(), outside.calls["ship"]) == (("failed", "charge", "refund"), 5)


# Limits around the step.


@loom.workflow
async def book(ctx):
    await ship()


@pytest.mark.parametrize("way", ["step", "task", "queue", "child"])
@on_each_worker
async def test_the_fallback_runs_within_a_timeout(day, way):
    async def main(ctx):
        async def in_task():
            await ship()

        calls = {"step": ship, "task": lambda: asyncio.create_task(in_task()), "queue": far_ship}
        async with ctx.timeout(10 * MINUTE):
            await fall_back(calls.get(way) or partial(ctx.run_child, book))

    outside.take_down("ship")
    day.env.work(far_ship, queue="carrier")
    await day.run(main, book, wait=4 * MINUTE)
    assert outside.ledger == []

    await asyncio.sleep(1.1 * MINUTE)
    assert await day.read() == ("completed", "courier")


@on_each_worker
async def test_a_timeout_of_another_task_or_an_earlier_block_does_not_count(day):
    async def main(ctx):
        async def poll():
            while True:
                with contextlib.suppress(TimeoutError):
                    async with ctx.timeout(MINUTE):
                        await ctx.sleep(HOUR)

        async with ctx.timeout(5):
            await paid()
        polling = asyncio.create_task(poll())
        await ship()
        polling.cancel()

    outside.take_down("ship", 20 * MINUTE)
    await day.run(main)

    assert await day.read() == ("completed", "charge", "ship")


@pytest.mark.parametrize("is_in_child", [False, True])
@on_each_worker
async def test_the_fallback_runs_before_the_deadline(day, is_in_child):
    async def main(ctx):
        await fall_back(partial(ctx.run_child, book) if is_in_child else ship)

    outside.take_down("ship")
    await day.run(main, book, wait=5.1 * MINUTE, timeout=10 * MINUTE)

    assert await day.read() == ("completed", "courier")


@on_each_worker
async def test_the_fallback_of_a_cleanup_runs_before_the_cancel_deadline(day):
    async def main(ctx):
        try:
            await ctx.sleep(DAY)
        finally:
            await fall_back(mail)

    outside.take_down("mail")
    await day.run(main, wait=1)
    await day.client.cancel("x")
    await asyncio.sleep(5.1 * MINUTE)

    assert await day.read() == ("cancelled", "courier")


@on_each_worker
async def test_a_schedule_misses_no_time(day):
    @loom.workflow(schedule=loom.Every(10 * MINUTE))
    async def report(ctx):
        await fall_back(ship)

    outside.take_down("ship")
    await day.deploy(report)
    await asyncio.sleep(HOUR + 6 * MINUTE)

    assert outside.ledger.count("courier") >= 6


# A cancel.


@pytest.mark.parametrize(("error", "ledger"), [(ConnectionRefusedError, ()), (TimeoutError, ("charge", "refund"))])
@on_each_worker
async def test_a_cancel_only_repeats_a_payment_that_may_have_arrived(day, error, ledger):
    outside.take_down("charge", 30, error)
    await day.run(order, wait=31)

    await day.client.cancel("x")
    await asyncio.sleep(HOUR)

    assert await day.read() == ("cancelled", *ledger)


@pytest.mark.parametrize("write", range(1, 15))
@on_each_worker
async def test_a_crash_in_an_outage_changes_no_effect(day, write):
    outside.take_down("ship", 10 * MINUTE)
    await day.deploy(order, crash_at=write)

    await day.client.start(day.main.options(id="x"))
    await asyncio.sleep(HOUR)

    assert await day.read() == ("completed", "charge", "ship")


OUTLASTS = partial(test_an_order_outlasts_an_outage_of_its_carrier, error=TimeoutError, seconds=MINUTE)
FIVE_MAILS = partial(test_a_mail_without_a_key_goes_out_at_most_five_times, error=TimeoutError)
IN_TIMEOUT = test_the_fallback_runs_within_a_timeout
BEFORE_DEADLINE = partial(test_the_fallback_runs_before_the_deadline, is_in_child=False)
NO_REPEAT = partial(test_a_cancel_only_repeats_a_payment_that_may_have_arrived, error=ConnectionRefusedError, ledger=())
DOZEN = partial(test_about_a_dozen_attempts_fill_the_hour, error=partial(RetryAfter, 1), most=13)
UNDO = test_an_undo_gets_the_hour_after_a_cancel_and_again_after_a_resume
OTHER_TASK = test_a_timeout_of_another_task_or_an_earlier_block_does_not_count
MUTANTS = (
    (RunningAttempt.outage.fget, "self.has_read_key or", "False or", OUTLASTS),
    (RunningAttempt.outage.fget, "self.has_read_key or", "True or", FIVE_MAILS),
    (
        RunningAttempt.describe_failure,
        "-= outages.attempts",
        "-= 0",
        test_attempts_in_an_outage_leave_five_for_other_errors,
    ),
    (failures.choose_backoff_ms, "and has_ordinary_attempt", "", DOZEN),
    (Outages.add, 'payload.get("blocks")', "False", UNDO),
    (patience.Patience.choose_ms, "// 2", "", partial(IN_TIMEOUT, way="step")),
    (patience.Patience._list_ends, "parent.waits", "()", partial(IN_TIMEOUT, way="child")),
    (patience._list_timeouts, "branch_in(wait.id) in branches", "True", OTHER_TASK),
    (patience._list_limits, "head.deadline_at, ", "", BEFORE_DEADLINE),
    (
        patience._list_limits,
        "head.cancel_deadline, ",
        "",
        test_the_fallback_of_a_cleanup_runs_before_the_cancel_deadline,
    ),
    (patience._list_limits, ", next_at)", ")", test_a_schedule_misses_no_time),
    (Steps.can_repeat, "step.outages.unconnected", "-1", NO_REPEAT),
)


@pytest.mark.exhaustive
@pytest.mark.parametrize(("function", "old", "new", "test"), MUTANTS, ids=[each[1] for each in MUTANTS])
def test_each_rule_is_needed(function, old, new, test):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test()
