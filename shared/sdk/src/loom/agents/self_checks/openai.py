"""The self-check of `LoomRunner`: tools, an approval, an MCP server, a session, a handoff and inner agents."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import suppress
from typing import Any

import agents
from agents import Agent, ModelResponse, Runner, Usage, function_tool
from agents.mcp import MCPServer
from mcp.types import CallToolResult, Tool
from openai.types.responses import ResponseFunctionToolCall, ResponseOutputMessage, ResponseOutputText

from loom.agents.openai import LoomRunner
from loom.agents.openai_seams.streams import list_events
from loom.agents.self_checks import run_check, track_effect
from loom.errors import StepFailed

# Released logs have ids like these. Never adapt them to a new version of the framework.
STEPS = """
0.0.0.0/model/0 0.0.0.1/mail/0 0.0.0.2/remote/0 0.0.0.3.0/model/0 0.0.0/list_tools/0 0.0.0/list_tools/1 0.0.0/model/0
0.0.0/model/1 0.0.0/save_session/0 0.0.0/save_session/1 0.0.0/save_session/2 0.0.2.0.0.0/pay/0 0.0.2.0.0/model/0
0.0.2/list_tools/0 0.0.2/list_tools/1 0.0.2/model/0 0.0.2/model/1 0.0.2/save_session/0 0.0.2/save_session/1
0.0.2/save_session/2 0.0.4.0/pay/0 0.0.4/model/0 0.0.4/save_session/0 0.0.4/save_session/1 0.1.0.0/model/0
0.1.0.1/mail/0 0.1.0.2/remote/0 0.1.0.3.0/model/0 0.1.0/list_tools/0 0.1.0/list_tools/1 0.1.0/model/0 0.1.0/model/1
0.1.0/save_session/0 0.1.0/save_session/1 0.1.0/save_session/2 0.1.3.0.0.0/pay/0 0.1.3.0.0/model/0 0.1.3/list_tools/0
0.1.3/list_tools/1 0.1.3/model/0 0.1.3/model/1 0.1.3/save_session/0 0.1.3/save_session/1 0.1.3/save_session/2
0.1.6.0/pay/0 0.1.6/model/0 0.1.6/save_session/0 0.1.6/save_session/1 0.2.0.0/fail/0 0.2.0.1/mail/0 0.2.0/model/0
"""
OLDER_STEPS = """
0.0.11.2.2/mail/0 0.0.11.3.2/remote/0 0.0/list_tools/0 0.0/model/0 0.1.0.0/model/0 0.103.10.2.2/fail/0
0.103.10.3.2/mail/0 0.103/model/0 0.11.2.2.0/model/0 0.22.2.0.1.1.2/pay/0 0.22.2.0/model/0 0.65.1.2/pay/0
0.89.0.0.0/model/0 0.89.12.2.2/mail/0 0.89.12.3.2/remote/0 0.89.29.2.2.0/model/0 0.89/list_tools/0 0.89/list_tools/1
0.89/model/0 0.89/model/1 0.89/save_session/0 0.89/save_session/1 0.89/save_session/2 0.94.3.2.0.1.1.2/pay/0
0.94.3.2.0/model/0 0.94/list_tools/0 0.94/list_tools/1 0.94/model/0 0.94/model/1 0.94/save_session/0
0.94/save_session/1 0.94/save_session/2 0.99.1.1.2/pay/0 0.99/model/0 0.99/save_session/0 0.99/save_session/1
0/list_tools/0 0/list_tools/1 0/list_tools/2 0/model/0 0/model/1 0/model/2 0/model/3 0/save_session/0 0/save_session/1
0/save_session/2 0/save_session/3 0/save_session/4 0/save_session/5 0/save_session/6 0/save_session/7
"""


class _Model(agents.Model):
    """Calls the tools of each turn that its instructions list, and then says `done`."""

    async def get_response(self, system_instructions: Any, input: Any, *args: Any, **others: Any) -> ModelResponse:
        track_effect("model")
        called = {item.get("call_id") for item in input}
        turns = (turn.split("+") for turn in system_instructions.split())
        calls: list[Any] = [
            ResponseFunctionToolCall(type="function_call", call_id=name, name=name, arguments='{"input": "go"}')
            for name in next((turn for turn in turns if turn[0] not in called), [])
        ]
        text = ResponseOutputText(type="output_text", text="done", annotations=[])
        said = ResponseOutputMessage(type="message", id="done", role="assistant", status="completed", content=[text])
        return ModelResponse(output=calls or [said], usage=Usage(), response_id="response")

    async def stream_response(self, *args: Any, **others: Any) -> AsyncIterator[Any]:
        for event in list_events(await self.get_response(*args, **others), "model"):
            yield event


class _Server(MCPServer):
    name = "server"

    async def list_tools(self, *args: Any, **others: Any) -> Any:
        track_effect("list_tools")
        return [Tool.model_validate({"name": "remote", "inputSchema": {"type": "object"}})]

    async def call_tool(self, *args: Any, **others: Any) -> Any:
        track_effect("call_tool")
        return CallToolResult(content=[])

    connect = cleanup = list_prompts = get_prompt = call_tool


class _Session:
    session_id = "session"

    async def get_items(self, limit: int | None = None) -> list[Any]:
        track_effect("get_items")
        return []

    async def add_items(self, items: list[Any]) -> None:
        track_effect("add_items")


def _make_agent(name: str, turns: str = "", **options: Any) -> Agent[Any]:
    return Agent(name=name, instructions=turns, model=_Model(), **options)


def _make_tool(name: str, **options: Any) -> Any:
    def tool(input: str) -> str:
        if track_effect(name) == "fail":
            raise ConnectionError
        return name

    return function_tool(tool, name_override=name, **options)


async def _guard(run: Any, agent: Any, input: Any) -> Any:
    return agents.GuardrailFunctionOutput(await Runner.run(_make_agent("guard"), input), tripwire_triggered=False)


async def _run_agents() -> str:
    runner, mail, pay = LoomRunner(allow_untested=True), _make_tool("mail"), _make_tool("pay", needs_approval=True)
    clerk = _make_agent(
        "clerk",
        "mail+remote help transfer_to_billing",
        tools=[mail, _make_agent("helper", "pay", tools=[pay]).as_tool("help", "Helps")],
        mcp_servers=[_Server()],
        handoffs=[_make_agent("billing", "pay", tools=[pay])],
        input_guardrails=[agents.input_guardrail(_guard)],
    )
    whole = await runner.run(clerk, "go", session=_Session())
    streamed = runner.run_streamed(clerk, "go", session=_Session())
    async for _ in streamed.stream_events():
        pass
    with suppress(StepFailed):
        tools = [mail, _make_tool("fail", failure_error_function=None)]
        await runner.run(_make_agent("unlucky", "fail+mail", tools=tools), "go", run_config=agents.RunConfig())
    return f"{whole.final_output} {streamed.final_output}"


if __name__ == "__main__":
    agents.set_trace_processors([])
    run_check(_run_agents, answer="done done", steps=STEPS, older_steps=OLDER_STEPS)
