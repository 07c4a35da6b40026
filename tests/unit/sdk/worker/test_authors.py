"""Mistakes of workflow authors end their step or execution, once, and harm neither the worker nor others.

Every end must be recorded. An end that can't be written would have its effects repeated forever.
"""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import inspect
import sys
from collections.abc import Callable
from functools import partial
from types import SimpleNamespace
from typing import Any, Optional

import pytest

import loom
from loom.client.executions import Outcome
from loom.client.values.plain import encode_plain
from loom.errors import Forbidden, Invalid
from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom.testing import Loom, run_virtually
from loom.worker.registry import Workflow
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.run import exits
from tests.fixtures.doubles.store_stub import StoreStub, claim_without_logs


class Plain:
    """A class without a JSON form."""


class Mute(Exception):
    """An exception that has no message and raises when asked for one."""

    details = property(lambda self: self.missing)

    def __str__(self) -> str:
        raise RuntimeError("no words")


class Surrogate(Exception):
    details = ("\udc80",)


def raise_stop_iteration() -> Any:
    return next(iter([]))


async def leave() -> None:
    sys.exit("done")


def leave_thread() -> None:
    sys.exit("done")


def interrupt_thread() -> None:
    raise KeyboardInterrupt


async def interrupt() -> None:
    raise KeyboardInterrupt


async def fail_without_words() -> None:
    raise Mute


async def fail_with_a_surrogate() -> None:
    raise Surrogate("\udc80")


async def hold_itself() -> Any:
    ring: list[Any] = []
    ring.append(ring)
    return ring


async def nest() -> Any:
    nested: list[Any] = []
    for _ in range(5_000):
        nested = [nested]
    return nested


STEPS = [
    (raise_stop_iteration, "StopIteration"),
    (leave, "SystemExit"),
    (leave_thread, "SystemExit"),
    (interrupt, "KeyboardInterrupt"),
    (interrupt_thread, "KeyboardInterrupt"),
    (fail_without_words, "Mute"),
    (fail_with_a_surrogate, "Surrogate"),
]


def play(workflow: Any, *, healthy: bool = True) -> Outcome:
    """Return the workflow's outcome. An unrelated workflow that runs beside it must complete."""

    @loom.workflow
    async def neighbour(ctx: loom.Context) -> int:
        await ctx.sleep(1)
        return 1

    async def scenario() -> Outcome:
        async with Loom() as env:
            env.work(workflow, neighbour)
            await env.client.start(workflow.options(id="w"))
            await env.client.start(neighbour.options(id="n"))
            outcome = await env.client.outcome("w", timeout=60)
            assert not healthy or await env.client.result("n", timeout=60) == 1
            return outcome

    return run_virtually(scenario)


@pytest.mark.parametrize(("function", "expected"), STEPS, ids=[function.__name__ for function, _ in STEPS])
def test_a_step_fails_once_whatever_it_raises(function: Callable[[], Any], expected: str):
    """The failure holds type name, message and details, and the workflow can catch it."""
    runs: list[None] = []

    if inspect.iscoroutinefunction(function):

        async def count_run() -> Any:
            runs.append(None)
            return await function()
    else:

        def count_run() -> Any:  # type: ignore[misc]
            runs.append(None)
            return function()

    @loom.workflow
    async def careful(ctx: loom.Context) -> str:
        try:
            await loom.step(retry=None)(count_run)()
        except loom.StepFailed as error:
            return f"{error.type_name}: {error.message}"
        return "it went well"

    outcome = play(careful)

    assert (outcome.status, len(runs)) == ("completed", 1)
    assert expected in outcome.payload


async def exit_body(ctx: loom.Context) -> None:
    sys.exit("done")


async def exit_branch(ctx: loom.Context) -> None:
    async with asyncio.TaskGroup() as group:
        group.create_task(exit_body(ctx))


async def interrupt_body(ctx: loom.Context) -> None:
    raise KeyboardInterrupt


async def return_an_exit(ctx: loom.Context) -> Any:
    return (sys.exit("done") for _ in range(1))


class Leaving(Exception):
    def __str__(self) -> str:
        sys.exit("done")


async def fail_with_an_exit(ctx: loom.Context) -> Any:
    raise Leaving


async def fail_body(ctx: loom.Context) -> None:
    raise Mute


@pytest.mark.parametrize("function", [hold_itself, nest])
def test_a_result_without_an_end_is_a_bug(function: Any):
    """A RecursionError in the worker would make every attempt fail in the same way."""

    @loom.workflow(on_bug="fail")
    async def endless(ctx: loom.Context) -> Any:
        await ctx.step("make", function)

    assert "nested too deeply" in play(endless).payload["message"]


@pytest.mark.parametrize("body", [exit_body, exit_branch, interrupt_body, return_an_exit, fail_with_an_exit, fail_body])
def test_a_workflow_fails_whatever_it_raises(body: Any):
    """H20: a workflow that kills its worker would take down the fleet, one worker per claim."""
    assert play(loom.workflow(body)).status == "failed"


async def annotated_with_a_class() -> Optional[Plain]:  # noqa: UP045 - with a string it would not be resolved
    return None


async def annotated_with_nonsense() -> "list[int":  # type: ignore[valid-type]  # noqa: F722
    return None


async def annotated_with_a_missing_name() -> "asyncio.Nothing":  # type: ignore[name-defined]
    return None


@pytest.mark.parametrize("function", [annotated_with_a_class, annotated_with_nonsense, annotated_with_a_missing_name])
def test_an_unusable_annotation_leaves_the_value_as_it_is(function: Any):
    """The workflow gets the recorded value without conversion, now and in every replay."""

    @loom.workflow
    async def return_result(ctx: loom.Context) -> Any:
        return [await ctx.step("s", function)]

    assert play(return_result).payload == [None]


@pytest.mark.parametrize(
    ("read", "expected"),
    [(lambda value: value.missing, "AttributeError"), (sys.exit, "SystemExit")],
    ids=["bug", "exit"],
)
def test_a_result_that_does_not_fit_its_type_fails_the_step(read: Callable[[Any], Any], expected: str):
    """With `on_bug="fail"`, the await raises the validation error."""

    class Choosy:
        @classmethod
        def __get_pydantic_core_schema__(cls, source: Any, handler: Any) -> Any:
            from pydantic_core import core_schema

            return core_schema.no_info_plain_validator_function(read)

    async def choose() -> Choosy:
        return SimpleNamespace().__dict__  # type: ignore[return-value]

    @loom.workflow(on_bug="fail")
    async def reads(ctx: loom.Context) -> str:
        try:
            await ctx.step("s", choose)
        except loom.StepFailed as error:
            return error.type_name
        return ""

    assert play(reads).payload == expected


def test_an_execution_that_breaks_every_worker_is_quarantined(monkeypatch: pytest.MonkeyPatch):
    """H20: a claim without progress counts even if the worker itself gave up."""

    def fail(self: WorkflowInstance, event: Any) -> None:
        raise ZeroDivisionError("a bug of the worker's")

    monkeypatch.setattr(WorkflowInstance, "apply", fail)
    monkeypatch.setattr(exits, "CRASH_BACKOFF_MS", 250)

    @loom.workflow
    async def unlucky(ctx: loom.Context) -> None: ...

    async def scenario() -> tuple[str, bool]:
        async with Loom() as env:
            env.work(unlucky)
            await env.client.start(unlucky.options(id="w"))
            await asyncio.sleep(10)
            head = await env.client.get("w")
            return str(head.display_status), head.quarantined_at is not None

    assert run_virtually(scenario) == ("runnable", True)


def test_encoding_a_value_that_contains_itself_raises_value_error():
    """A payload without a JSON form raises TypeError or ValueError, never RecursionError."""
    ring: list[Any] = []
    ring.append(ring)
    with pytest.raises(ValueError, match="itself"):
        encode_plain(ring)


def test_huge_numbers_reach_the_workflow_as_text():
    """Python refuses to parse them, but a log that holds one must still replay."""

    @loom.workflow
    async def counts(ctx: loom.Context, few: int, many: Any) -> bool:
        return few == 1 and many == "1" * 5_000

    async def scenario() -> Any:
        async with Loom() as env:
            env.work(counts)
            call = c.Start(
                namespace=Namespace("default"),
                execution_id=ExecutionId("w"),
                batch_id="b",
                workflow="counts",
                code_version="0",
                queue="default",
                input=RawJson(f"[1,{'1' * 5_000}]"),
            )
            await env.memory.ask(call)
            return await env.client.result("w", timeout=5)

    assert run_virtually(scenario) is True


@pytest.mark.parametrize("refused", ["read_events", "read_inbox", "append"])
def test_errors_of_the_workers_own_calls_do_not_fail_the_execution(refused: str):
    """`invalid` for a read means a version mismatch, `forbidden` missing rights. Neither is a failure of
    the workflow.
    """

    @loom.workflow
    async def waits(ctx: loom.Context) -> Any:
        nap = ctx.step("nap", asyncio.sleep, 1)
        return [await ctx.receive("go"), await nap]

    async def scenario() -> Any:
        async with Loom() as env:
            refusals: list[Any] = []

            async def refuse(call: Any) -> Any:
                if not refusals and (refused == "append" or not hasattr(call, "from_seq") or call.from_seq == 1):
                    refusals.append(call)
                    raise Forbidden("no") if refused == "append" else Invalid("'after' is not known")
                return await env.memory.ask(call)

            claim = partial(claim_without_logs, env.memory)
            env.work(waits, store=StoreStub(env.memory, **{"claim_runnable": claim, refused: refuse}))
            await env.client.start(waits.options(id="w"))
            await env.client.send("w", "go", 1)
            result = await env.client.result("w", timeout=60)
            return len(refusals), result

    assert run_virtually(scenario) == (1, [1, None])


@pytest.mark.parametrize(("name", "version"), [("pay@2", "0"), ("", "0"), ("pay", "")])
def test_workflow_names_and_versions_may_not_contain_an_at_sign(name: str, version: str):
    """Workers ask for workflows as `name@version`, so a name with `@` could never be found."""
    with pytest.raises(ValueError, match="without @"):
        Workflow(exit_body, name, version)
