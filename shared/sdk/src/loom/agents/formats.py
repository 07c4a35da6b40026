"""Reads the JSON of OpenAI's responses and chat completions, and of Anthropic's messages. Their names don't clash."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any

from loom.agents.requests import Reply, Request, Tokens
from loom.kernel.model.conversations import Message, ToolCall

_LIMITS = ("max_tokens", "max_completion_tokens", "max_output_tokens")
_STORED_INPUT = ("previous_response_id", "conversation", "prompt", "context_management")
_HOSTING = ("web_search_options", "mcp_servers")
_OWN_TOOLS = (None, "function", "custom", "namespace")
_BUILT_IN_TOOLS = ("apply_patch", "bash", "computer", "local_shell", "memory", "text_editor")  # run by the caller


def read_request(body: Mapping[str, Any], provider: str | None = None) -> Request:
    """Return the request with this body."""
    kinds = [tool["type"] for tool in body.get("tools") or () if tool.get("type") not in _OWN_TOOLS]
    hosted = [kind for kind in kinds if not kind.startswith(_BUILT_IN_TOOLS)]
    unseen = [name for name in _STORED_INPUT if body.get(name)] + [f"the tool {kind}" for kind in kinds]
    return Request(
        model=body.get("model") or "",
        provider=provider,
        messages=list(_read_conversation(body)),
        content=body,
        max_tokens=max((body[name] for name in _LIMITS if body.get(name)), default=None),
        choices=body.get("n") or 1,
        unseen=next(iter(unseen), None),
        hosted_tools=hosted + [name for name in _HOSTING if body.get(name) is not None],
        service_tier=body.get("service_tier"),
    )


def read_reply(response: Mapping[str, Any]) -> Reply:
    """Return the reply with this body. Of several choices it has the first."""
    choice, usage = (response.get("choices") or [{}])[0], response.get("usage") or {}
    return Reply(
        message=_read_answer(response.get("output") or [choice.get("message") or {**response, "role": "assistant"}]),
        tokens=_read_tokens(usage),
        model=response.get("model"),
        id=response.get("id") or response.get("response_id"),
        finish_reason=choice.get("finish_reason") or response.get("stop_reason") or response.get("status"),
        service_tier=response.get("service_tier") or usage.get("service_tier"),
    )


def read_arguments(arguments: object) -> Any:
    """Return the value of a tool's arguments, or their text if the model has written invalid JSON."""
    try:
        return json.loads(arguments or "{}") if isinstance(arguments, str) else arguments
    except ValueError:
        return arguments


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
    texts, thoughts, calls = [], [], []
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


def _read_tokens(usage: Mapping[str, Any]) -> Tokens:
    """OpenAI's input includes the tokens of its cache, and Anthropic's doesn't."""
    of_input = usage.get("input_tokens_details") or usage.get("prompt_tokens_details") or {}
    read, written = usage.get("cache_read_input_tokens") or 0, usage.get("cache_creation_input_tokens") or 0
    return Tokens(
        input_tokens=(usage.get("input_tokens") or usage.get("prompt_tokens") or 0) + read + written,
        output_tokens=usage.get("output_tokens") or usage.get("completion_tokens") or 0,
        cache_read_tokens=of_input.get("cached_tokens") or read,
        cache_write_tokens=of_input.get("cache_write_tokens") or written,
        cache_write_1h_tokens=(usage.get("cache_creation") or {}).get("ephemeral_1h_input_tokens") or 0,
        input_audio_tokens=of_input.get("audio_tokens") or 0,
        output_audio_tokens=(usage.get("completion_tokens_details") or {}).get("audio_tokens") or 0,
    )
