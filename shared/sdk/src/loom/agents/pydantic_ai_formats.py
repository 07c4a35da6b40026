"""Reads the requests and responses of PydanticAI."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from pydantic_ai import messages as m
from pydantic_ai.models import Model, ModelRequestContext, ModelRequestParameters
from pydantic_ai.models.fallback import FallbackModel
from pydantic_ai.models.wrapper import WrapperModel
from pydantic_ai.usage import RequestUsage
from pydantic_core import to_jsonable_python

from loom.agents import formats
from loom.agents.provider_errors import is_free_status
from loom.agents.providers import Provider, read_url
from loom.agents.requests import Reply, Request, Tokens
from loom.agents.usage import read_variant
from loom.kernel.model.conversations import Message, ToolCall

_STORED_INPUT = (
    "previous_response_id",
    "previous_interaction_id",
    "conversation_id",
    "cached_content",
    "context_management",
)


def list_models(model: Model) -> list[Model]:
    """Return the models that may get a request to this one, in their order."""
    if isinstance(model, FallbackModel):
        return [inner for each in model.models for inner in list_models(each)]
    return list_models(model.wrapped) if isinstance(model, WrapperModel) else [model]


def read_provider(model: Model) -> Provider:
    """Return the provider of one of these models."""
    return Provider(model.system, read_url(model))


def read_request(context: ModelRequestContext) -> Request:
    """Return the request, with one for each further model of a FallbackModel."""
    first, *others = (_read_request_to(model, context) for model in list_models(context.model))
    return replace(first, fallbacks=others)


def read_reply(response: m.ModelResponse, models: Sequence[Model]) -> Reply:
    """Return the reply of one of these models, with what those before it may bill."""
    failures = response.failed_attempts or ()
    asked = find_author(response, models)
    return Reply(
        message=_read_answer(response),
        tokens=_read_tokens(response.usage),
        model=response.model_name,
        asked_model=asked.model_name,
        provider=read_provider(asked),
        id=response.provider_response_id,
        finish_reason=response.finish_reason,
        variant=read_variant(response.provider_details or {}),
        uncounted=("advisor_message",),
        discarded=[_read_failure(each) for each in failures if each.usage or not _is_free(each.error)],
    )


def find_author(response: m.ModelResponse, models: Sequence[Model]) -> Model:
    """Return the one of these models that has answered."""
    return models[min(len(response.failed_attempts or ()), len(models) - 1)]


def show_content(content: Any) -> Any:
    """Return a prompt or a tool's result for people, with the kinds of its files in place of them."""
    if isinstance(content, list | tuple):
        return [show_content(each) for each in content if not isinstance(each, m.CachePoint)]
    if m.is_multi_modal_content(content):
        return f"[{content.media_type if isinstance(content, m.BinaryContent) else content.kind}]"
    return content.content if isinstance(content, m.TextContent) else content


def _read_request_to(model: Model, context: ModelRequestContext) -> Request:
    parameters = context.model_request_parameters
    settings: dict[str, Any] = {**(model.settings or {}), **(context.model_settings or {})}
    extra = formats.read_request(settings.get("extra_body") or {})
    instructions = "\n\n".join(part.content for part in parameters.instruction_parts or ())
    limit = None if "max_tokens" in model.unsupported_settings else settings.get("max_tokens")

    def find(*endings: str) -> list[str]:
        return [name for name, value in settings.items() if value and name.endswith(endings)]

    return Request(
        model=model.model_name,
        provider=read_provider(model),
        messages=list(_read_conversation(instructions, context.messages)),
        content=_as_json([instructions, _list_schemas(parameters), extra.content, *map(_list_sent, context.messages)]),
        max_tokens=max(filter(None, (limit, extra.max_tokens)), default=None),
        choices=extra.choices,
        unseen=next(iter(find(*_STORED_INPUT)), extra.unseen),
        hosted_tools=[*(tool.kind for tool in parameters.native_tools), *find("native_tools"), *extra.hosted_tools],
        variant={**read_variant(settings), **extra.variant},
    )


def _list_schemas(parameters: ModelRequestParameters) -> dict[str, Any]:
    tools = [
        {"name": tool.name, "description": tool.description, "parameters": tool.parameters_json_schema}
        | ({"returns": tool.return_schema} if tool.include_return_schema else {})
        for tool in (*parameters.function_tools, *parameters.output_tools)
    ]
    others = (parameters.output_object, parameters.prompted_output_template, parameters.deferred_capabilities)
    return {"schema": [*tools, *filter(None, others)]}


def _list_sent(message: m.ModelMessage) -> list[Any]:
    """Return what the model reads of a message, without the remarks that PydanticAI keeps in it."""
    sent: list[Any] = [{"part_kind": part.part_kind, "content": _read_sent(part)} for part in message.parts]
    thoughts = [part for part in message.parts if isinstance(part, m.ThinkingPart)]
    if any(each.id for each in thoughts) and not any(each.signature for each in thoughts):
        sent.append({"type": "reasoning"})
    return sent


def _read_sent(part: object) -> Any:
    match part:
        case m.BaseToolReturnPart():
            return [part.tool_name, part.tool_call_id, part.model_response_str(), *map(_read_sent, part.files)]
        case m.BaseToolCallPart():
            return [part.tool_name, part.tool_call_id, part.args_as_json_str()]
        case m.UserPromptPart() | m.SystemPromptPart() | m.TextPart() | m.FilePart():
            return _read_sent(part.content)
        case list() | tuple():
            return [_read_sent(each) for each in part]
    return {"type": "file"} if m.is_multi_modal_content(part) else part


def _read_conversation(instructions: str, messages: Sequence[m.ModelMessage]) -> Iterator[Message]:
    if instructions:
        yield Message(role="system", content=instructions)
    for message in messages:
        if isinstance(message, m.ModelResponse):
            yield _read_answer(message)
        else:
            yield from filter(None, map(_read_prompt, message.parts))


def _read_prompt(part: m.ModelRequestPart) -> Message | None:
    match part:
        case m.SystemPromptPart():
            return Message(role="system", content=part.content)
        case m.UserPromptPart():
            pieces = show_content([part.content] if isinstance(part.content, str) else part.content)
            return Message(role="user", content="\n".join(map(str, pieces)))
        case m.ToolReturnPart():
            content = _as_json(show_content(part.content))
            return Message(role="tool", content=content, call_id=part.tool_call_id, is_error=part.outcome != "success")
        case m.RetryFeedbackPart():
            return Message(role="user", content=part.model_response(), is_error=True)
    return None


def _read_answer(response: m.ModelResponse) -> Message:
    calls = tuple(
        ToolCall(id=call.tool_call_id, name=call.tool_name, arguments=formats.read_arguments(call.args))
        for call in response.tool_calls
    )
    return Message(role="assistant", content=response.text or "", calls=calls, reasoning=response.thinking or "")


def _read_failure(failure: m.ModelRequestAttempt) -> Reply:
    blank, tokens, name = Message(role="assistant"), _read_tokens(failure.usage), failure.model_name
    return Reply(message=blank, tokens=tokens, model=name, asked_model=name, provider=Provider(failure.provider_name))


def _read_tokens(usage: RequestUsage | None) -> Tokens:
    """PydanticAI has used the extractors of genai-prices, and keeps each kind as an attribute."""
    return Tokens({kind: it for kind, it in vars(usage or RequestUsage()).items() if isinstance(it, int | float)})


def _is_free(error: str | None) -> bool:
    """PydanticAI keeps only the text of an error from which it has fallen back."""
    found = re.match(r"\w+: status_code: (\d+)", error or "")
    return found is not None and is_free_status(int(found[1]))


def _as_json(value: object) -> Any:
    return to_jsonable_python(value, bytes_mode="base64", fallback=str)
