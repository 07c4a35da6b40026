"""Makes a loop of your own durable, over the client of OpenAI or Anthropic."""

from __future__ import annotations

import copy
import inspect
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, Unpack

from pydantic import BaseModel
from pydantic_core import to_jsonable_python

from loom.agents.formats import read_reply, read_request
from loom.agents.model_calls import Attempt, call_model
from loom.agents.options import AgentOptions, Options
from loom.agents.plain_apis import check_response, choose_api, dump, name_provider
from loom.agents.providers import Provider, read_url
from loom.agents.tool_calls import Denial, as_tool, ask_approval
from loom.client.values.plain import encode_plain
from loom.kernel.model.conversations import ToolCall
from loom.misuse import misuse
from loom.worker.steps import Step, step


class PlainAgent:
    """The two calls of an agent's loop, as steps. `client` is an `AsyncOpenAI` or an `AsyncAnthropic`.

        agent = PlainAgent(AsyncAnthropic(), name="travel", tools=[check_weather], needs_approval=[book_train])

    - `name`: the agent's name, the prefix for the step names of model requests
    - `tools`: functions or steps that the model may call by their names. A step keeps its options
    - `needs_approval`: further tools, which first wait for a person's decision

    The other options are those of `AgentOptions`. Raises TypeError for any other client.
    """

    def __init__(
        self,
        client: Any,
        *,
        name: str,
        tools: Sequence[Callable[..., Any]] = (),
        needs_approval: Sequence[Callable[..., Any]] = (),
        **options: Unpack[AgentOptions],
    ) -> None:
        self._client = client
        self._provider = Provider(name_provider(client), read_url(client))
        self._name = name
        self._tools = {
            each.__name__: each if isinstance(each, Step) else step(each) for each in (*tools, *needs_approval)
        }
        self._needs_approval = {each.__name__ for each in needs_approval}
        self._options = Options(**options)
        if unknown := sorted((self._options.tool_options or {}).keys() - self._tools.keys()):
            raise misuse(f"`tool_options` has {unknown[0]}, which is no tool of {name}: use one of {[*self._tools]}")

    async def ask(self, *, model: str, **request: Any) -> Any:
        """Return the model's response: `response = await agent.ask(model="gpt-5.5", input=items, tools=schemas)`.

        The arguments and the result are the same as for the client's `create`. With OpenAI, pass `messages` for the
        Chat Completions API, or `input` for the Responses API. Raises StepFailed if the last attempt has failed.
        """
        if request.pop("stream", False):
            raise TypeError("ask returns the whole response: pass stream=True to PlainAgent to report its pieces")
        request = {"model": model} | _copy(request)
        api = choose_api(self._provider.name, request)

        async def send(attempt: Attempt) -> Any:
            resource = api.find(attempt.prepare(self._client))
            if attempt.streams:
                return await api.stream(resource, request, attempt.write)
            return dump(check_response(await resource.create(**request)))

        response = await call_model(
            f"{self._name}__model",
            self._options,
            agent=self._name,
            model=model,
            provider=self._provider,
            describe=lambda: read_request(_as_json(request), self._provider),
            send=send,
            read=read_reply,
        )
        return api.load(response)

    async def call(self, tool_call: Any) -> str:
        """Run a tool call of a response, and return a text for the model: `output = await agent.call(item)`.

        The text is the tool's result, a denial, or what is wrong with the call. Raises StepFailed if the tool fails.
        """
        call = _read_call(tool_call)
        if problem := self._why_invalid(call):
            return problem
        if call.name in self._needs_approval and (decision := await ask_approval(self._options, call)) is not True:
            return decision.deny if isinstance(decision, Denial) else "The tool call was denied."
        tool = as_tool(self._tools[call.name], self._options, agent=self._name, call=call)
        result = await tool(**call.arguments)
        return result if isinstance(result, str) else str(encode_plain(result))

    def _why_invalid(self, call: ToolCall) -> str | None:
        if call.name not in self._tools:
            return f"There is no tool {call.name}."
        if not isinstance(call.arguments, Mapping):
            return "The arguments must be a JSON object."
        try:
            inspect.signature(self._tools[call.name].plain).bind(**call.arguments)
        except TypeError as error:
            return f"The arguments don't fit the tool: {error}."
        return None


def _copy(value: Any) -> Any:
    """The loop appends to its lists, and an iterator can only be read once."""
    if isinstance(value, dict):
        return {name: _copy(each) for name, each in value.items()}
    return list(map(_copy, value)) if isinstance(value, list | Iterator) else copy.copy(value)


def _read_call(tool_call: Any) -> ToolCall:
    item = _as_json(tool_call)
    match read_reply({"content": [item]}).message.calls:
        case [call]:
            return call
    raise TypeError(f"call needs one tool call of a response, not a {type(tool_call).__name__}")


def _as_json(value: Any) -> Any:
    """The clients' marks for omitted arguments become null. Pydantic 2.12 can only dump their models by a method."""
    match value:
        case BaseModel():
            return value.model_dump(mode="json", by_alias=True, exclude_none=True, warnings=False)
        case dict():
            return {name: _as_json(each) for name, each in value.items()}
        case list() | tuple():
            return list(map(_as_json, value))
    return to_jsonable_python(value, exclude_none=True, fallback=lambda _: None)
