"""Checkpoints of steps: the next attempt continues from the latest one, and a late one is refused."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from typing import Any

import pytest

import loom
from loom.errors import OwnershipLost
from loom.kernel import calls as c
from loom.testing import Loom, run_virtually

SEEN: list[Any] = []


@pytest.fixture(autouse=True)
def seen() -> None:
    """Start each test with an empty list."""
    SEEN.clear()


@loom.step(retry=loom.Retry(max_attempts=3, initial=0.1, jitter=False))
async def count(to: int) -> int:
    """Count in steps of one, and fail after every second one."""
    checkpoint = loom.this_step().checkpoint
    reached = int(await checkpoint.get() or 0)
    SEEN.append(reached)
    for number in range(reached + 1, to + 1):
        await checkpoint.put(str(number).encode())
        if number % 2 == 0 and number < to:
            raise ConnectionError(f"lost after {number}")
    return to


@loom.workflow
async def tally(ctx: loom.Context) -> int:
    total = await count(5)
    await ctx.sleep(1)
    return total


def test_the_next_attempt_continues_from_the_checkpoint():
    """It is deleted with the step's end, so that an execution doesn't collect them."""

    async def scenario():
        async with Loom() as env:
            env.work(tally)
            result = await (await env.client.start(tally)).result(timeout=100)
            return result, [refs for refs in env.memory.rows.transcript_rows.values() if refs]

    assert run_virtually(scenario) == (5, [])
    assert SEEN == [0, 2, 4]


def test_another_worker_continues_from_the_checkpoint():
    """I52: it reads the one of the newest owner."""

    @loom.step
    async def slow() -> str:
        checkpoint = loom.this_step().checkpoint
        before = await checkpoint.get()
        SEEN.append(before)
        await checkpoint.put(b"half")
        await asyncio.sleep(0 if before else 50)
        return "done"

    @loom.workflow
    async def work(ctx: loom.Context) -> str:
        return await slow()

    async def scenario():
        async with Loom() as env:
            first = env.work(work, drain_ms=0)
            started = await env.client.start(work)
            await asyncio.sleep(5)
            await env.stop(first)
            env.work(work)
            await started.result(timeout=100)
            return [refs for refs in env.memory.rows.transcript_rows.values() if refs]

    assert run_virtually(scenario) == []
    assert SEEN == [None, b"half"]


def test_a_late_checkpoint_is_refused_and_ends_the_step():
    """I21: otherwise the next attempt would go back to an older state."""

    @loom.step
    async def late() -> None:
        checkpoint = loom.this_step().checkpoint
        await checkpoint.put(b"first")
        try:
            await asyncio.sleep(5)
            await checkpoint.put(b"late")
        except BaseException as error:
            SEEN.append(type(error))
            raise

    @loom.workflow
    async def work(ctx: loom.Context) -> None:
        await late()

    async def scenario():
        async with Loom() as env:
            worker = env.work(work)
            started = await env.client.start(work)
            await env.until(started.id, "running")
            await asyncio.sleep(1)
            head = await env.client.get(started.id)
            at: dict[str, Any] = {"namespace": head.namespace, "execution_id": head.execution_id}
            await env.memory.ask(c.Evict(**at, incarnation=head.incarnation, token=head.token))
            worker.stop()
            await asyncio.sleep(10)
            return (await env.memory.ask(c.ReadTranscript(**at, ref="checkpoints/2"))).data

    assert run_virtually(scenario) == b"first"
    assert SEEN[0] in (OwnershipLost, asyncio.CancelledError)


def test_a_sync_step_saves_checkpoints_with_asyncio_run():
    """It runs in a thread without an event loop."""

    @loom.step
    def crunch() -> str:
        checkpoint = loom.this_step().checkpoint
        asyncio.run(checkpoint.put(b"half"))
        return (asyncio.run(checkpoint.get()) or b"").decode()

    @loom.workflow
    async def work(ctx: loom.Context) -> str:
        return await crunch()

    async def scenario():
        async with Loom() as env:
            env.work(work)
            started = await env.client.start(work)
            return await started.result(timeout=100)

    assert run_virtually(scenario) == "half"


def test_outside_loom_a_checkpoint_is_kept_in_memory():
    """So that the step can be tested alone."""

    @loom.step
    async def save() -> bytes | None:
        checkpoint = loom.this_step().checkpoint
        await checkpoint.put(b"half")
        return await checkpoint.get()

    async def call() -> bytes | None:
        return await save()

    assert asyncio.run(call()) == b"half"
