"""A run skips the features that its workflow hasn't used. Each shortcut has a check, and a mutant that fails it."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import threading
from contextlib import suppress

import pytest

import loom
from loom.kernel.model.store_limits import Limits
from loom.kernel.store.map_progress import MEMBER
from loom.testing import Loom, run_virtually
from loom.worker.attempts.attempts import Attempts
from loom.worker.commands.maps import Maps
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.run.cancelled_steps import WAIT_MAX_MS
from loom.worker.run.run import Run
from loom.worker.warm import Warm
from tests.fixtures.mutants.rewriting import rewrite


@loom.step
async def work(number: int = 0) -> None: ...


@loom.workflow
async def waiting(ctx: loom.Context) -> None:
    await ctx.receive("never")


async def wait_for_status(env, id):
    """Return the status in which the execution ends or is blocked, or `running` after ten minutes."""
    with suppress(TimeoutError):
        async with asyncio.timeout(600):
            return (await env.until(id, "completed", "failed", "cancelled", "blocked")).display_status
    return "running"


async def thread_of_a_cancelled_step_wakes_the_run_when_it_returns():
    """Its attempt has ended before, so nothing else would."""
    may_return, has_returned = threading.Event(), threading.Event()

    @loom.workflow
    async def impatient(ctx: loom.Context) -> None:
        with suppress(TimeoutError):
            async with ctx.timeout(0.5):
                await ctx.step("slow", lambda: may_return.wait(30))
        await work()

    async with Loom() as env:
        env.work(impatient, ttl_ms=600_000)  # each renewal wakes the run
        execution = await env.client.start(impatient)
        while "STEP_FAILED" not in await env.kinds(execution.id):  # noqa: ASYNC110 - a log has no event to wait for
            await asyncio.sleep(0.05)
        await asyncio.sleep(5)  # past the run's alarms and its first renewal
        loop = asyncio.get_running_loop()
        returned_at, call_soon = loop.time(), loop.call_soon_threadsafe
        loop.call_soon_threadsafe = lambda *arguments: (call_soon(*arguments), has_returned.set())
        may_return.set()
        assert has_returned.wait(30)  # blocks the loop, whose time would otherwise jump ahead of the thread
        await execution.result()

        assert loop.time() - returned_at < WAIT_MAX_MS / 2000


async def held_cleanup_starts_without_a_new_command():
    """The function has made it while its child was being cancelled, and has stayed warm since."""

    @loom.workflow
    async def parent(ctx: loom.Context) -> None:
        try:
            await ctx.run_child(waiting)
        finally:
            await work()

    async with Loom() as env:
        env.work(parent, waiting, warm=Warm(events_min=0))
        execution = await env.client.start(parent)
        await env.until(execution.id, "parked")
        await execution.cancel(deadline=3600)

        assert await wait_for_status(env, execution.id) == "cancelled"


async def undos_keep_their_room_without_a_map():
    """The execution blocks before its log is full."""

    @loom.workflow
    async def greedy(ctx: loom.Context) -> None:
        for number in range(100):
            await work.options(undo=work)(number)

    async with Loom(Limits(log_events=100, log_reserved=10)) as env:
        env.work(greedy)
        execution = await env.client.start(greedy)

        assert await wait_for_status(env, execution.id) == "blocked"
        assert "LogFull" in (await env.client.why(execution.id)).sentence


async def progress_in_the_log_ends_although_the_code_has_no_map_any_more():
    """Otherwise the console would show the map as running for ever."""

    async def work_and_wait(ctx, number):
        await work(number)
        await ctx.receive("go")
        await ctx.receive("never")

    @loom.workflow(name="changed")
    async def old(ctx: loom.Context) -> None:
        await ctx.map(lambda number: work_and_wait(ctx, number), [1])

    @loom.workflow(name="changed")
    async def new(ctx: loom.Context) -> None:
        await asyncio.gather(work_and_wait(ctx, 1))

    async with Loom() as env:
        worker = env.work(old)
        execution = await env.client.start(old)
        await env.until(execution.id, "parked")
        await env.stop(worker)
        env.work(new)
        await execution.send("go")
        await asyncio.sleep(1)

        payloads = [event.payload async for event in env.client.events(execution.id)]
        assert [payload[MEMBER] for payload in payloads if MEMBER in payload][-1] == []


MUTANTS = {
    thread_of_a_cancelled_step_wakes_the_run_when_it_returns: (Attempts, "_leave", "self._wake.set()", "pass"),
    held_cleanup_starts_without_a_new_command: (
        WorkflowInstance,
        "take_new_commands",
        "not self.cancels.deferred",
        "True",
    ),
    undos_keep_their_room_without_a_map: (Run, "_work", " or debts.has_undos", ""),
    progress_in_the_log_ends_although_the_code_has_no_map_any_more: (Maps, "observe", "= True", "= self.is_used"),
}


@pytest.mark.parametrize("check", MUTANTS, ids=lambda check: check.__name__)
def test_guard_holds(check):
    """The checks above pass on the real code."""
    run_virtually(check)


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("check", MUTANTS, ids=lambda check: check.__name__)
def test_mutant_of_the_guard_is_caught(check):
    """Negative control: each check fails without its guard."""
    with rewrite(*MUTANTS[check]), pytest.raises(AssertionError):
        run_virtually(check)
