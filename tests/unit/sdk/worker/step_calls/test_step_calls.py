"""Steps are called like functions: recorded in a workflow function, run at once everywhere else."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import threading
from collections.abc import Callable, Coroutine, Generator
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

import loom
from loom.testing import Loom, run_virtually

Log = list[tuple[str, Any]]


def play(workflow: Any, *args: Any) -> tuple[Any, Log]:
    """Return the workflow's result, or its failure, and its event log."""

    async def scenario() -> tuple[Any, Log]:
        async with Loom() as env:
            env.work(workflow)
            await env.client.start(workflow.options(id="w"), *args)
            outcome = await env.client.outcome("w", timeout=1000)
            return outcome.payload, [(event.kind, event.payload) async for event in env.client.events("w")]

    return run_virtually(scenario)


def list_commands(log: Log) -> list[str]:
    return [payload["command"] for kind, payload in log if kind == "STEP_STARTED"]


def list_labels(log: Log) -> list[str | None]:
    return [payload.get("label") for kind, payload in log if kind == "STEP_STARTED"]


class Till:
    """Steps as methods of an object that can't be serialized."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.lock = threading.Lock()
        self.seen: list[Any] = []

    @loom.step
    async def charge(self, cents: int, *, timeout: int = 0) -> str:
        """Charge the customer."""
        self.seen.append(loom.this_step())
        return f"{self.name} took {cents} within {timeout}"

    @loom.step
    def count(self) -> bool:
        return threading.current_thread() is threading.main_thread()

    @loom.step
    async def settle(self, *cents: int) -> list[str]:
        return await asyncio.gather(*(self.charge(each) for each in cents), self.charge.options(label="tip")(1))


# --- in a workflow function -------------------------------------------------------------------------------------------


def test_a_called_step_is_recorded_under_its_name_and_its_arguments_are_its_own():
    """Options of the step never mix with arguments, even if both have the same name."""
    till = Till("till")

    @loom.workflow
    async def pay(ctx: loom.Context) -> list[str]:
        return [await till.charge(5, timeout=3), await till.charge.options(timeout=60, label="deposit")(cents=7)]

    result, log = play(pay)

    assert result == ["till took 5 within 3", "till took 7 within 0"]
    assert (list_commands(log), list_labels(log)) == (["0/charge/0", "0/charge/1"], [None, "deposit"])
    first, second = till.seen
    assert first.deadline is None
    assert timedelta(0) < second.deadline - datetime.now(UTC) <= timedelta(seconds=60)


def test_a_label_may_differ_in_a_replay():
    """It is for people. If a replay compared it, nobody could mend its text while executions run."""
    till, labels = Till("till"), iter(["depositt", "deposit"])

    @loom.workflow
    async def pay(ctx: loom.Context) -> str:
        charged = await till.charge.options(label=next(labels))(5)
        await ctx.sleep(60)
        return charged

    result, log = play(pay)

    assert (result, list_labels(log), next(labels, None)) == ("till took 5 within 0", ["depositt"], None)


def test_a_step_that_nobody_awaits_still_runs():
    """The call itself asks for the step, like every `ctx` call."""
    till = Till("till")

    @loom.workflow(strict=False)
    async def forget(ctx: loom.Context) -> None:
        till.charge(5)  # type: ignore[unused-coroutine]
        await ctx.sleep(1)

    _, log = play(forget)

    assert [kind for kind, _ in log].count("STEP_COMPLETED") == 1


def test_a_step_refused_by_a_task_group_never_runs():
    """From Python 3.13 on, a group that has ended closes what it doesn't take. A step call is a future there."""
    till = Till("till")

    @loom.workflow
    async def late(ctx: loom.Context) -> None:
        call = till.charge(5)
        call.close()
        await ctx.sleep(1)

    _, log = play(late)

    assert (till.seen, list_commands(log)) == ([], [])


def test_each_owner_uses_its_own_instance():
    """The instance isn't part of the digest: after a deploy it may hold another password."""
    tills: list[Till] = []

    @loom.workflow
    async def pay(ctx: loom.Context) -> list[str]:
        tills.append(till := Till(f"till {len(tills)}"))
        first = await till.charge(5)
        await ctx.sleep(60)
        return [first, await till.charge(6)]

    assert play(pay)[0] == ["till 0 took 5 within 0", "till 1 took 6 within 0"]


def test_a_step_is_not_passed_to_ctx_step():
    """It would run without its options, so a step with `retry=None` would be retried."""

    @loom.workflow
    async def pay(ctx: loom.Context) -> str:
        try:
            return await ctx.step("pay", Till("till").charge, 5)
        except TypeError as error:
            return str(error)

    assert "call it directly" in play(pay)[0]


def test_this_step_is_refused_in_a_workflow_function():
    """A workflow function has no attempt and no key of its own."""

    @loom.workflow
    async def curious(ctx: loom.Context) -> None:
        loom.this_step()

    assert play(curious)[0]["type"] == "RuntimeError"


# --- outside of it ----------------------------------------------------------------------------------------------------


def test_a_step_can_be_tested_alone():
    """Outside Loom a call runs the function once, in a thread if it is sync, and it has a key and a fence."""
    till = Till("till")

    @loom.step(retry=loom.Retry(initial=0), timeout=0.001)
    async def fail() -> None:
        till.seen.append(loom.this_step())
        await asyncio.sleep(0.01)
        raise ConnectionError

    assert asyncio.run(till.charge(5)) == "till took 5 within 0"
    assert asyncio.run(till.count()) is False
    assert till.count.plain() is True
    with pytest.raises(ConnectionError):
        asyncio.run(fail())
    charged, failed = till.seen
    assert (charged.attempt, charged.fence, charged.ending, failed.deadline) == (1, 0, None, None)
    assert charged.idempotency_key != failed.idempotency_key


def test_steps_called_by_a_step_have_keys_of_their_own_in_every_attempt():
    """The key is `<outer>/<name>/<n>`. The log has only the outer step."""
    till = Till("till")

    @loom.step(retry=loom.Retry(max_attempts=2, initial=0))
    async def settle() -> list[str]:
        settled = await till.settle(5, 6)
        if loom.this_step().attempt == 1:
            raise ConnectionError
        return settled

    @loom.workflow
    async def close_up(ctx: loom.Context) -> list[str]:
        return await settle()

    result, log = play(close_up)

    assert result == ["till took 5 within 0", "till took 6 within 0", "till took 1 within 0"]
    assert list_commands(log) == ["0/settle/0"]
    assert [step.attempt for step in till.seen] == [1, 1, 1, 2, 2, 2]
    keys = [step.idempotency_key.partition("/")[2] for step in till.seen]
    assert keys == [f"2/settle/0/charge/{n}" for n in range(3)] * 2


def test_steps_called_by_a_step_see_its_ending():
    """A sync step in a thread can only be told to stop."""
    seen: list[Any] = []

    @loom.step
    async def inner() -> None:
        try:
            await asyncio.sleep(60)
        finally:
            seen.append(loom.this_step().ending)

    @loom.step(timeout=1, retry=None)
    async def outer() -> None:
        await inner()

    @loom.workflow
    async def impatient(ctx: loom.Context) -> None:
        with suppress(loom.StepFailed):
            await outer()

    play(impatient)

    assert seen == ["timeout"]


# --- while something is being closed ----------------------------------------------------------------------------------


class Pause:
    """Something to await that is in no event loop."""

    def __await__(self) -> Generator[None, None, None]:
        yield


def close_forgotten(step: Callable[[], Coroutine[Any, Any, None]]) -> None:
    """Close a coroutine that calls the step on its way out, as the garbage collector does at any moment."""

    async def tidy_up() -> None:
        try:
            await Pause()
        finally:
            await step()

    coroutine = tidy_up()
    coroutine.send(None)
    with suppress(RuntimeError):
        coroutine.close()


def check_closed_code_runs_no_step() -> None:
    """Close it in a workflow function, in a step and outside Loom."""
    acted: list[str] = []

    @loom.step
    async def refund() -> None:
        acted.append("refund")

    @loom.workflow
    async def another(ctx: loom.Context) -> None:
        close_forgotten(refund)
        await ctx.step("close", lambda: close_forgotten(refund))

    _, log = play(another)
    close_forgotten(refund)

    assert (acted, list_commands(log)) == ([], ["0/close/0"])


def test_a_step_called_by_closed_code_is_refused():
    """Loop rule 12: the call would act unrecorded, or be recorded for another execution."""
    check_closed_code_runs_no_step()


def test_a_parked_workflow_function_runs_no_step_on_its_way_out():
    """Loop rule 11: the `finally` clause belongs to the end of the workflow, not to the end of a turn."""
    till = Till("till")
    tries: list[int] = []

    @loom.workflow
    async def tidy(ctx: loom.Context) -> None:
        try:
            await ctx.sleep(60)
        finally:
            for number in range(100):
                with suppress(Exception):
                    tries.append(number)
                    await till.charge(5)
                    break

    _, log = play(tidy)

    assert [kind for kind, _ in log].count("EXECUTION_SUSPENDED") == 1
    assert (tries, len(till.seen)) == ([0, 0], 1)
