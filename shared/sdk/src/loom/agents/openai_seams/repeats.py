"""The warning for runs without `LoomRunner`, whose tools are part of the workflow."""

from __future__ import annotations

import logging
from functools import lru_cache
from itertools import islice
from typing import Any

from agents.run_internal import tool_execution

from loom.agents.openai_seams.runs import IN_WORKFLOW, is_in_run
from loom.agents.seams import around, read_loop
from loom.worker.commands.commands import AwaitMessage, Sleep
from loom.worker.context import current_context

logger = logging.getLogger("loom.agents")


@around(tool_execution, "_invoke_function_tool_with_metadata", when=lambda: current_context() and not is_in_run())
async def _watch_tool(original: Any, *, function_tool: Any, **others: Any) -> Any:
    loop = read_loop()
    commands, branch = loop.context._commands.by_id, f"{loop.current_branch()}."
    is_repeat, before = loop.is_replaying, len(commands)
    result = await original(function_tool=function_tool, **others)
    if is_repeat and not hasattr(function_tool, IN_WORKFLOW):
        made = islice(reversed(commands.values()), len(commands) - before)
        if all(isinstance(it.request, AwaitMessage | Sleep) for it in made if f"{it.branch}.".startswith(branch)):
            _warn(function_tool.name)
    return result


@lru_cache(maxsize=1024)
def _warn(tool: str) -> None:
    logger.warning(
        "a replay has run the tool %s again, and it called no step, so any effect of it has happened again: "
        "run the agent with LoomRunner in a new version, or mark a tool without effects with in_workflow",
        tool,
    )
