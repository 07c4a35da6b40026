"""A sync payment without a key happens once, although its thread outlasts the lease."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from contextlib import closing, suppress
from dataclasses import dataclass, field
from functools import partial

import pytest

import loom
from loom.errors import OwnershipLost
from loom.kernel.text import events
from loom.testing import Loom, run_virtually
from loom.worker.attempts import attempts
from loom.worker.attempts.attempts import Attempts
from loom.worker.checkpoint import Checkpoint
from loom.worker.run.step_ends import StepEnds
from loom.worker.run.steps import Steps
from tests.fixtures.doubles.store_line import Line
from tests.fixtures.mutants.patches import patch_function
from tests.fixtures.mutants.rewriting import rewrite, rewrite_in_place
from tools.drills.shop.threads import Threads

ledger = []


@dataclass
class End:
    ledger: list
    result: object
    lines: list = field(default_factory=list, compare=False)  # as `loom show` prints them

    @property
    def repeats(self):
        return sum("run again" in line for line in self.lines)


@loom.step
async def refund(receipt: str) -> None:
    ledger.append(f"refund {receipt}")


def play(answer, *, outages=(100,), script=None, before=None, undo=None, **options):
    """Pay in a thread, while the store is away from the first second on. `answer` makes the first call's result."""
    threads = Threads()

    @loom.step(**options)
    def pay():
        ledger.append("pay")
        first = partial(answer, loom.this_step())
        return threads.wait_for(first if ledger.count("pay") == 1 else partial(asyncio.sleep, 1, "second"))

    @loom.workflow
    async def order(ctx):
        return await pay.options(undo=undo)()

    async def run():
        ledger.clear()
        async with Loom() as env:
            env.work(order, store=(line := Line(env.memory)))
            await env.client.start(order.options(id="w"))
            await asyncio.sleep(1)
            if before:
                await before(env)
            for seconds in outages:
                line.cut(seconds)
                await asyncio.sleep(seconds + 20)
            if script:
                await script(env)
            await asyncio.sleep(3600)
            status, (log,) = (await env.client.get("w")).display_status, env.memory.rows.log.values()
            result = await env.client.result("w") if status == "completed" else status
            return End(list(ledger), result, list(events.format_events(log)))

    with threads.take_turns():
        return run_virtually(run)


def after(seconds):
    return lambda view: asyncio.sleep(seconds, "first")


ONCE, TWICE = End(["pay"], "first"), End(["pay", "pay"], "second")


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("options", [{}, {"once": True}, {"undo": refund}, {"timeout": 400}], ids=str)
@pytest.mark.parametrize("seconds", [10, 70, 300])
def test_a_payment_happens_once_and_is_shown_so(seconds, options, caplog):
    end = play(after(seconds), **options)

    assert (end, end.repeats) == (ONCE, 0)
    assert "cancelled" not in caplog.text


def test_a_thread_outlasts_several_outages():
    end = play(after(500), outages=(100, 100, 100))

    assert (end, end.repeats) == (ONCE, 0)


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("seconds", [5, 200])
def test_a_thread_that_has_seen_ending_runs_again(seconds):
    async def answer(view):
        await asyncio.sleep(70)
        return await asyncio.sleep(seconds, f"partial, because of {view.ending}")

    end = play(answer)

    assert (end, end.repeats) == (TWICE, 1)


def test_a_thread_gets_no_ending_once_the_worker_has_its_execution_again():
    async def answer(view):
        await asyncio.sleep(200)
        return view.ending or "first"

    assert play(answer) == ONCE


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("seconds", [30, 70, 200])
def test_a_thread_that_has_got_an_error_from_its_checkpoint_runs_again(seconds):
    async def answer(view):
        await asyncio.sleep(seconds)
        with suppress(OwnershipLost):
            await view.checkpoint.put(b"half")
        return await asyncio.sleep(1, "partial")

    assert play(answer, retry=loom.Retry(1)) == TWICE


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("limit", ["timeout", "heartbeat"])
@pytest.mark.parametrize("seconds", [65, 150])
def test_a_limit_counts_from_the_beginning_of_the_thread(limit, seconds):
    """So does the minute that a late thread gets."""
    assert play(after(seconds + 55), **{limit: seconds}) == ONCE
    assert play(after(seconds + 65), **{limit: seconds}) == TWICE


def test_reports_keep_a_thread_alive():
    async def answer(view):
        for percent in range(30):
            await asyncio.sleep(10)
            view.report(percent)
        return "first"

    assert play(answer, heartbeat=20) == ONCE


def test_a_cancel_reaches_the_thread_and_its_undo_gets_the_result():
    async def answer(view):
        await asyncio.sleep(130)  # before the drain limit would cancel the step
        return view.ending

    end = play(answer, script=lambda env: env.client.cancel("w"), undo=refund)

    assert end == End(["pay", "refund cancel"], "cancelled")


def test_the_log_does_not_call_a_payment_cancelled_that_finishes_for_its_undo(caplog):
    end = play(after(200), script=lambda env: env.client.cancel("w"), undo=refund)

    assert end == End(["pay", "refund first"], "cancelled")
    assert "steps cancelled" not in caplog.text


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("seconds", [100, 200])
def test_a_thread_that_an_earlier_cancel_has_spared_is_not_repeated_for_its_undo(seconds):
    async def cancel(env):
        await env.client.cancel("w")
        await asyncio.sleep(25)

    assert play(after(seconds), before=cancel, undo=refund) == End(["pay", "refund first"], "cancelled")


def test_async_work_that_a_thread_returns_ends_with_the_lease():
    async def ship():
        await asyncio.sleep(5)
        ledger.append("ship")

    async def answer(view):
        await asyncio.sleep(70)
        return work

    with closing(work := ship()):
        assert play(answer) == TWICE


def test_a_step_that_blocks_without_another_attempt_is_not_shown_as_repeated():
    async def answer(view):
        await asyncio.sleep(70)
        return view.ending

    end = play(answer, once=True)

    assert (end, end.repeats) == (End(["pay"], "blocked"), 0)


def pays_once(seconds):
    end = play(after(seconds))
    assert (end, end.repeats) == (ONCE, 0)


MUTANTS = {
    "no thread is rescued": (patch_function("rescue_threads", lambda _: None, Steps), partial(pays_once, 70)),
    "no thread is awaited": (
        partial(rewrite, Steps, "take_over", "if step and", "if False and"),
        partial(pays_once, 300),
    ),
    "a kept result looks repeated": (
        partial(rewrite, StepEnds, "record_rescued", "rescued.view.fence", "self._own.token"),
        partial(pays_once, 10),
    ),
    "an awaited result looks repeated": (
        partial(rewrite, StepEnds, "record_attempt", "if running.adopted_by:", "if False:"),
        partial(pays_once, 300),
    ),
    "a block looks repeated": (
        partial(rewrite_in_place, events.describe_repeat, "has_run and ", ""),
        test_a_step_that_blocks_without_another_attempt_is_not_shown_as_repeated,
    ),
    "any ended thread will do": (
        partial(rewrite, StepEnds, "rescue", "if running.is_disturbed", "if False"),
        partial(test_a_thread_that_has_seen_ending_runs_again, 5),
    ),
    "any awaited thread will do": (
        partial(rewrite, StepEnds, "record_attempt", "running.is_disturbed", "False"),
        partial(test_a_thread_that_has_got_an_error_from_its_checkpoint_runs_again, 200),
    ),
    "a checkpoint's error doesn't count": (
        partial(rewrite, Checkpoint, "_on_own_loop", "not isinstance(error, Invalid)", "False"),
        partial(test_a_thread_that_has_got_an_error_from_its_checkpoint_runs_again, 70),
    ),
    "the thread stays detached": (
        partial(rewrite, Attempts, "take_over", 'running.view._withdraw("detached")', "pass"),
        test_a_thread_gets_no_ending_once_the_worker_has_its_execution_again,
    ),
    "no cancel reaches the thread": (
        partial(rewrite, Attempts, "take_over", "lambda _: self._on_future_done(running)", "lambda _: None"),
        test_a_cancel_reaches_the_thread_and_its_undo_gets_the_result,
    ),
    "async work goes on": (
        patch_function("_drop_unless_sync", lambda _: None, attempts),
        test_async_work_that_a_thread_returns_ends_with_the_lease,
    ),
}


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("name", MUTANTS)
def test_each_guard_is_needed(name):
    change, test = MUTANTS[name]

    with change(), pytest.raises(AssertionError):
        test()
