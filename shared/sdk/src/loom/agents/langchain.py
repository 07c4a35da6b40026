"""Makes the runs of agents from LangChain's `create_agent` durable."""

from __future__ import annotations

from typing import Any, Unpack

from loom.agents.options import AgentOptions, Options
from loom.agents.seams import do_chore

try:
    from langchain_core.tools import BaseTool

    from loom.agents.langchain_seams import Marker
except ImportError as error:
    raise ImportError(f"loom.agents.langchain needs LangChain ({error}): install Loom's extra `langchain`") from error


class LoomMiddleware(Marker):
    """Records what an agent does in a workflow function. Elsewhere the agent runs as usual.

        agent = create_agent(model, tools, middleware=[LoomMiddleware()])

        @loom.workflow
        async def travel(ctx: loom.Context, wish: str) -> str:
            return (await agent.ainvoke({"messages": [wish]}))["messages"][-1].text

    Each request to a model is a step, even from other middleware, and so is each call of a tool and each access to the
    checkpointer. `HumanInTheLoopMiddleware` waits for a decision under the tool's name. With `approvals=False`, that
    middleware interrupts the graph as usual. `loom.agents.AgentOptions` lists the other options.

    On a version of the framework that fails Loom's self-check, executions block unless you pass `allow_untested=True`.
    """

    def __init__(
        self, *, approvals: bool = True, allow_untested: bool = False, **options: Unpack[AgentOptions]
    ) -> None:
        self._allow_untested = allow_untested
        self._approvals = approvals
        self._options = Options(**options)


def in_workflow(tool: BaseTool) -> BaseTool:
    """Return a copy of the tool that runs as workflow code, not as a step: `tools=[in_workflow(research)]`.

    The tool may change the run's context, wait, and run other agents. The tool runs again in each replay, must be
    async, and needs steps for effects. As a decorator, `in_workflow` goes above `@tool`.
    """
    if not isinstance(tool, BaseTool):
        raise TypeError(f"in_workflow needs a tool, not {tool!r}: put it above @tool")
    return tool.model_copy(update={"metadata": {**(tool.metadata or {}), "durable": False}})


async def list_mcp_tools(server: Any) -> list[BaseTool]:
    """Return the tools of an MCP server, whose list a step records: `tools = await list_mcp_tools(url)`.

    `server` is a URL, or another target of LangChain's `MCPAdapter` for one server. Each call of a tool connects anew.
    """
    from langchain.mcp import MCPAdapter, as_langchain_tool
    from mcp.types import Tool

    client = MCPAdapter(server).client

    async def fetch() -> Any:
        async with client:
            return [it.model_dump(mode="json", by_alias=True, exclude_unset=True) for it in await client.list_tools()]

    return [
        await as_langchain_tool(Tool.model_validate(it), client) for it in await do_chore("list_tools", "MCP", fetch)
    ]
