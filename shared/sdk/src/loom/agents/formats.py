"""Reads the JSON of OpenAI's responses and chat completions, and of Anthropic's messages. Their names don't clash."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any

from loom.agents.providers import Provider
from loom.agents.requests import Reply, Request
from loom.agents.usage import read_tokens, read_variant
from loom.kernel.model.conversations import Message, ToolCall

_LIMITS = ("max_tokens", "max_completion_tokens", "max_output_tokens")
_STORED_INPUT = (
    "previous_response_id",
    "conversation",
    "prompt",
    "context_management",
    "cached_content",
    "previous_interaction_id",
)
_HOSTING = ("web_search_options", "mcp_servers")
_OF_GEMINI = ("google_search", "google_search_retrieval", "google_maps", "code_execution", "url_context", "file_search")
_OWN_TOOLS = (None, "function", "custom", "namespace")
_BUILT_IN_TOOLS = ("apply_patch", "bash", "computer", "local_shell", "memory", "text_editor")  # run by the caller


def read_request(body: Mapping[str, Any], provider: Provider | None = None) -> Request:
    """Return the request with this body."""
    body = _flatten(body)
    kinds = [kind for tool in body.get("tools") or () if (kind := _read_kind(tool)) not in _OWN_TOOLS]
    hosted = [kind for kind in kinds if not kind.startswith(_BUILT_IN_TOOLS)]
    hosted += [name for name in _HOSTING if body.get(name) is not None]
    limits = [body[name] for name in _LIMITS if body.get(name)]
    unseen = [name for name in _STORED_INPUT if body.get(name)] + [f"the tool {kind}" for kind in kinds]
    return Request(
        model=body.get("model") or "",
        provider=provider or Provider(),
        messages=list(_read_conversation(body)),
        content=body,
        max_tokens=max(limits, default=None),
        choices=body.get("n") or 1,
        unseen=next(iter(unseen), None),
        hosted_tools=hosted,
        variant=read_variant(body),
    )


def read_reply(response: Mapping[str, Any]) -> Reply:
    """Return the reply with this body. Of several choices it has the first."""
    choice = (response.get("choices") or [{}])[0]
    if response.get("output"):  # OpenAI's API for responses
        items = response["output"]
    elif choice.get("message"):  # chat completions
        items = [choice["message"]]
    else:  # the body itself is the message, as Anthropic has it
        items = [{**response, "role": "assistant"}]
    return Reply(
        message=_read_answer(items),
        tokens=read_tokens(response),
        body=response,
        model=response.get("model"),
        id=response.get("id") or response.get("response_id"),
        finish_reason=choice.get("finish_reason") or response.get("stop_reason") or response.get("status"),
    )


def read_arguments(arguments: object) -> Any:
    """Return the value of a tool's arguments, or their text if the model has written invalid JSON."""
    try:
        return json.loads(arguments or "{}") if isinstance(arguments, str) else arguments
    except ValueError:
        return arguments


def _flatten(body: Mapping[str, Any]) -> Mapping[str, Any]:
    """Clients merge `extra_body` into the body. Through OpenAI's client, Gemini's own members are in `google`."""
    for name in ("extra_body", "google"):
        if isinstance(inner := body.get(name), Mapping):
            body = {**{key: value for key, value in body.items() if key != name}, **_flatten(inner)}
    return body


def _read_kind(tool: Mapping[str, Any]) -> Any:
    return tool.get("type") or next((name for name in _OF_GEMINI if tool.get(name) is not None), None)


def _read_conversation(body: Mapping[str, Any]) -> Iterator[Message]:
    if instructions := body.get("system") or body.get("instructions"):
        yield Message(role="system", content=_read_text(instructions))
    items = body.get("messages") or body.get("input") or ()
    for item in [{"role": "user", "content": items}] if isinstance(items, str) else items:
        match item:
            case {"role": "system" | "developer", "content": content}:
                yield Message(role="system", content=_read_text(content))
            case {"tool_call_id": key, "content": content} | {"call_id": key, "output": content}:
                yield Message(role="tool", content=_read_text(content), call_id=key)
            case {"role": "user", "content": content}:
                yield from _read_user(_list_blocks(content))
            case _:
                yield _read_answer([item])


def _read_user(blocks: list[Any]) -> Iterator[Message]:
    """Anthropic has the results of tools in the user's message."""
    for block in blocks:
        if key := block.get("tool_use_id"):
            content = _read_text(block.get("content"))
            yield Message(role="tool", content=content, call_id=key, is_error=bool(block.get("is_error")))
    if others := [block for block in blocks if "tool_use_id" not in block]:
        yield Message(role="user", content=_read_text(others))


def _read_answer(items: list[Any]) -> Message:
    texts = []
    thoughts = []
    calls = []
    for block in (block for item in items for block in _open_message(item)):
        match block:
            case {"text": str(text)} | {"refusal": str(text)}:
                texts.append(text)
            case {"thinking": thought} | {"type": "reasoning", "summary": thought}:
                thoughts.append(_read_text(thought))
            case (
                {"id": key, "function": {"name": name, "arguments": arguments}}
                | {"call_id": key, "name": name, "arguments": arguments}
                | {"call_id": key, "name": name, "input": arguments}
                | {"type": "tool_use", "id": key, "name": name, "input": arguments}
            ):
                calls.append(ToolCall(id=key, name=name, arguments=read_arguments(arguments)))
    return Message(role="assistant", content="".join(texts), calls=tuple(calls), reasoning="\n".join(thoughts))


def _open_message(item: Mapping[str, Any]) -> list[Any]:
    if "role" not in item:
        return [item]
    return [*_list_blocks(item.get("content") or item.get("refusal")), *(item.get("tool_calls") or ())]


def _read_text(content: object) -> str:
    return "\n".join(block.get("text", f"[{block.get('type')}]") for block in _list_blocks(content))


def _list_blocks(content: object) -> list[Any]:
    blocks = content if isinstance(content, list | tuple) else [] if content is None else [content]
    return [block if isinstance(block, Mapping) else {"text": str(block)} for block in blocks]
