"""The tasks that belong to a block of a workflow function, such as that of a `ctx.timeout`."""

from __future__ import annotations

import asyncio
from collections.abc import Container
from dataclasses import dataclass
from math import inf
from typing import Any

from loom.worker.event_loop.tasks import WorkflowTask


@dataclass(frozen=True, slots=True)
class Block:
    """The task `branch` with the tasks that it has created with numbers in `[first, end)`, and the `awaited` ones.

    The tasks that the created and awaited tasks create belong to the block, too. An empty `branch` stands for the whole
    function.
    """

    branch: str
    first: int
    awaited: Container[str]
    end: float = inf

    def has(self, branch: str, shielded: Container[str] = ()) -> bool:
        """Return whether this task belongs to the block. A `shielded` task must be awaited directly by the block."""
        if branch == self.branch:
            return True
        while branch:  # callers test every task, and `iterate_branches` would slow that down
            if branch in self.awaited:
                return True
            if branch in shielded:
                # The shield also protects the tasks that this one has created.
                return False
            branch, _, number = branch.rpartition(".")
            if branch == self.branch:
                return self.first <= int(number) < self.end
        return False


def list_awaited(future: asyncio.Future[Any]) -> set[str]:
    """Return the branches of the tasks that a cancel of this future would reach, also its own."""
    return {each.branch for each in list_reached(future) if isinstance(each, WorkflowTask)}


def list_reached(future: asyncio.Future[Any]) -> set[asyncio.Future[Any]]:
    """Return this future, and all futures that its cancel would reach."""
    found, waiting = {future}, [future]
    while waiting:
        more = set(_list_members(waiting.pop())) - found
        found |= more
        waiting += more
    return found


def _list_members(future: asyncio.Future[Any]) -> list[asyncio.Future[Any]]:
    """Return the futures that a task awaits or an `asyncio.gather` has gathered. asyncio has no public API for this."""
    if isinstance(future, WorkflowTask):
        awaited = getattr(future, "_fut_waiter", None)
        return [*future.gathered, *([] if awaited is None else [awaited])]
    return list(getattr(future, "_children", ()))
