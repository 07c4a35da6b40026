"""The ids in and after an agent don't count the tasks of its framework. `tests/long/agents` has the real ones."""

import asyncio
from contextlib import suppress
from types import SimpleNamespace

import pytest

import loom
from loom.agents.seams import around, own_branch
from loom.kernel.model.replay_rules import REPLAY
from loom.testing import Loom, run_virtually
from loom.worker.commands.sagas import Sagas
from loom.worker.context import Context
from loom.worker.event_loop.agent_branches import AgentBranches
from loom.worker.event_loop.loop import WorkflowLoop
from loom.worker.replay import unwindings
from tests.fixtures.mutants.rewriting import rewrite

FRAMEWORK = """
import asyncio

async def call(work, hooks):
    for _ in range(hooks):
        await asyncio.create_task(asyncio.sleep(0))
    return await asyncio.create_task(work())
"""
exec(FRAMEWORK, framework := {"__name__": "framework", "__file__": "/site-packages/framework.py"})


@loom.step
async def note(text: str) -> str:
    """Return the text."""
    return text


@loom.step
async def undo(text: str) -> None:
    """Do nothing."""


class SoldOut(Exception):
    """Fails a saga."""


def make_workflow(hooks):
    """Return a workflow whose framework creates further tasks for so many hooks."""

    @loom.workflow(name="agent")
    async def agent(ctx: loom.Context) -> None:
        async def draw(_=None):
            await note(str(ctx.uuid()))

        async def tool():
            await ctx.map(draw, [1, 2, 3], limit=2)
            await asyncio.gather(draw())
            for error in (SoldOut, KeyError):  # the second is a bug
                with suppress(error):
                    async with ctx.saga():
                        await note.options(undo=undo)("seat")
                        raise error
            with suppress(TimeoutError):
                async with ctx.timeout(1):
                    await framework["call"](lambda: ctx.receive("never"), hooks)

        async def run():
            await draw()
            with own_branch():
                await framework["call"](tool, hooks)

        await asyncio.gather(draw())
        with own_branch():
            await framework["call"](run, hooks)
        await asyncio.gather(draw(), draw())
        await ctx.receive("end")

    return agent


def play(first, second, rules=REPLAY):
    """Replay a log with another number of hooks. Return the ids of the steps, and the sentence of `why`."""

    async def scenario():
        async with Loom() as env:
            env.memory.rows.replay_rules = rules
            worker = env.work(make_workflow(first))
            await env.client.start(loom.workflow_ref("agent").options(id="agent"))
            await asyncio.sleep(60)
            await env.stop(worker)
            env.work(make_workflow(second))
            await env.client.send("agent", "end")
            await env.until("agent", "completed", "blocked")
            starts = [each.payload async for each in env.client.events("agent") if each.kind == "STEP_STARTED"]
            return [each["command"] for each in starts], (await env.client.why("agent")).sentence

    return run_virtually(scenario)


def test_runs_and_tools_take_one_number_and_the_tasks_of_libraries_none():
    """Maps, sagas and timeouts work inside a tool. The user's own tasks keep their numbers."""
    ids, why = play(1, 3)

    assert "completed" in why
    assert [id.partition("/")[0] for id in ids if "/note/" in id] == [
        *("0.0", "0.1"),
        *("0.1.0.0", "0.1.0.1", "0.1.0.2", "0.1.0.3", "0.1.0", "0.1.0"),
        *("0.2", "0.3"),
    ]
    assert [id.partition("/")[0] for id in ids if "/undo " in id] == ["0.1.0", "0.1.0"]


def test_older_rules_count_every_task_and_name_the_observer():
    """Their logs have these ids."""
    (ids, unchanged), (_, changed) = play(1, 1, rules=8), play(0, 1, rules=8)

    assert (ids[:2], "completed" in unchanged) == (["0.0/note/0", "0.2/note/0"], True)
    assert "an observer such as Sentry may have shifted the ids" in changed


MUTANTS = {
    "libraries count": (AgentBranches, "name_task", "creator.is_in_agent", "False"),
    "own tasks don't count": (AgentBranches, "_is_called_by_library", "not self._own.has(frame)", "True"),
    "maps don't count": (AgentBranches, "_is_called_by_library", 'not name_module(frame).startswith("loom.")', "True"),
    "earlier tasks are forgotten": (WorkflowLoop, "take_agent_branch", "self._children", "{}"),
    "random follows the tasks": (Context, "random", "of_ids=True", ""),
    "undos follow the tasks": (unwindings, "_branch_of", "branch_in(unwinding.end.id)", "unwinding.end.branch"),
    "broken sagas follow the tasks": (Sagas, "_unwind_broken", "saga.id_branch", "branch"),
}


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("name", MUTANTS)
def test_each_fault_of_the_ids_is_caught(name):
    """The replay blocks, or the ids differ."""
    with rewrite(*MUTANTS[name]), pytest.raises((AssertionError, loom.NonDeterminism)):
        test_runs_and_tools_take_one_number_and_the_tasks_of_libraries_none()


def test_a_seam_binds_the_wrapper_of_an_observer():
    """Datadog's wrappers only learn their instance in this way."""

    class Wrapper:
        def __get__(self, instance, owner):
            return lambda: instance.name

    graph = type("Graph", (SimpleNamespace,), {"invoke": Wrapper()})
    around(graph, "invoke", when=bool)(None)

    assert graph(name="travel").invoke() == "travel"
