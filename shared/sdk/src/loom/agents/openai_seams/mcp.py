"""MCP servers: their lists of tools as steps, and connections that outlast no worker.

A workflow only *uses* a server, with `async with` or by running an agent. The first step that needs the server
connects it on the worker's loop, so a replay doesn't, and the connection ends when nobody uses the server any more.
"""

from __future__ import annotations

import asyncio
from contextlib import suppress
from contextvars import Context
from functools import cache
from typing import Any

from agents.mcp import MCPServerSse, MCPServerStdio, MCPServerStreamableHttp, MCPUtil
from mcp.types import Tool

from loom.agents.openai_seams.runs import RUN, is_recording
from loom.agents.seams import around, do_chore, refuse
from loom.worker.context import current_context
from loom.worker.this_step import locate_step

_SERVERS = (MCPServerSse, MCPServerStdio, MCPServerStreamableHttp)
_ATTRIBUTE = "_loom_connection"


class _Connection:
    """The connection of one server object. One task opens and closes it, as the cancel scopes of its client demand."""

    def __init__(self, server: Any) -> None:
        self.holders = 0
        self._server = server
        self._keeper: asyncio.Task[None] | None = None
        self._opened: asyncio.Future[Exception | None]
        self._unwanted = asyncio.Event()

    def release(self) -> None:
        self.holders = max(0, self.holders - 1)
        if not self.holders:
            self._unwanted.set()

    async def open(self) -> None:
        """Connect, unless the application has done so itself."""
        while self._keeper is not None and self._unwanted.is_set():
            await asyncio.wait([self._keeper])
        if self._keeper is None and self._server.session is None and self.holders:
            self._opened, self._unwanted = asyncio.get_running_loop().create_future(), asyncio.Event()
            self._keeper = asyncio.create_task(self._keep(), context=Context())
        if self._keeper is not None and (error := await asyncio.shield(self._opened)) is not None:
            raise error

    async def close_if_broken(self) -> None:
        """After a failed call, keep a connection that still works, because the server may have a state for it."""
        unwanted = self._unwanted
        if self._keeper is not None and self._opened.done():
            try:
                await self._server.session.list_tools()
            except Exception:
                unwanted.set()

    async def _keep(self) -> None:
        failure: Exception = ConnectionError(f"can't connect to the {type(self._server).__name__}")
        try:
            async with self._server:
                self._opened.set_result(None)
                try:
                    await self._unwanted.wait()
                finally:
                    self._unwanted.set()
        except Exception as error:
            failure = error
        finally:
            self._keeper = None
            with suppress(asyncio.InvalidStateError):
                self._opened.set_result(failure)


def _connection_of(server: Any) -> _Connection:
    connection: _Connection = vars(server).setdefault(_ATTRIBUTE, _Connection(server))
    return connection


@around(MCPUtil, "get_all_function_tools", when=is_recording)
async def _meet_servers(original: Any, cls: type, servers: Any, *args: Any, **others: Any) -> Any:
    for server in servers:
        _record_lists(server.__class__)
    return await original(cls, servers, *args, **others)


@around(MCPUtil, "get_function_tools", when=is_recording)
async def _meet_server(original: Any, cls: type, server: Any, *args: Any, **others: Any) -> Any:
    _record_lists(server.__class__)
    return await original(cls, server, *args, **others)


@cache
def _record_lists(server_class: type) -> None:
    """Users may have classes of their own, which only a run shows."""
    around(server_class, "list_tools", when=is_recording)(_list_tools)


async def _list_tools(original: Any, server: Any, run_context: Any = None, agent: Any = None, **others: Any) -> Any:
    """The SDK asks in every turn. A list can be long, so the step only records one that has changed."""
    run = RUN.get()
    known = run.tool_lists.get(server)

    async def fetch() -> Any:
        tools = await original(server, run_context, agent, **others)
        listed = [tool.model_dump(mode="json", by_alias=True, exclude_unset=True) for tool in tools]
        return None if listed == known else listed

    if isinstance(server, _SERVERS):
        _connection_of(server).holders += 1
        run.holdings.callback(_connection_of(server).release)
    changed = await do_chore("list_tools", agent.name if agent else run.agent, fetch)
    run.tool_lists[server] = known if changed is None else changed
    return [Tool.model_validate(tool) for tool in run.tool_lists[server]]


async def _use(original: Any, server: Any, **others: Any) -> None:
    _connection_of(server).holders += 1


async def _release(original: Any, server: Any, **others: Any) -> None:
    _connection_of(server).release()


async def _request(original: Any, server: Any, *args: Any, **kwargs: Any) -> Any:
    if current_context():
        refuse(f"{original.__name__} of an MCP server", "a step, or LoomRunner for an agent that has the server")
    await (connection := _connection_of(server)).open()
    try:
        return await original(server, *args, **kwargs)
    except Exception:
        await connection.close_if_broken()
        raise


for _server in _SERVERS:
    around(_server, "connect", when=current_context)(_use)
    around(_server, "cleanup", when=current_context)(_release)
    for _name in (
        "list_tools",
        "call_tool",
        "list_prompts",
        "get_prompt",
        "list_resources",
        "list_resource_templates",
        "read_resource",
    ):
        around(_server, _name, when=lambda: current_context() or locate_step())(_request)
