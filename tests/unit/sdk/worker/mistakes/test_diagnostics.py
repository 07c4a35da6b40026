"""Clauses that miss a step's error, `ctx.is_replaying`, and right programs that look like mistakes."""
# ruff: noqa: D103, SIM105 - workflows and steps are named by what they do

import asyncio
import tempfile
from collections import Counter
from contextlib import suppress

import pytest

import loom
from loom.testing import Loom, run_virtually
from loom.worker.event_loop.loop import WorkflowLoop
from loom.worker.mistakes import findings, missed_handlers, watcher
from tests.fixtures.mutants.rewriting import rewrite

counts = Counter()
NETWORK = (TimeoutError, OSError)


@pytest.fixture(autouse=True)
def fresh(monkeypatch):
    counts.clear()
    monkeypatch.setattr(findings, "_warned", {})
    monkeypatch.setattr(findings, "_untaken", [])


def run(function, **options):
    """Return the status of a strict workflow, and its warnings or the reason of its block."""
    workflow = loom.workflow(strict=True)(function)

    async def scenario():
        async with Loom() as env:
            env.work(workflow, declined, endless, **options)
            await env.client.start(workflow.options(id="o"))
            head = await env.until("o", "completed", "failed", "blocked")
            return head.display_status, [*findings.take_warnings(), *(wait.operator.reason for wait in head.waits)]

    return run_virtually(scenario)


@loom.step(retry=None)
async def optional():
    raise ConnectionResetError


@loom.step
async def work(flag=False):
    counts["work"] += 1


async def base_class(ctx):
    try:
        await optional()
    except ConnectionError:
        pass


async def suppressed(ctx):
    with suppress(ValueError, ConnectionError):
        await ctx.gather(work(), optional())


async def around_a_saga(ctx):
    async def helper():
        async with ctx.saga():
            await work.options(undo=work)()
            await optional()

    try:
        await helper()
    except NETWORK:
        pass


async def around_a_group(ctx):
    try:
        async with asyncio.TaskGroup() as group:
            group.create_task(optional())
    except* ConnectionError:
        pass


async def caught_later(ctx):
    with suppress(Exception):
        await base_class(ctx)


@pytest.mark.parametrize("order", [base_class, suppressed, around_a_saga, around_a_group, caught_later])
def test_a_clause_that_misses_blocks_if_that_is_sure(order):
    status, (*_, warning) = run(order)

    assert status == ("failed" if order is around_a_saga else "blocked")
    assert "`except" in warning or "`with suppress(ValueError" in warning
    assert "misses the ConnectionResetError of step optional" in warning


@loom.workflow
async def declined(ctx):
    raise ValueError("declined")


@loom.workflow
async def endless(ctx):
    await ctx.receive("never")


async def time_out(ctx):
    async with ctx.timeout(60):
        await ctx.receive("never")


MISSED = {
    "receive": (lambda ctx: ctx.receive("paid", timeout=60), TimeoutError, "catch loom.MessageTimeout"),
    "approval": (lambda ctx: ctx.approval("pay", timeout=60), asyncio.TimeoutError, "catch loom.MessageTimeout"),
    "block": (time_out, loom.MessageTimeout, "catch TimeoutError"),
    "child": (lambda ctx: ctx.run_child(declined), ValueError, "the ValueError of child declined"),
    "class of clients": (lambda ctx: ctx.run_child(declined), loom.ExecutionFailed, "catch loom.ChildFailed"),
    "slow child": (lambda ctx: ctx.run_child(endless.options(timeout=60)), TimeoutError, "timeout of child endless"),
}


@pytest.mark.parametrize("case", MISSED)
def test_a_clause_that_misses_a_timeout_or_a_child_warns(case):
    """An outer clause takes the error, as one that refunds the order would."""
    wait, meant, advice = MISSED[case]

    async def order(ctx):
        with suppress(Exception):
            try:
                await wait(ctx)
            except meant:
                pass

    status, (warning,) = run(order)

    assert status == "completed"
    assert advice in warning


def test_a_clause_for_the_network_is_not_meant_for_a_message():
    """TimeoutError is an OSError."""

    async def order(ctx):
        with suppress(loom.MessageTimeout), suppress(OSError):
            await ctx.receive("paid", timeout=60)

    assert run(order) == ("completed", [])


def test_a_clause_that_catches_or_is_for_another_class_is_right():
    async def order(ctx):
        with suppress(ConnectionError):
            try:
                await optional()
            except ValueError:
                pass
            except (ConnectionError, loom.StepFailed):
                pass

    assert run(order) == ("completed", [])


@pytest.mark.parametrize("options", [{}, {"warm": None}], ids=["warm", "cold"])
def test_a_guarded_counter_counts_once_in_five_wakes(options):
    async def order(ctx):
        try:
            for turn in range(5):
                if not ctx.is_replaying:
                    counts[turn] += 1
                await work()
                await ctx.sleep(60)
        finally:
            counts["end"] += not ctx.is_replaying

    assert run(order, **options) == ("completed", [])
    assert counts == {**dict.fromkeys(range(5), 1), "work": 5, "end": 1}


async def under_the_flag(ctx):
    if not ctx.is_replaying:
        await work()


async def after_a_return(ctx):
    if ctx.is_replaying:
        return
    await work()


async def through_a_variable_and_a_helper(ctx):
    async def helper():
        await work()

    is_new = not ctx.is_replaying
    return is_new and await helper()


async def for_a_random_value(ctx):
    return ctx.is_replaying or ctx.uuid()


async def as_an_argument(ctx):
    await work(flag=ctx.is_replaying)


@pytest.mark.parametrize(
    "order", [under_the_flag, after_a_return, through_a_variable_and_a_helper, as_an_argument, for_a_random_value]
)
def test_a_step_that_depends_on_the_flag_is_a_mistake(order):
    status, (reason,) = run(order)

    assert (status, "depends on ctx.is_replaying" in reason, counts) == ("blocked", True, {})


async def optional_work(ctx):
    def get():
        return work()

    async def finish(future):
        await future

    first = get()
    second = get()
    third = get()
    if first is not None:
        await ctx.gather(first)
    if second:
        await asyncio.wait([second])
    if third is not None:
        await finish(third)


async def first_temporary_folder(ctx):
    return tempfile.gettempdir()


@pytest.mark.parametrize("order", [optional_work, first_temporary_folder])
def test_a_right_program_raises_no_alarm(order, monkeypatch):
    monkeypatch.setattr(tempfile, "tempdir", None)

    assert run(order) == ("completed", [])


def test_each_guard_is_needed(monkeypatch):
    with (
        rewrite(missed_handlers, "_locate_missed", "if _catches(clause, failed, frame)", "if False"),
        pytest.raises(AssertionError),
    ):
        test_a_clause_that_catches_or_is_for_another_class_is_right()
    with rewrite(WorkflowLoop, "read_replay_flag", " or self.is_detached", ""), pytest.raises(AssertionError):
        test_a_guarded_counter_counts_once_in_five_wakes({"warm": None})
    with rewrite(watcher, "_is_quiet", "_get_default", ""), pytest.raises(AssertionError):
        test_a_right_program_raises_no_alarm(first_temporary_folder, monkeypatch)
