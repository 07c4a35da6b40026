"""Calls of tools as steps. A step includes the `wrap_tool_call` of all middleware, which so sees the real exception."""

from __future__ import annotations

import copy
import itertools
import json
import uuid
from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

from langchain_core.messages import BaseMessage, ToolMessage
from langchain_core.runnables.config import var_child_runnable_config
from langgraph._internal import _constants as keys
from langgraph.errors import GraphBubbleUp
from langgraph.prebuilt import ToolNode
from langgraph.types import Command

from loom.agents.langchain_seams.approvals import Asked, answer_questions, list_answers
from loom.agents.langchain_seams.runs import RUN, drop_streams, is_recording
from loom.agents.results import pack_result, unpack_result
from loom.agents.seams import around, own_branch, setting
from loom.agents.tool_calls import call_tool, lend, name_step
from loom.errors import NotReplaySafe, UnsupportedValue
from loom.kernel.model.conversations import Message, ToolCall
from loom.worker.commands.conversations import track_answer, under_call

_IN_WORKFLOW = "`async def` and `in_workflow` for this tool in new executions"
_OF_WORKFLOW = (
    keys.CONFIG_KEY_CHECKPOINTER,
    keys.CONFIG_KEY_STREAM,
    keys.CONFIG_KEY_RUNNER_SUBMIT,
    keys.CONFIG_KEY_CALL,
)


@around(ToolNode, "_arun_one", when=is_recording)
async def _call(original: Any, node: Any, call: Any, input_type: str, runtime: Any) -> Any:
    run, tool = RUN.get(), node.tools_by_name.get(call["name"])

    async def call_in_workflow() -> Any:
        with under_call(call["id"]):
            return await original(node, call, input_type, runtime)

    async def call_in_step() -> Any:
        record = await call_tool(
            name_step(call["name"]),
            run.options,
            agent=run.agent,
            call=ToolCall(id=call["id"], name=call["name"], arguments=call["args"]),
            run=lambda: _attempt(
                lambda own: original(node, copy.deepcopy(call), input_type, own), call["name"], runtime
            ),
            decisions=list_answers(),
            non_retryable=(UnsupportedValue,),
            is_mcp=_is_mcp(tool),
        )
        if not _is_own(record):
            text = record if isinstance(record, str) else json.dumps(record, ensure_ascii=False)
            return ToolMessage(text, name=call["name"], tool_call_id=call["id"], id=f"{run.id}-{call['id']}")
        outcome = unpack_result(record)
        if "question" in outcome:
            raise Asked(outcome["question"])
        for chunk in outcome["chunks"]:
            runtime.stream_writer(chunk)
        if outcome["call_id"] != call["id"]:
            _readdress(outcome["result"], outcome["call_id"], call["id"])
        return outcome["result"]

    is_step = tool is None or (tool.metadata or {}).get("durable") is not False
    with own_branch():
        return await answer_questions(call_in_step if is_step else call_in_workflow, [call])


def _is_mcp(tool: Any) -> bool:
    module = getattr(getattr(tool, "coroutine", None), "__module__", None)
    return isinstance(module, str) and module.startswith("langchain.mcp.")


def _is_own(record: object) -> bool:
    """Return whether `_attempt` has made the record. Otherwise an operator has given the tool's result."""
    match record:
        case {"value": {"question": _} | {"result": _, "chunks": _}}:
            return True
    return False


async def _attempt(invoke: Callable[[Any], Any], tool: str, runtime: Any) -> dict[str, Any]:
    """Run the tool, and return its result with the chunks that it has written to the graph's stream."""
    chunks: list[Any] = []
    originals = {"context": runtime.context, "state": runtime.state}
    try:
        with lend(originals, tool=tool, instead=f"a Command that updates the state, or {_IN_WORKFLOW}") as lent:
            own = _isolate(runtime, lent, chunks.append)
            with setting(var_child_runnable_config, own.config):
                result = await invoke(own)
    except Asked as asked:
        return pack_result({"question": asked.args[0]})
    except GraphBubbleUp as error:
        raise NotReplaySafe(f"the {type(error).__name__} from the step of the tool {tool}", _IN_WORKFLOW) from None
    for message in _list_messages(result):
        message.id = message.id or str(uuid.uuid4())
        if isinstance(message, ToolMessage) and message.tool_call_id == runtime.tool_call_id:
            track_answer(Message(role="tool", content=str(message.text), is_error=message.status == "error"))
    try:
        return pack_result({"result": result, "chunks": chunks, "call_id": runtime.tool_call_id})
    except UnsupportedValue as error:
        raise error.about(f"the result of the tool {tool}") from None


def _isolate(runtime: Any, lent: dict[str, Any], write: Callable[[Any], None]) -> Any:
    """Return a runtime through which neither the tool nor an agent inside it reaches the workflow's graph."""
    shared = {key: value for key, value in runtime.config[keys.CONF].items() if key not in _OF_WORKFLOW}
    own = {
        keys.CONFIG_KEY_RUNTIME: shared[keys.CONFIG_KEY_RUNTIME].override(context=lent["context"], stream_writer=write),
        keys.CONFIG_KEY_SCRATCHPAD: replace(
            shared[keys.CONFIG_KEY_SCRATCHPAD],
            resume=[],
            get_null_resume=lambda consume=False: None,
            subgraph_counter=itertools.count().__next__,
        ),
        keys.CONFIG_KEY_SEND: _refuse_write,
    }
    config = {**runtime.config, "callbacks": drop_streams(runtime.config.get("callbacks")), keys.CONF: shared | own}
    return replace(runtime, config=config, stream_writer=write, **lent)


def _refuse_write(writes: object) -> None:
    raise NotReplaySafe("a tool's direct write to the graph's state, which a replay would lose,", _IN_WORKFLOW)


def _readdress(result: Any, old: str, new: str) -> None:
    """Make a result that a rerun has kept answer the new call. Messages with one id would replace each other."""
    match result:
        case ToolMessage() if result.tool_call_id == old:
            result.tool_call_id, result.id = new, result.id and f"{result.id}-{new}"
        case dict() if result.get("tool_call_id") == old:
            result["tool_call_id"] = new
        case Command(update=inner) | {"messages": inner}:
            _readdress(inner, old, new)
        case [*members]:
            for member in members:
                _readdress(member, old, new)


def _list_messages(result: Any) -> Iterator[BaseMessage]:
    match result:
        case BaseMessage():
            yield result
        case Command(update={"messages": list(members)}) | list(members):
            for member in members:
                yield from _list_messages(member)
