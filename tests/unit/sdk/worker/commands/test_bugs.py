"""Bugs in workflow functions and steps: they block the execution, and it continues with fixed code."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from collections.abc import Callable
from typing import Any

import pytest

import loom
from loom.testing import Loom, run_virtually

ran: list[str] = []


@loom.step(retry=None)
async def note(name: str, seconds: float = 0) -> str:
    await asyncio.sleep(seconds)
    ran.append(name)
    return name


def count_price(prices: dict[str, int]) -> int:
    return prices["tea"]


async def raise_alone() -> None:
    count_price({})


async def raise_in_group() -> None:
    async with asyncio.TaskGroup() as group:
        group.create_task(note("b", 5))
        group.create_task(raise_alone())


async def return_too_much() -> str:
    return "x" * 17_000_000


async def return_an_object() -> Any:
    return object()


async def block_loop() -> None:
    loom.wait(asyncio.sleep(0))


async def emit_too_much(ctx: loom.Context) -> None:
    await ctx.emit("novel", "x" * 2_000_000)


def replace_code(faulty: Any, correct: Any, *args: Any) -> tuple[str, Any]:
    """Run `faulty` until it blocks and resume it with `correct`. Return the reason for the block, and the result."""

    ran.clear()

    async def scenario() -> tuple[str, Any]:
        async with Loom() as env:
            first = env.work(faulty)
            started = await env.client.start(faulty.options(id="w"), *args)
            head: Any = await env.until("w", "blocked", "completed", "failed")
            assert head.display_status == "blocked"
            await env.stop(first)
            env.work(correct)
            await env.client.resume("w")
            return head.waits[0].operator.reason, await started.result(timeout=100)

    return run_virtually(scenario)


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    ("end", "expected"),
    [
        (raise_alone, "KeyError at "),
        (raise_in_group, "KeyError at "),
        (return_an_object, "UnsupportedValue"),
        (return_too_much, "ResultTooLarge"),
        (emit_too_much, "TooLarge"),
        (block_loop, "LoopRunning"),
    ],
    ids=lambda part: getattr(part, "__name__", ""),
)
def test_a_bug_blocks_the_execution_and_fixed_code_continues_it(end: Callable[..., Any], expected: str):
    """No completed step runs again, not even one that ended after the bug."""

    @loom.workflow(name="order")
    async def faulty(ctx: loom.Context) -> Any:
        await note("a")
        return await (end(ctx) if end is emit_too_much else end())

    @loom.workflow(name="order")
    async def correct(ctx: loom.Context) -> str:
        await note("a")
        return await note("b")

    reason, result = replace_code(faulty, correct)

    assert reason.startswith(expected)
    assert "can't help" not in reason
    assert (result, ran) == ("b", ["a", "b"])


def test_the_reason_names_the_users_own_line_and_the_log_line_has_no_data(caplog: Any):
    """The log doesn't get the message, because it may quote data."""

    @loom.workflow(name="order")
    async def faulty(ctx: loom.Context) -> Any:
        return count_price({})

    @loom.workflow(name="order")
    async def correct(ctx: loom.Context) -> None: ...

    reason, _ = replace_code(faulty, correct)

    assert reason.endswith("""in count_price `return prices["tea"]`: 'tea'""")
    (line,) = [record.getMessage() for record in caplog.records if "is blocked" in record.getMessage()]
    assert line.endswith(reason.removesuffix(": 'tea'"))


def test_an_input_that_does_not_fit_blocks_the_execution():
    """Code that accepts it can continue."""

    @loom.workflow(name="order")
    async def strict(ctx: loom.Context, number: int) -> str:
        return str(number)

    @loom.workflow(name="order")
    async def lenient(ctx: loom.Context, number: int | str) -> str:
        return str(number)

    reason, result = replace_code(strict, lenient, "many")

    assert reason.startswith("ValidationError")
    assert result == "many"


@loom.workflow(name="order")
async def get_cents(ctx: loom.Context, busy_s: float = 0) -> int:
    working = note("a", busy_s)
    cents = await ctx.receive("cents", type=int)
    await working
    await ctx.sleep(10)
    return cents


@loom.workflow(name="order")
async def get_cents_or_text(ctx: loom.Context, busy_s: float = 0) -> int | str:
    working = note("a", busy_s)
    cents = await ctx.receive("cents", type=int | str)
    await working
    await ctx.sleep(10)
    return cents


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("busy_s", [0, 5], ids=["parked", "running"])
def test_a_message_that_does_not_fit_is_set_aside_and_the_wait_continues(busy_s: float):
    """A wrong message neither ends nor blocks the execution. The log says once why it was set aside."""

    async def scenario() -> tuple[Any, list[Any]]:
        async with Loom() as env:
            first = env.work(get_cents)
            started = await env.client.start(get_cents.options(id="w"), busy_s)
            for cents in ("many", ["too", "long"] * 100_000):
                await env.until("w", "running" if busy_s else "parked")
                await started.send("cents", cents)
            await env.until("w", "parked")
            await env.stop(first)
            env.work(get_cents)  # replays it
            await started.send("cents", 500)
            result = await started.result(timeout=100)
            return result, [event async for event in env.client.events("w") if event.kind == "MESSAGE_SET_ASIDE"]

    result, set_aside = run_virtually(scenario)

    assert result == 500
    assert [event.payload["failure"]["type"] for event in set_aside] == ["ValidationError"] * 2


def resume_with_another_type(*messages: Any) -> Any:
    """Send the messages to `get_cents`, and resume it with `get_cents_or_text`. Return the head and the result."""

    async def scenario() -> Any:
        async with Loom() as env:
            first = env.work(get_cents)
            started = await env.client.start(get_cents.options(id="w"))
            for cents in messages:
                await env.until("w", "parked")
                await started.send("cents", cents)
            await env.until("w", "parked")
            await env.stop(first)
            env.work(get_cents_or_text)
            await env.client.resume("w")
            head = await env.until("w", "completed", "blocked")
            return head, None if head.display_status == "blocked" else await env.client.result("w")

    return run_virtually(scenario)


def test_fixed_code_gets_the_message_that_was_set_aside():
    """Loosen the type, deploy it and resume the execution. Nobody has to send the message again."""
    _, result = resume_with_another_type("many")

    assert result == "many"


def test_a_replay_never_replaces_the_message_that_ended_a_wait():
    """If fixed code would take the message that was set aside, but the workflow has already continued with a later one,
    the execution blocks.
    """
    head, _ = resume_with_another_type("many", 500)

    assert "a second message, as the first one didn't fit" in head.waits[0].operator.expected


@pytest.mark.parametrize("catch", [False, True], ids=["raised", "collected"])
def test_a_step_that_ends_its_workflow_with_a_bug_runs_again_after_a_resume(catch: bool):
    """Its failure isn't recorded. Otherwise a replay would repeat it even with fixed code."""

    @loom.step(name="charge", retry=None)
    async def charge_wrongly() -> int:
        return count_price({})

    @loom.step(name="charge")
    async def charge() -> int:
        return 3

    @loom.workflow(name="order", strict=False)
    async def faulty(ctx: loom.Context) -> Any:
        if catch:
            (failure,) = await asyncio.gather(charge_wrongly(), return_exceptions=True)
            assert not isinstance(failure, BaseException)
        return await asyncio.gather(charge_wrongly(), note("b", 5))

    @loom.workflow(name="order")
    async def correct(ctx: loom.Context) -> Any:
        return await asyncio.gather(charge(), note("b", 5))

    reason, result = replace_code(faulty, correct)

    assert ("AssertionError" if catch else "charge: KeyError at ") in reason
    assert (result, ran) == ([3, "b"], ["b"])


@pytest.mark.parametrize("in_group", [False, True], ids=["gather", "TaskGroup"])
def test_steps_beside_a_bug_are_recorded_or_run_again_after_a_resume(in_group: bool):
    """A TaskGroup cancels them because of the bug. Fixed code must not get that as their failure."""

    async def run_both(end: Callable[[], Any]) -> None:
        async def fail_later() -> None:
            await note("quick")
            await end()

        if not in_group:
            await asyncio.gather(fail_later(), note("slow", 5))
            return
        async with asyncio.TaskGroup() as group:
            group.create_task(fail_later())
            group.create_task(note("slow", 5))

    @loom.workflow(name="order")
    async def faulty(ctx: loom.Context) -> None:
        await run_both(raise_alone)

    @loom.workflow(name="order")
    async def correct(ctx: loom.Context) -> None:
        await run_both(lambda: asyncio.sleep(0))

    replace_code(faulty, correct)

    assert ran == ["quick", "slow"]


def test_a_step_that_fails_with_a_bug_in_a_stopping_worker_runs_again_elsewhere():
    """The workflow function is stopped already, so nobody can know whether the bug would have ended it."""

    @loom.step(name="count", retry=None)
    async def fail() -> str:
        await asyncio.sleep(2)
        return str(count_price({}))

    @loom.workflow(name="order")
    async def faulty(ctx: loom.Context) -> str:
        return await fail()

    @loom.workflow(name="order")
    async def correct(ctx: loom.Context) -> str:
        return await ctx.step("count", lambda: "3")

    async def scenario() -> str:
        async with Loom() as env:
            first = env.work(faulty)
            started = await env.client.start(faulty.options(id="w"))
            await env.until("w", "running")
            await asyncio.sleep(1)
            await env.stop(first)
            env.work(correct)
            return await started.result(timeout=100)

    assert run_virtually(scenario) == "3"


def test_a_step_can_ask_an_operator_after_its_last_attempt():
    """Each resume gives the step one more attempt. The workflow function never sees the failures."""
    tries: list[int] = []

    @loom.step(retry=loom.Retry(2, initial=0, then="block"))
    async def charge() -> int:
        tries.append(loom.this_step().attempt)
        if len(tries) < 4:
            raise OSError("the bank is closed")
        return len(tries)

    @loom.workflow
    async def order(ctx: loom.Context) -> int:
        try:
            return await charge()
        except loom.StepFailed:
            return 0

    async def scenario() -> tuple[str, int]:
        async with Loom() as env:
            env.work(order)
            started = await env.client.start(order.options(id="w"))
            for _ in range(2):
                head: Any = await env.until("w", "blocked", "completed")
                assert head.display_status == "blocked"
                await env.client.resume("w")
            return head.waits[0].operator.reason, await started.result(timeout=100)

    reason, result = run_virtually(scenario)

    assert reason.startswith("charge: OSError at ")
    assert reason.endswith("the bank is closed")
    assert (result, tries) == (4, [1, 2, 3, 4])


def test_a_fatal_error_fails_a_step_that_asks_operators():
    """The step itself says that another attempt can't help."""

    @loom.step(retry=loom.Retry(1, then="block"))
    async def charge() -> None:
        raise loom.Fatal("the card is stolen")

    @loom.workflow
    async def order(ctx: loom.Context) -> str:
        try:
            await charge()
        except loom.StepFailed as error:
            return error.message
        return ""

    async def scenario() -> str:
        async with Loom() as env:
            env.work(order)
            return await (await env.client.start(order.options(id="w"))).result(timeout=10)

    assert run_virtually(scenario) == "the card is stolen"


def test_a_resume_cannot_help_if_the_workflow_has_reacted_to_its_bug():
    """The event log has the refund, which fixed code would not make. The reason says so."""

    @loom.step(retry=None)
    async def fail() -> None:
        count_price({})

    @loom.workflow(name="order", strict=False)
    async def refund(ctx: loom.Context, in_step: bool) -> None:
        try:
            await (fail() if in_step else raise_alone())
        except Exception:
            await note("refund")
            raise

    async def scenario(in_step: bool) -> str:
        async with Loom() as env:
            env.work(refund)
            await env.client.start(refund.options(id="w"), in_step)
            head: Any = await env.until("w", "blocked")
            return head.waits[0].operator.reason

    for in_step in (True, False):
        assert "A resume can't help" in run_virtually(lambda in_step=in_step: scenario(in_step))


def test_under_older_replay_rules_a_resume_cannot_help_a_step_with_a_bug():
    """These executions write a failure before the workflow function sees it, so it can't be left out of the log."""

    @loom.step(retry=None)
    async def fail() -> None:
        count_price({})

    @loom.workflow
    async def order(ctx: loom.Context) -> None:
        await fail()

    async def scenario() -> tuple[str, list[str]]:
        async with Loom() as env:
            env.memory.rows.replay_rules = 2
            env.work(order)
            await env.client.start(order.options(id="w"))
            head: Any = await env.until("w", "blocked")
            return head.waits[0].operator.reason, await env.kinds("w")

    reason, kinds = run_virtually(scenario)

    assert "A resume can't help" in reason
    assert kinds == ["STARTED", "STEP_STARTED", "STEP_FAILED", "SUSPENDED"]


def test_exceptions_that_are_raised_deliberately_fail_the_execution():
    """An exception class of the user's own says something, even if it derives from LookupError."""

    class OutOfStock(LookupError): ...

    @loom.workflow
    async def order(ctx: loom.Context, in_step: bool) -> None:
        async def fail() -> None:
            raise OutOfStock

        await (ctx.step("fail", fail) if in_step else fail())

    async def scenario() -> list[str]:
        async with Loom() as env:
            env.work(order)
            for in_step in (True, False):
                await env.client.start(order.options(id=f"w{in_step}"), in_step)
            return [(await env.client.outcome(f"w{in_step}", timeout=100)).status for in_step in (True, False)]

    assert run_virtually(scenario) == ["failed", "failed"]


def test_a_parent_hears_of_a_childs_bug_if_the_child_asks_for_it():
    """With `on_bug="fail"` the child fails."""

    @loom.workflow(on_bug="fail")
    async def child(ctx: loom.Context) -> None:
        count_price({})

    @loom.workflow
    async def parent(ctx: loom.Context) -> str:
        try:
            await ctx.run_child(child)
        except loom.ChildFailed as error:
            return error.type_name
        return ""

    async def scenario() -> str:
        async with Loom() as env:
            env.work(parent, child)
            return await (await env.client.start(parent.options(id="w"))).result(timeout=10)

    assert run_virtually(scenario) == "KeyError"
