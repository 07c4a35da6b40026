"""The workflow loop accepts what asyncio's loops accept, in the version of Python that runs this test."""

import asyncio
import inspect
from inspect import Parameter

import pytest

from loom.worker.event_loop.loop import WorkflowLoop

METHODS = [name for name, _ in inspect.getmembers(asyncio.AbstractEventLoop, inspect.isfunction) if name[1] != "_"]
TASK_OPTIONS = [name for name in inspect.signature(asyncio.tasks._PyTask).parameters if name not in ("coro", "loop")]
VARIADIC = (Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD)


def list_misfits(loop):
    """Return the methods that the loop leaves abstract, and those that lack a parameter of asyncio's."""
    misfits = []
    for name in METHODS:
        method = getattr(loop, name)
        if method is getattr(asyncio.AbstractEventLoop, name):
            misfits.append(name)
        for model in (asyncio.AbstractEventLoop, asyncio.BaseEventLoop):
            given = inspect.signature(getattr(model, name)).parameters.values()
            named = [each for each in given if each.kind not in VARIADIC]
            keywords = {each.name: None for each in named if each.kind is Parameter.KEYWORD_ONLY}
            args = [None] * (len(named) - len(keywords) + any(each.kind is Parameter.VAR_POSITIONAL for each in given))
            options = dict.fromkeys(TASK_OPTIONS) if name == "create_task" else {}  # which it passes to the task
            try:
                inspect.signature(method).bind(*args, **keywords | options)
            except TypeError:
                misfits.append(name)
    return sorted(set(misfits))


def test_every_method_accepts_the_arguments_of_asyncio():
    """A TypeError there would block the execution."""
    assert list_misfits(WorkflowLoop) == []


def test_a_missing_parameter_is_noticed():
    """The comparison can fail."""

    class Narrow(WorkflowLoop):
        def create_task(self, coro, *, name=None): ...

    assert list_misfits(Narrow) == ["create_task"]


@pytest.mark.parametrize("is_eager", [None, False, *[True] * ("eager_start" in TASK_OPTIONS)])
def test_an_eager_task_runs_at_once_as_its_own_branch(is_eager):
    """Any other runs when its parent waits. A set finds the task although it was added before the first wait."""
    loop, seen, tasks = WorkflowLoop(), [], set()

    async def child():
        seen.append(loop.current_branch())
        tasks.add(asyncio.current_task())
        await asyncio.sleep(0)
        return asyncio.current_task() in tasks

    async def parent():
        task = loop.create_task(child(), eager_start=is_eager)
        seen.append(loop.current_branch())
        return await task

    main = loop.start(parent())
    loop.run_until_idle()

    assert (main.result(), seen) == (True, ["0.0", "0"] if is_eager else ["0", "0.0"])
