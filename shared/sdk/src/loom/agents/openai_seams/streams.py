"""Turns a model's stream into a response, inside the step, and that response into a stream for the workflow."""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterator
from contextlib import aclosing
from typing import Any, cast

from agents import Model, ModelBehaviorError, ModelResponse, ModelSettings, Usage
from agents.models._response_terminal import response_error_event_failure_error, response_terminal_failure_error
from agents.models.chatcmpl_stream_handler import ChatCmplStreamHandler
from agents.models.fake_id import normalize_response_id
from agents.usage import _attach_raw_usage_snapshot, _extract_raw_usage_snapshot, _response_usage_to_usage
from openai.types import responses

from loom.agents.model_calls import Attempt
from loom.agents.openai_seams.runs import is_in_run
from loom.agents.provider_errors import describe_break
from loom.agents.seams import around
from loom.worker.this_step import locate_step


async def collect_response(events: Any, attempt: Attempt, settings: ModelSettings) -> ModelResponse:
    """Report the text of a stream, and return its response. Raises ConnectionError if the stream ends without one."""
    items, whole, turn = [], None, {}
    async with aclosing(events):
        async for event in events:
            match "response.completed" if (decided := _read_turn(event)) else event.type:
                case "response.output_text.delta":
                    attempt.write(event.delta)
                case "response.output_item.done":
                    items.append(event.item)
                case "response.completed":
                    whole, turn = event.response, decided
                case "response.incomplete" | "response.failed":
                    raise response_terminal_failure_error(event.type, event.response)
                case "error" | "response.error":
                    raise response_error_event_failure_error(event.type, event)
    if whole is None:
        raise describe_break()
    return ModelResponse(
        output=whole.output or items,
        usage=_response_usage_to_usage(whole.usage) if whole.usage else Usage(requests=1),
        response_id=normalize_response_id(whole.id),
        request_id=getattr(whole, "_request_id", None),
        raw_usage=_extract_raw_usage_snapshot(whole) if settings.preserve_raw_usage else None,
        **turn,
    )


def _read_turn(event: Any) -> dict[str, Any]:
    """Return what the last event says about the model's turn. Since 0.30, a model may go on or pause."""
    control = getattr(event, "_agents_control", None)
    if getattr(control, "rejected", False):
        raise response_terminal_failure_error(event.type, event.response)
    return _pick_turn(control)


def _pick_turn(source: object) -> dict[str, Any]:
    return {name: it for name in ("end_turn", "checkpoint_reason") if (it := getattr(source, name, None)) is not None}


@around(ChatCmplStreamHandler, "handle_stream", when=lambda: is_in_run() and locate_step())
async def _require_end(original: Any, *args: Any, **options: Any) -> AsyncIterator[Any]:
    """With other providers than OpenAI, the SDK would take half a chat completion for the whole."""
    try:
        async with aclosing(original(*args, **options | {"require_finish_reason": True})) as events:
            async for event in events:
                yield event
    except ModelBehaviorError as error:
        if "before receiving a finish_reason" in str(error):
            raise describe_break() from error
        raise


def list_events(response: ModelResponse, model: str) -> Iterator[Any]:
    """Yield the events of a stream that has each text in one piece."""
    for number, (cls, kind, members) in enumerate(_outline_events(_as_whole(response, model))):
        event = cls.model_construct(type=f"response.{kind}", sequence_number=number, **members)
        turn = _pick_turn(response) if kind == "completed" else None
        yield cast("Any", Model).with_turn_decision(event, **turn) if turn else event


def _outline_events(whole: Any) -> Iterator[tuple[Any, str, dict[str, Any]]]:
    begun = whole.model_copy(update={"output": [], "status": "in_progress", "usage": None})
    yield responses.ResponseCreatedEvent, "created", {"response": begun}
    for index, item in enumerate(whole.output):
        yield responses.ResponseOutputItemAddedEvent, "output_item.added", {"output_index": index, "item": item}
        for nth, part in enumerate(item.content if item.type == "message" else ()):
            if part.type == "output_text":
                address = {"output_index": index, "item_id": item.id, "content_index": nth, "logprobs": []}
                yield responses.ResponseTextDeltaEvent, "output_text.delta", {**address, "delta": part.text}
                yield responses.ResponseTextDoneEvent, "output_text.done", {**address, "text": part.text}
        yield responses.ResponseOutputItemDoneEvent, "output_item.done", {"output_index": index, "item": item}
    yield responses.ResponseCompletedEvent, "completed", {"response": whole}


def _as_whole(response: ModelResponse, model: str) -> Any:
    usage = {name: getattr(response.usage, name) for name in responses.ResponseUsage.model_fields}
    whole = responses.Response.model_construct(id=response.response_id, model=model, status="completed", usage=usage)
    whole.output, whole._request_id = response.output, response.request_id
    _attach_raw_usage_snapshot(whole, response.raw_usage)
    return whole
