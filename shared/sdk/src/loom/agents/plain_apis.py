"""The three APIs of a `PlainAgent`. A client's package is imported only when somebody uses that client."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from operator import attrgetter
from pkgutil import resolve_name
from typing import Any

from loom.agents.provider_errors import describe_break, is_passing

Write = Callable[[str], None]


@dataclass(frozen=True, slots=True)
class Api:
    """The path of an API in its client, the class of its responses, and a function that gathers one from a stream."""

    find: Callable[[Any], Any]
    response_class: str
    stream: Callable[[Any, Mapping[str, Any], Write], Awaitable[Any]]

    def load(self, response: Mapping[str, Any]) -> Any:
        """Return the client's object. Like the client, don't validate it: other servers leave members out."""
        return resolve_name(self.response_class).model_construct(**response)


def name_provider(client: object) -> str:
    """Return `openai` or `anthropic`. Raises TypeError unless this is an async client of theirs."""
    for cls in type(client).__mro__:
        if (package := cls.__module__.partition(".")[0]) in ("openai", "anthropic") and hasattr(cls, "__aenter__"):
            return package
    raise TypeError(f"PlainAgent can't use a {type(client).__name__}: pass an AsyncOpenAI or an AsyncAnthropic")


def choose_api(provider: str | None, request: Mapping[str, Any]) -> Api:
    """Return the API that accepts this request."""
    if provider == "anthropic":
        return Api(attrgetter("messages"), "anthropic.types:Message", _stream_message)
    if "messages" in request:
        return Api(attrgetter("chat.completions"), "openai.types.chat:ChatCompletion", _stream_completion)
    return Api(attrgetter("responses"), "openai.types.responses:Response", _stream_response)


def dump(response: Any, **options: object) -> Any:
    """Return the JSON that the provider has sent. The next request repeats it, and further members would be invalid."""
    return response.model_dump(mode="json", by_alias=True, exclude_unset=True, warnings=False, **options)


def check_response(response: Any) -> Any:
    """Return the response. Raises RuntimeError if it has failed for a cause that may pass."""
    if getattr(response, "status", None) == "failed" and is_passing(error := _describe_failure(response.error)):
        raise error
    return response


def _describe_failure(error: object) -> RuntimeError:
    return RuntimeError(f"the provider couldn't finish its response: {error}")


async def _stream_message(messages: Any, request: Mapping[str, Any], write: Write) -> Any:
    async with messages.stream(**request) as stream:
        async for text in stream.text_stream:
            write(text)
        message = await stream.get_final_message()
    if message.stop_reason is None:
        raise describe_break()
    return dump(message, exclude={"content": {"__all__": {"parsed_output"}}})


async def _stream_completion(completions: Any, request: Mapping[str, Any], write: Write) -> Any:
    state, has_ended = resolve_name("openai.lib.streaming.chat:ChatCompletionStreamState")(), False
    async with await completions.create(
        **{"stream_options": {"include_usage": True}, **request}, stream=True
    ) as stream:
        async for chunk in stream:
            state.handle_chunk(chunk)
            for first in (choice for choice in chunk.choices if choice.index == 0):
                write(first.delta.content)
                has_ended |= first.finish_reason is not None
    if not has_ended:
        raise describe_break()
    added = {"parsed": True, "tool_calls": {"__all__": {"index": True, "function": {"parsed_arguments"}}}}
    return dump(
        state.current_completion_snapshot, exclude_none=True, exclude={"choices": {"__all__": {"message": added}}}
    )


async def _stream_response(responses: Any, request: Mapping[str, Any], write: Write) -> Any:
    async with await responses.create(**request, stream=True) as stream:
        async for event in stream:
            match event.type:
                case "response.output_text.delta":
                    write(event.delta)
                case "response.completed" | "response.incomplete":
                    return dump(event.response)
                case "response.failed":
                    raise _describe_failure(event.response.error)
                case "error":
                    raise _describe_failure(event)
    raise describe_break()
