"""Reports of running steps: readers see them at once, and end with the recorded result."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from typing import Any

import loom
from loom.client.following import StepUpdate
from loom.testing import Loom, run_virtually

WORDS = ["The", " cat", " sat"]


@loom.step
async def answer(pause: float) -> str:
    for word in WORDS:
        loom.this_step().report(word)
        await asyncio.sleep(pause)
    return "".join(WORDS)


@loom.workflow
async def chat(ctx: loom.Context, pause: float = 1) -> str:
    return await answer(pause)


async def follow(env: Loom, execution_id: str) -> list[StepUpdate]:
    return [update async for update in env.client.follow(execution_id)]


def test_a_reader_gets_every_word_and_then_the_recorded_result():
    """I64: the reports are deleted with the end of the step."""

    async def scenario():
        async with Loom() as env:
            started = await env.client.start(chat)
            reader = asyncio.create_task(follow(env, started.id))
            await asyncio.sleep(1)
            env.work(chat)
            await started.result(timeout=100)
            return await reader, [rows for rows in env.memory.rows.report_rows.values() if rows]

    updates, left = run_virtually(scenario)

    assert ["".join(update.values) for update in updates] == ["The", "The cat", "The cat sat", "The cat sat"]
    assert (updates[-1].ended, updates[-1].result) == (True, "The cat sat")
    assert left == []


def test_readers_of_a_new_attempt_begin_anew():
    """I64: the words of the worker that stopped are forgotten with the first new one."""

    async def scenario():
        async with Loom() as env:
            first = env.work(chat, drain_ms=0)
            started = await env.client.start(chat, 5)
            reader = asyncio.create_task(follow(env, started.id))
            await asyncio.sleep(7)
            await env.stop(first)
            env.work(chat)
            await started.result(timeout=100)
            return await reader

    shown = ["".join(update.values) for update in run_virtually(scenario)]

    assert shown == ["The", "The cat", "The", "The cat", "The cat sat", "The cat sat"]


def test_a_reader_goes_on_with_the_next_run_of_its_execution():
    """I64: an execution that continues as new has a new event log, and its readers move there."""

    @loom.workflow
    async def talk(ctx: loom.Context, pause: float) -> str:
        said = await answer(pause)
        if pause > 1:
            ctx.continue_as_new(1)
        return said

    async def scenario():
        async with Loom() as env:
            started = await env.client.start(talk, 5)
            reader = asyncio.create_task(follow(env, started.id))
            env.work(talk)
            await started.result(timeout=100)
            return await asyncio.wait_for(reader, 100)

    updates = run_virtually(scenario)

    assert (updates[-1].ended, updates[-1].result) == (True, "The cat sat")
    assert ["".join(update.values) for update in updates][-4:] == ["The", "The cat", "The cat sat", "The cat sat"]


def test_a_value_can_replace_the_earlier_ones():
    """A percentage needs no history, and the store keeps one row."""

    @loom.step
    async def load() -> None:
        for percent in (10, 50, 100):
            loom.this_step().report(percent, replace=True)
            await asyncio.sleep(1)

    @loom.workflow
    async def nightly(ctx: loom.Context) -> None:
        await load()

    async def scenario():
        async with Loom() as env:
            env.work(nightly)
            started = await env.client.start(nightly)
            return [update.values async for update in env.client.follow(started.id)]

    assert run_virtually(scenario) == [(10,), (50,), (100,), (100,)]


def test_many_reports_share_their_requests():
    """A step that reports a thousand words must not make a thousand calls."""

    @loom.step
    def burst() -> int:
        for number in range(1_000):
            loom.this_step().report(number)
        return 1

    @loom.workflow
    async def work(ctx: loom.Context) -> None:
        await burst()

    async def scenario():
        async with Loom() as env:
            calls: list[Any] = []
            ask = env.memory.ask

            async def count(call: Any) -> Any:
                calls.append(type(call).__name__)
                return await ask(call)

            env.memory.ask = count
            env.work(work)
            await (await env.client.start(work)).result(timeout=100)
            return calls.count("AddReport")

    assert run_virtually(scenario) < 200
