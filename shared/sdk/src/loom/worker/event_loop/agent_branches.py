"""The branches in the ids of a workflow that runs agents. They don't count the tasks of frameworks (loop rule 4).

How many tasks a framework creates depends on its version, on Python's, and on observers such as Sentry. So an agent's
run and each tool call take one number of their caller, and the tasks that libraries create inside them take none.

Only ids, `ctx.random` and maps use a task's `id_branch`. Its `branch` still counts every task, because timeouts, sagas
and cleanups need the real tree.
"""

from __future__ import annotations

import asyncio
import sys
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from loom.worker.event_loop.tasks import WorkflowTask
from loom.worker.mistakes.own_code import OwnCode, name_module, walk_callers

_PASSING_ON = ("asyncio.", "loom.worker.event_loop.loop", "opentelemetry.instrumentation.asyncio")
"""Modules that only create a task for their caller."""


class AgentBranches:
    """The numbers that each branch has given out. `created`: its tasks before the workflow's first agent."""

    def __init__(self, created: Mapping[str, int], own: OwnCode) -> None:
        self._counts = Counter(created)
        self._own = own

    def take(self) -> str:
        """Return the next branch below that of the running task."""
        parent = getattr(asyncio.current_task(), "id_branch", "")
        nth = self._counts[parent]
        self._counts[parent] += 1
        return f"{parent}.{nth}" if parent else str(nth)

    def name_task(self) -> str:
        """Return the branch of the task that the caller creates."""
        creator = asyncio.current_task()
        if isinstance(creator, WorkflowTask) and creator.is_in_agent and self._is_called_by_library():
            return creator.id_branch
        return self.take()

    def _is_called_by_library(self) -> bool:
        callers = walk_callers(sys._getframe(2))
        frame = next((each for each in callers if not name_module(each).startswith(_PASSING_ON)), None)
        return frame is not None and not name_module(frame).startswith("loom.") and not self._own.has(frame)


@contextmanager
def in_agent_branch(task: WorkflowTask, branch: str) -> Iterator[None]:
    """Give the task this branch in its ids during the block."""
    before = task.id_branch, task.is_in_agent
    task.id_branch, task.is_in_agent = branch, True
    try:
        yield
    finally:
        task.id_branch, task.is_in_agent = before
