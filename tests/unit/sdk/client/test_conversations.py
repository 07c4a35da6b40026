"""Clients that watch a workflow which continues as new."""
# ruff: noqa: D103 - tests, workflows and steps are named by what they do

import asyncio

import pytest

import loom
from loom.errors import NotFound
from loom.kernel import calls as c
from loom.testing import Loom, run_virtually


@loom.step
async def answer(turn: int) -> int:
    loom.this_step().report(turn)
    await asyncio.sleep(1)
    return turn


@loom.workflow
async def chat(ctx: loom.Context, turn: int = 1) -> None:
    await answer(turn)
    if turn < 4:
        ctx.continue_as_new(turn + 1)


async def collect(items):
    return [item async for item in items]


def after_a_chat(read, deleted_runs=()):
    """Return what `read` yields for a chat of four runs."""

    async def scenario():
        async with Loom() as env:
            env.work(chat)
            await (await env.client.start(chat.options(id="c"))).result()
            for head in await collect(env.client.list()):
                if head.link in deleted_runs:
                    named = {"namespace": head.namespace, "execution_id": head.execution_id}
                    await env.memory.ask(c.Delete(**named, incarnation=head.incarnation))
            return await collect(read(env.client))

    return run_virtually(scenario)


def test_a_reader_may_come_before_the_start_and_gets_every_step_under_an_id_of_its_own():
    async def scenario():
        async with Loom() as env:
            reader = asyncio.create_task(collect(env.client.follow("c", all_runs=True, wait_for_start=True)))
            await asyncio.sleep(60)
            await env.client.start(chat.options(id="c"))
            await asyncio.sleep(1)
            env.work(chat)
            return await reader

    updates = run_virtually(scenario)

    assert [(update.run, update.values, update.result) for update in updates] == [
        (turn, (turn,), result) for turn in (1, 2, 3, 4) for result in (None, turn)
    ]
    assert (len({update.step for update in updates}), len({update.id for update in updates})) == (1, 4)


@pytest.mark.parametrize(("deleted", "kept"), [((), [1, 2, 3, 4]), ((1, 3), [2, 4]), ((1, 2, 3), [4])])
def test_all_runs_are_those_that_are_kept(deleted, kept):
    updates = after_a_chat(lambda client: client.follow("c", all_runs=True), deleted)
    events = after_a_chat(lambda client: client.events("c", all_runs=True), deleted)

    assert [update.result for update in updates] == kept
    assert [event.run for event in events if event.kind == "EXECUTION_STARTED"] == kept
    assert events[-1].kind == "EXECUTION_COMPLETED"


def test_by_default_a_reader_gets_the_newest_run_of_an_execution_that_exists():
    assert [update.result for update in after_a_chat(lambda client: client.follow("c"))] == [4]
    assert {event.run for event in after_a_chat(lambda client: client.events("c"))} == {4}
    with pytest.raises(NotFound):
        after_a_chat(lambda client: client.follow("other"))


def test_a_sequence_is_refused_if_it_could_belong_to_any_run():
    with pytest.raises(ValueError, match="each run counts its events from 1"):
        after_a_chat(lambda client: client.events("c", from_seq=2, all_runs=True))
