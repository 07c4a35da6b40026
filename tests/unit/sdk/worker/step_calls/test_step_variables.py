"""A step sees the context variables of its workflow function, and runs inside the hooks of its worker."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import threading
from contextlib import asynccontextmanager, contextmanager, suppress
from contextvars import ContextVar

import pytest

import loom
from loom.hooks import HOOKS
from loom.testing import Loom, run_virtually
from loom.worker.step_calls.variables import workflow_only

tenant = ContextVar("tenant", default="nobody")
inline = ContextVar("inline")


def read_sync() -> str:
    return tenant.get()


async def read_async() -> str:
    return tenant.get()


def play(workflow, **options):
    async def scenario():
        async with Loom() as env:
            env.work(workflow, **options)
            return await (await env.client.start(workflow)).result()

    return run_virtually(scenario)


@pytest.mark.parametrize("crash_at", [None, "STEP_COMPLETED"])
@pytest.mark.parametrize("read", [read_sync, read_async])
def test_a_step_sees_the_variables_as_they_were_at_its_call(read, crash_at):
    """Steps start when the function waits, which is after it has set the variable again."""

    @loom.workflow
    async def bill(ctx: loom.Context) -> list[str]:
        calls = []
        for name in ("acme", "globex"):
            tenant.set(name)
            calls.append(ctx.step("read", read))
        tenant.set("initech")
        seen = await asyncio.gather(*calls)
        await ctx.sleep(3600)
        return [*seen, await ctx.step("read", read)]

    assert play(bill, crash_at=crash_at) == ["acme", "globex", "initech"]


@pytest.mark.parametrize("pause", [0, 3600], ids=["at once", "after a park"])
def test_what_an_attempt_sets_reaches_neither_the_next_one_nor_the_workflow(pause):
    seen = []

    @loom.step(retry=loom.Retry(initial=pause, cap=pause, jitter=False))
    async def meddle() -> None:
        seen.append((tenant.get(), loom.this_step().attempt))
        tenant.set("changed")
        if len(seen) < 3:
            raise ConnectionError

    @loom.workflow
    async def bill(ctx: loom.Context) -> str:
        tenant.set("acme")
        await meddle()
        return tenant.get()

    assert play(bill) == "acme"
    assert seen == [("acme", 1), ("acme", 2), ("acme", 3)]


@contextmanager
def setting(variable, value):
    token = variable.set(value)
    yield
    variable.reset(token)


def test_variables_for_the_workflow_only_have_their_earlier_values_in_steps():
    """`inline` has no earlier value. The inner block changes `tenant` again, and `inline` not."""

    def read() -> list[str]:
        return [tenant.get(), inline.get("unset")]

    @loom.workflow
    async def bill(ctx: loom.Context) -> list[list[str]]:
        tenant.set("acme")
        with workflow_only(setting(tenant, "outer"), setting(inline, "yes")):
            with workflow_only(setting(tenant, "inner"), setting(inline, "yes")):
                seen = [read(), await ctx.step("read", read)]
            seen.append(await ctx.step("read", read))
        inline.set("for all")
        return [*seen, await ctx.step("read", read)]

    assert play(bill) == [["inner", "yes"], ["acme", "unset"], ["acme", "unset"], ["acme", "for all"]]


@pytest.fixture
def happened():
    """Return a list for the test's notes. Remove its hooks afterwards."""
    before = list(HOOKS)
    yield []
    HOOKS[:] = before


@pytest.mark.parametrize("kind", ["sync", "async"])
def test_a_hook_surrounds_each_attempt_in_the_thread_of_the_step(happened, kind):
    def note(what):
        step = loom.this_step()
        happened.append((what, step.name, step.attempt, tenant.get(), threading.get_ident()))

    @loom.hooks.around_steps
    @contextmanager
    def hook():
        note("before")
        try:
            yield
        finally:
            note("after")

    def work():
        note("step")
        if loom.this_step().attempt == 1:
            raise ConnectionError

    async def work_async():
        work()

    @loom.workflow
    async def bill(ctx: loom.Context) -> None:
        tenant.set("acme")
        await ctx.step("work", work if kind == "sync" else work_async)

    loom.hooks.around_steps(hook)
    play(bill)

    assert [each[:4] for each in happened] == [
        (what, "work", attempt, "acme") for attempt in (1, 2) for what in ("before", "step", "after")
    ]
    assert len({each[4] for each in happened[:3]}) == 1
    assert (happened[0][4] == threading.get_ident()) == (kind == "async")


def test_an_async_hook_surrounds_what_runs_on_the_loop_of_a_worker(happened):
    """That includes the coroutine of a lambda, and a step that a step calls, but no call in a unit test."""

    @loom.hooks.around_steps
    @asynccontextmanager
    async def hook():
        happened.append(loom.this_step().name)
        yield

    inner = loom.step(name="inner")(read_async)

    async def outer():
        return await inner()

    @loom.workflow
    async def bill(ctx: loom.Context) -> None:
        await ctx.step("sync", read_sync)
        await ctx.step("lambda", lambda: read_async())
        await ctx.step("outer", outer)

    play(bill)
    run_virtually(outer)

    assert happened == ["lambda", "outer", "inner"]


def generator_hook():
    yield


@pytest.mark.parametrize("kind", ["sync", "async"])
@pytest.mark.parametrize(
    ("hook", "message"),
    [(lambda: suppress(OSError), "the bank is closed"), (generator_hook, "put @contextlib.contextmanager below")],
    ids=["suppresses", "isn't a context manager"],
)
def test_a_wrong_hook_fails_the_step_instead_of_making_up_a_result(happened, kind, hook, message):
    def fail():
        raise OSError("the bank is closed")

    async def fail_async():
        fail()

    @loom.workflow(retry=None, strict=False)
    async def bill(ctx: loom.Context) -> str:
        try:
            return repr(await ctx.step("fail", fail if kind == "sync" else fail_async))
        except loom.StepFailed as error:
            return error.message

    loom.hooks.around_steps(hook)

    assert message in play(bill)
