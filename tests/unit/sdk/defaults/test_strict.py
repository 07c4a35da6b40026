"""A workflow without options blocks before a mistake does harm, and an execution of the last release goes on."""
# ruff: noqa: D103 - tests, workflows and steps are named by what they do

import asyncio
import time
from contextlib import suppress
from functools import partial

import pytest
from pydantic import BaseModel, PositiveInt, ValidationError

import loom
from loom.worker.commands.maps import Maps
from loom.worker.mistakes import missed_handlers, missing_awaits
from loom.worker.replay.checks import Checks
from loom.worker.replay.main_task import MainTask
from loom.worker.workflow_state import WorkflowState
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.outside import DAY, charge, courier, mail, on_each_worker, outside, paid, refund, ship


def choose(day, rules, function, **options):
    """Return the workflow `main`, whose next execution gets these replay rules."""
    day.env.memory.rows.replay_rules = rules
    return loom.workflow(name="main", **options)(function)


@loom.step
async def book():
    raise ValueError("no such address")


@loom.step(timeout=1, retry=None)
async def dawdle():
    await asyncio.sleep(5)


# Mistakes and constraints.


async def refund_without_decision(ctx):
    if ctx.approval("refund"):
        await refund()


@on_each_worker
@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
@pytest.mark.parametrize(
    ("rules", "strict", "expected"),
    [
        (13, None, ("blocked",)),
        (13, False, ("completed", "refund")),
        (12, None, ("completed", "refund")),
        (12, True, ("blocked",)),
    ],
)
async def test_a_missing_await_blocks_by_default(day, rules, strict, expected):
    await day.run(choose(day, rules, refund_without_decision, strict=strict))

    assert await day.read() == expected


@on_each_worker
@pytest.mark.parametrize("is_job", [False, True])
@pytest.mark.parametrize(
    ("rules", "constraints", "status"),
    [(13, None, "blocked"), (13, False, "completed"), (12, None, "completed"), (12, True, "blocked")],
)
async def test_an_argument_must_meet_its_constraint(day, is_job, rules, constraints, status):
    async def main(ctx, cents: PositiveInt):
        await charge(cents)

    @loom.job(constraints=constraints)
    async def bill(cents: PositiveInt):
        outside.call("charge")

    workflow = choose(day, rules, main, constraints=constraints)
    await day.deploy(bill if is_job else workflow)
    await day.client.start(day.main.options(id="x"), -900)
    await asyncio.sleep(60)

    assert await day.read() == (("blocked",) if status == "blocked" else ("completed", "charge"))


@on_each_worker
@pytest.mark.parametrize(("rules", "mails"), [(13, 1), (12, 5)])
async def test_a_bug_after_a_mail_blocks_after_one_attempt(day, rules, mails):
    @loom.step
    async def notify():
        outside.call("mail")
        return {}["id"]

    async def main(ctx):
        await notify()

    await day.run(choose(day, rules, main))

    assert await day.read() == ("blocked", *["mail"] * mails)


@on_each_worker
async def test_an_entity_becomes_strict_at_its_next_run(day):
    def make(read_clock):
        async def main(ctx):
            read_clock(ctx)
            await charge()
            await ctx.sleep(30 * DAY)
            ctx.continue_as_new()

        return main

    await day.run(choose(day, 12, make(lambda ctx: time.time())))
    day.env.memory.rows.replay_rules = 13
    await asyncio.sleep(30 * DAY)
    assert await day.read() == ("blocked", "charge")

    await day.deploy(make(lambda ctx: ctx.now()))
    await day.resume()

    assert outside.ledger == ["charge", "charge"]


# Bad rows.


class Row(BaseModel):
    """A line of an import."""

    sku: str


async def parse(row: dict):
    Row.model_validate(row)
    outside.call("save")


async def look_up(row: dict):
    row["sku"]
    outside.call("save")


ROWS = [{"sku": "a"}, {}, {"sku": "c"}]


@on_each_worker
@pytest.mark.parametrize("queue", [None, "far"])
@pytest.mark.parametrize("function", [parse, look_up])
async def test_a_bad_row_only_fails_its_item(day, function, queue):
    load = loom.step(queue=queue)(function)

    async def main(ctx):
        results = await ctx.map(load, ROWS, limit=1, on_error="collect")
        return [type(each).__name__ for each in results]

    if queue:
        day.env.work(load, queue=queue)
    await day.run(main)

    assert await day.read() == ("completed", "save", "save")
    assert await day.client.result("x") == ["NoneType", "StepFailed", "NoneType"]


@on_each_worker
@pytest.mark.parametrize(
    ("payment", "status"), [("before the map", "blocked"), ("first", "blocked"), ("last", "completed")]
)
async def test_a_bad_row_blocks_if_an_undo_is_at_stake(day, payment, status):
    """The payments of the other items aren't at stake."""
    load = loom.step(look_up)

    async def sell(row):
        if payment == "first":
            await paid()
        await load(row)
        if payment == "last":
            await paid()

    async def main(ctx):
        if payment == "before the map":
            await paid()
        await ctx.map(sell, ROWS, limit=1, on_error="collect")

    await day.run(main)

    assert (await day.read())[0] == status
    assert "refund" not in outside.ledger


@on_each_worker
@pytest.mark.parametrize(
    ("rules", "rows", "on_error"), [(13, [None], "collect"), (13, [{}], "raise"), (12, [{}], "collect")]
)
async def test_other_bugs_in_a_map_still_block(day, rules, rows, on_error):
    async def main(ctx):
        with suppress(loom.StepFailed):
            await ctx.map(partial(ctx.step, "load", look_up), rows, on_error=on_error)

    await day.run(choose(day, rules, main, strict=True))

    assert await day.read() == ("blocked",)


@on_each_worker
async def test_a_loop_skips_bad_rows_once_the_error_is_declared(day):
    def make(load):
        async def main(ctx):
            for row in ROWS:
                with suppress(loom.StepFailed):
                    await load(row)

        return main

    await day.run(make(loom.step(parse)))
    assert await day.read() == ("blocked", "save")

    await day.deploy(make(loom.step(raises=[ValidationError])(parse)))
    await day.resume()

    assert await day.read() == ("completed", "save", "save")


@on_each_worker
@pytest.mark.parametrize(
    ("rules", "bad_answers", "undo", "status", "attempts"),
    [
        (13, 1, None, "completed", 2),
        (13, 9, None, "blocked", 5),
        (13, 1, refund, "blocked", 1),
        (12, 1, None, "blocked", 1),
    ],
)
async def test_a_malformed_answer_is_retried(day, rules, bad_answers, undo, status, attempts):
    @loom.step
    async def extract(item=""):
        outside.call("model")
        Row.model_validate_json("{}" if outside.calls["model"] <= bad_answers else '{"sku": "a"}')

    async def main(ctx):
        with suppress(loom.StepFailed):
            await extract.options(undo=undo)()

    await day.run(choose(day, rules, main, strict=True))

    assert await day.read() == (status, *["model"] * attempts)


# Clauses that miss.


def make_order(caught):
    async def main(ctx):
        async with ctx.saga():
            await paid()
            try:
                await ship(str(1))
            except caught:
                await courier()

    return main


def make_rating(caught):
    async def main(ctx):
        await paid()
        try:
            await ctx.receive("rating", timeout=60)
        except caught:
            await courier()

    return main


def make_helper(caught):
    """The error only reaches the clause after a further wait."""

    async def deliver(ctx):
        try:
            await ship()
        finally:
            await ctx.sleep(60)

    async def main(ctx):
        await paid()
        with suppress(caught):
            await deliver(ctx)
        await courier()

    return main


MISSES = {
    "step": (make_order, ConnectionError, loom.StepFailed),
    "message": (make_rating, TimeoutError, loom.MessageTimeout),
    "helper": (make_helper, ConnectionError, loom.StepFailed),
}


@on_each_worker
@pytest.mark.parametrize("miss", MISSES)
async def test_a_clause_that_surely_misses_blocks_before_the_undos(day, miss):
    make, wrong, right = MISSES[miss]
    outside.take_down("ship")
    await day.run(make(wrong))
    assert await day.read() == ("blocked", "charge")
    await day.resume()  # only a fix helps
    assert await day.read() == ("blocked", "charge")
    assert f"catch loom.{right.__name__}" in await day.why()

    await day.deploy(make(right))
    await day.resume()

    assert await day.read() == ("completed", "charge", "courier")


@on_each_worker
@pytest.mark.parametrize("crash_at", [1, 2, 3])
async def test_a_crash_does_not_get_past_a_missed_clause(day, crash_at):
    await day.deploy(make_rating(TimeoutError), crash_at=crash_at)
    await day.client.start(day.main.options(id="x"))
    await asyncio.sleep(DAY)

    assert await day.read() == ("blocked", "charge")


async def check_floor(ctx):
    await paid()
    try:
        int("3")
        await book()
    except ValueError:
        await mail()


async def catch_both(ctx):
    await paid()
    try:
        await book()
    except ValueError:
        await mail()
    except loom.StepFailed:
        raise


async def time_out_slow_steps(ctx):
    await paid()
    try:
        async with ctx.timeout(DAY):
            await dawdle()
    except TimeoutError:
        await mail()


@on_each_worker
@pytest.mark.parametrize("function", [check_floor, catch_both, time_out_slow_steps])
async def test_a_clause_that_may_be_for_another_error_does_not_block(day, function):
    await day.run(function)

    assert await day.read() == ("failed", "charge", "refund")


@on_each_worker
async def test_an_earlier_execution_fails_past_a_missed_clause(day):
    await day.run(choose(day, 12, make_rating(TimeoutError), strict=True))

    assert await day.read() == ("failed", "charge", "refund")


# Failures that `ctx.wait` hides.


async def wait_blindly(ctx):
    await ctx.wait([book(), mail()])
    await ship()


async def wait_without_looking(ctx):
    calls = [book(), mail()]
    await ctx.wait(calls)
    await ship()


async def wait_and_look(ctx):
    calls = [book(), mail()]
    await ctx.wait(calls)
    await ship()
    return [each.exception() is None for each in calls]


@on_each_worker
@pytest.mark.parametrize(
    ("rules", "function", "expected"),
    [
        (13, wait_blindly, ("blocked", "mail")),
        (13, wait_without_looking, ("blocked", "mail", "ship")),
        (13, wait_and_look, ("completed", "mail", "ship")),
        (12, wait_blindly, ("completed", "mail", "ship")),
    ],
)
async def test_a_failure_that_a_wait_hides_blocks(day, rules, function, expected):
    await day.run(choose(day, rules, function, strict=True))

    assert await day.read() == expected


@on_each_worker
@pytest.mark.parametrize("function", [wait_blindly, wait_without_looking])
async def test_a_look_at_the_failure_ends_the_block(day, function):
    await day.run(function)
    assert "`exception()` on each finished future" in await day.why()

    await day.deploy(wait_and_look)
    await day.resume()

    assert await day.read() == ("completed", "mail", "ship")


at_stake, malformed = test_a_bad_row_blocks_if_an_undo_is_at_stake, test_a_malformed_answer_is_retried
unsure, hidden = test_a_clause_that_may_be_for_another_error_does_not_block, test_a_failure_that_a_wait_hides_blocks
missed = test_a_clause_that_surely_misses_blocks_before_the_undos

MUTANTS = {
    "ignores undos": (
        (WorkflowState.may_fail_for_data, "self.debts.list_owing()", "()"),
        partial(at_stake, payment="first", status="blocked"),
    ),
    "counts other items": (
        (Maps.is_of_other_item, "!=", "=="),
        partial(at_stake, payment="last", status="completed"),
    ),
    "repeats a payment": (
        (WorkflowState.may_ask_again, "step.has_undo or ", ""),
        partial(malformed, rules=13, bad_answers=1, undo=refund, status="blocked", attempts=1),
    ),
    "only warns of a miss": (
        (Checks.report_reactions, "self._findings.report_misses()", "pass"),
        partial(missed, miss="step"),
    ),
    "misses a late miss": ((MainTask.run, "self._loop.track_error(error)", "pass"), partial(missed, miss="helper")),
    "ignores own calls": (
        (missed_handlers._may_raise, "not _is_of_loom(function, frame)", "False"),
        partial(unsure, function=check_floor),
    ),
    "ignores later clauses": (
        (missed_handlers._locate_missed, "not is_caught and ", ""),
        partial(unsure, function=catch_both),
    ),
    "ignores variables": (
        (missing_awaits.locate_blind_wait, "is_blind = False", "is_blind = True"),
        partial(hidden, rules=13, function=wait_and_look, expected=("completed", "mail", "ship")),
    ),
}


@pytest.mark.parametrize("name", MUTANTS)
def test_each_guard_has_a_test_that_needs_it(name):
    change, test = MUTANTS[name]

    with rewrite_in_place(*change), pytest.raises(AssertionError):
        test()
