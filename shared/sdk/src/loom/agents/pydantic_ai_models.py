"""Sends the requests of a PydanticAI agent by the rules of `model_calls.py`."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import replace
from typing import Any

from pydantic_ai.durable_exec import NON_RETRYABLE_ERRORS
from pydantic_ai.messages import ModelMessage, ModelResponse, PartDeltaEvent, PartStartEvent, TextPart, TextPartDelta
from pydantic_ai.models import ModelRequestContext, ModelRequestParameters
from pydantic_ai.models.wrapper import WrapperModel
from pydantic_ai.settings import ModelSettings

from loom.agents.budgets import list_units
from loom.agents.model_calls import call_model
from loom.agents.options import Options
from loom.agents.provider_errors import describe_break
from loom.agents.pydantic_ai_formats import list_models, read_reply, read_request
from loom.agents.requests import Reply
from loom.worker.this_step import this_step


async def ask_model(
    name: str,
    send: Callable[[], Awaitable[Any]],
    *,
    options: Options,
    agent: str,
    run: str | None,
    request: ModelRequestContext,
    load: Callable[[Any], Any] = lambda response: response,
) -> Any:
    """Return the result of `send`, from which `load` makes a response, or an object that has one."""

    def read(result: Any) -> Reply:
        loaded = load(result)
        return read_reply(getattr(loaded, "response", loaded), models)

    models = list_models(request.model)
    return await call_model(
        name,
        options,
        agent=agent,
        model=models[0].model_name,
        provider=models[0].system,
        run=run or "",
        describe=lambda: read_request(request),
        send=lambda _: send(),
        read=read,
        non_retryable=NON_RETRYABLE_ERRORS,
    )


def limit_retries(request: Any, options: Options) -> Any:
    """Return a request or its parameters without the client's own retries, if the running step has a budget."""
    if not list_units(options):
        return request
    if hasattr(request, "request_context"):
        return replace(request, request_context=limit_retries(request.request_context, options))
    return replace(request, model_settings={**(request.model_settings or {}), "max_retries": 0})


class ReportingModel(WrapperModel):
    """A model whose text the running step reports."""

    async def request(
        self,
        messages: list[ModelMessage],
        model_settings: ModelSettings | None,
        model_request_parameters: ModelRequestParameters,
    ) -> ModelResponse:
        """Stream the response, and report each piece of its text."""
        async with self.wrapped.request_stream(messages, model_settings, model_request_parameters) as response:
            async for event in response:
                match event:
                    case PartStartEvent(part=TextPart(content=text)):
                        this_step().report(text)
                    case PartDeltaEvent(delta=TextPartDelta(content_delta=text)):
                        this_step().report(text)
                    case _:
                        pass
        if _is_broken_off(whole := response.get()):
            raise describe_break()
        return whole


def _is_broken_off(response: ModelResponse) -> bool:
    """These two providers always give a reason for the end, which others needn't."""
    has_reason = response.finish_reason or "finish_reason" in (response.provider_details or {})
    return response.provider_name in ("openai", "anthropic") and response.state != "suspended" and not has_reason
