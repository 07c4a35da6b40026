"""The run of a `LoomRunner`. Every agent that runs inside it belongs to it, such as that of a guardrail."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any

from loom.agents.options import Options
from loom.agents.seams import in_branch, setting
from loom.worker.context import current_context

IN_WORKFLOW = "_loom_in_workflow"  # the attribute of a tool that is no step


@dataclass(frozen=True, slots=True)
class Run:
    """A run with its first agent. `holdings` are closed when it ends, or when its execution leaves the worker."""

    options: Options
    agent: str
    id: str
    branch: str | None
    holdings: ExitStack = field(default_factory=ExitStack)
    tool_lists: dict[Any, Any] = field(default_factory=dict)  # the latest of each MCP server
    outer_calls: dict[tuple[str, str], tuple[str, ...]] = field(default_factory=dict)  # by agent and id of a call

    @contextmanager
    def enter(self) -> Iterator[None]:
        """Turn the seams on for this block."""
        with setting(RUN, self), in_branch(self.branch):
            yield

    def keep_until(self, task: Any) -> None:
        """Close the holdings after this task. A callback wouldn't run if the execution leaves the worker."""

        async def keep() -> None:
            with self.holdings:
                await asyncio.wait([task])

        if current_context():
            with in_branch(self.branch):
                asyncio.create_task(keep())  # noqa: RUF006 - a workflow's loop keeps its tasks


RUN: ContextVar[Run] = ContextVar("loom_openai_run")


def is_in_run() -> bool:
    """Return whether a `LoomRunner` is running, also inside one of its steps."""
    return RUN.get(None) is not None


def is_recording() -> bool:
    """Return whether a `LoomRunner` is running in a workflow function."""
    return is_in_run() and current_context() is not None
