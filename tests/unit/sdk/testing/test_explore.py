"""`loom.testing.explore` finds what a crash changes."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import itertools
import threading
import time

import pytest

import loom
from loom.errors import LoomError
from loom.hooks import HOOKS
from loom.testing import Deadlock, explore, run_virtually

payments: list[str] = []


@loom.step
async def charge(is_careful: bool) -> int:
    key = loom.this_step().idempotency_key
    if not (is_careful and key in payments):
        payments.append(key)
    return len(payments)


@loom.workflow
async def order(ctx: loom.Context, is_careful: bool) -> int:
    return await charge(is_careful)


def test_an_idempotent_step_runs_twice_and_changes_nothing():
    hooks = list(HOOKS)

    report = explore(order, kwargs={"is_careful": True}, reset=payments.clear)

    assert [crash.at for crash in report.crashes] == ["before 1", "after 1", "before 2", "after 2"]
    assert (report.expected.result, report.differences, report.ran_twice) == (1, (), {"charge": 1})
    assert hooks == HOOKS


def test_a_result_that_differs_fails_the_test_with_the_report():
    with pytest.raises(AssertionError) as raised:
        explore(order, False, reset=payments.clear)

    assert str(raised.value).splitlines() == [
        "order: 1 of 4 crashes changed the outcome",
        "without a crash: 1",
        "",
        'at="before 2": order crashed before it wrote STEP_COMPLETED 0/charge/0, EXECUTION_COMPLETED',
        "  result:   2",
        "  expected: 1",
        "  ran twice: charge",
        "",
        "steps that ran twice, with the same idempotency key:",
        "  charge, after 1 of the crashes",
    ]


def test_effects_are_compared_as_they_were_and_one_crash_can_be_repeated():
    emails = []

    @loom.step
    def send_email() -> None:
        emails.append("x" * 1000)

    @loom.workflow
    async def welcome(ctx: loom.Context) -> None:
        await send_email()

    report = explore(welcome, reset=emails.clear, effects=lambda: emails, at="before 2", check=False)

    assert [len(crash.ending.effects) for crash in report.differences] == [2]
    assert "xxx', 'xxx" in str(report)


def test_messages_approvals_children_and_further_runs_are_crashed_too():
    @loom.workflow
    async def refund(ctx: loom.Context) -> int:
        return await charge(True) if await ctx.approval("refund", timeout=5) else 0

    @loom.workflow
    async def shop(ctx: loom.Context, total: int = 0) -> int:
        if total:
            return total + await (await ctx.start_child(refund))
        ctx.continue_as_new(await ctx.receive("cents", timeout=30))

    async def scenario(env, execution):
        await asyncio.sleep(20)
        await execution.send("cents", 900)

    report = explore(shop, workflows=[refund], scenario=scenario, decisions={"refund": True}, reset=payments.clear)

    assert (report.expected.result, report.ran_twice) == (901, {"charge": 1})
    for write in ("a park", "its next run", "the child", "EXECUTION_APPROVAL_REQUESTED"):
        assert any(write in crash.write for crash in report.crashes), write


def test_a_crash_at_a_checkpoint_repeats_the_work_before_it():
    @loom.step
    async def copy() -> None:
        checkpoint = loom.this_step().checkpoint
        for page in range(int(await checkpoint.get() or 0), 2):
            payments.append(str(page))
            await checkpoint.put(b"%d" % (page + 1))

    @loom.workflow
    async def backup(ctx: loom.Context) -> None:
        await copy()

    report = explore(backup, reset=payments.clear, effects=lambda: "".join(payments), check=False)

    assert [crash.ending.effects for crash in report.differences] == ["001", "011"]


def test_a_failure_is_an_outcome():
    @loom.step
    async def insert() -> None:
        payments.append("row")
        raise loom.Fatal("duplicate" if len(payments) > 1 else "declined")

    @loom.workflow
    async def declined(ctx: loom.Context) -> None:
        await insert()

    report = explore(declined, reset=payments.clear, check=False)

    assert "declined" in report.expected.error
    assert ["duplicate" in crash.ending.error for crash in report.differences] == [True]


def test_code_that_a_replay_cannot_follow_is_a_difference():
    numbers = itertools.count()

    @loom.workflow
    async def fickle(ctx: loom.Context) -> None:
        await ctx.step("echo", lambda number: None, next(numbers))

    with pytest.raises(AssertionError, match=r"(?s)after 1.*blocked.*NonDeterminism"):
        explore(fickle)


def test_runs_that_differ_without_a_crash_are_reported_as_such():
    with pytest.raises(AssertionError, match="without a crash differ: reset your mocks"):
        explore(order, False)

    assert explore(order, False, compare=bool).expected.result is True


def test_random_numbers_of_the_context_are_the_same_in_each_run():
    @loom.workflow
    async def lottery(ctx: loom.Context) -> float:
        await ctx.sleep(1)
        return ctx.random().random()

    assert len(explore(lottery).crashes) == 4


def test_a_workflow_that_never_ends_says_why():
    @loom.workflow
    async def waiting(ctx: loom.Context) -> None:
        await ctx.approval("go")

    @loom.workflow
    async def endless(ctx: loom.Context) -> None:
        await ctx.sleep(60)
        ctx.continue_as_new()

    with pytest.raises(Deadlock, match='for the approval "go"'):
        explore(waiting)
    with pytest.raises(LoomError, match="must be true or false"):
        explore(waiting, decisions={"go": "perhaps"})
    with pytest.raises(Deadlock, match=r"didn't end within 0\.2 s"):
        explore(endless, timeout=0.2)


def test_crashes_that_the_time_leaves_out_are_counted(monkeypatch):
    monkeypatch.setattr("loom.testing.explorer.time", type("Clock", (), {"monotonic": itertools.count(0, 40).__next__}))

    with pytest.warns(UserWarning, match="only 2 of 4 crashes"):
        report = explore(order, True, reset=payments.clear)

    assert "(2 more weren't tried)" in str(report)


def test_misuse_is_explained():
    async def inside():
        explore(order, True)

    with pytest.raises(TypeError, match=r"@loom\.workflow"):
        explore(time.sleep)
    with pytest.raises(ValueError, match="to 'after 2'"):
        explore(order, True, reset=payments.clear, at="after 3")
    with pytest.raises(RuntimeError, match="test with `def`"):
        run_virtually(inside)


def test_parallel_steps_in_threads_end_before_their_effects_are_compared():
    """The crash at the quick step's result can't stop the thread of the slow one."""
    running, is_repeated = [], threading.Event()

    @loom.step
    def slow() -> None:
        running.append(None)
        if not is_repeated.is_set():
            is_repeated.set()
            time.sleep(0.1)
        running.pop()

    @loom.workflow
    async def both(ctx: loom.Context) -> None:
        await asyncio.gather(slow(), charge(True))

    report = explore(both, reset=lambda: (payments.clear(), is_repeated.clear()), effects=lambda: len(running))

    assert report.ran_twice.keys() == {"slow", "charge"}
