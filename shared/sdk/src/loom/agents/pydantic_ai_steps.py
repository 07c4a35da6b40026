"""Runs the operations of a PydanticAI agent as steps, so that a run is the same with and without a replay."""

from __future__ import annotations

import copy
import json
from collections.abc import Awaitable, Callable
from contextvars import ContextVar
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, cast

from pydantic_ai._agent_graph import _messages_ctx_var  # has no public form
from pydantic_ai._enqueue import _UNIT_BODIES_RUN_HERE  # has no public form
from pydantic_ai.durable_exec import (
    JSON_CODEC,
    NON_RETRYABLE_ERRORS,
    BoundDurableOperation,
    DurableOperation,
    DurableOperationId,
    JournalCallableOperationBackend,
    ModelCompactMessagesId,
    ModelRequestId,
    ResultCodec,
    RoleBasedOperationConfig,
    ToolsetCallToolId,
)
from pydantic_ai.messages import ToolReturn, is_multi_modal_content, tool_return_ta
from pydantic_ai.models import Model, ModelRequestContext
from pydantic_ai.tools import RunContext
from pydantic_ai.usage import RunUsage

from loom.agents.budgets import check_reserved, list_units
from loom.agents.options import Options
from loom.agents.pydantic_ai_formats import show_content
from loom.agents.pydantic_ai_models import ask_model, limit_retries
from loom.agents.tool_calls import call_tool, lend
from loom.errors import NotReplaySafe
from loom.kernel.model.conversations import Message, ToolCall
from loom.worker.commands.conversations import as_chore, track_answer
from loom.worker.context import current_context
from loom.worker.steps import Step
from loom.worker.this_step import locate_step

Body = Callable[[], Awaitable[object]]

CHOSEN_MODELS: ContextVar[list[Model]] = ContextVar("loom_chosen_models")
"""The models that hooks have chosen for the request under way. The last one gets it. An operation has only its id."""

ARGUMENTS: ContextVar[object] = ContextVar("loom_tool_arguments")
"""The JSON arguments of the tool call under way. Validated ones may have fresh defaults, secrets or iterators."""


class Steps(JournalCallableOperationBackend[Any]):
    """The backend of `LoomDurability`. The `config` of a call is the function that makes it a step."""

    def __init__(self, agent: str, default_model_id: str | None, options: Options) -> None:
        config = RoleBasedOperationConfig(model=None, event=None, capability=None, tool=None)
        super().__init__(agent_name=agent, default_model_id=default_model_id, config=config)
        self._agent = agent
        self._options = options

    def bind(self, operation: DurableOperation[Any, Any, Any]) -> BoundDurableOperation[Any, Any, Any]:
        """Return the caller of an operation. All but those of the model run users' code with the run's context."""
        if isinstance(operation.operation_id, ModelRequestId | ModelCompactMessagesId):
            limited = replace(operation, handler=partial(self._send, operation))
            return _Operation(super().bind(limited), partial(self._ask_model, operation))
        if operation.config_role == "model":
            return _Operation(super().bind(operation), self._do_chore)
        as_step: Callable[[Any, str, Body], Awaitable[object]] = self._do_chore
        if isinstance(operation.operation_id, ToolsetCallToolId):
            as_step = partial(self._call_tool, is_mcp=operation.operation_id.toolset_kind == "mcp")
        guarded = replace(operation, handler=partial(_run_guarded, operation, self._options))
        handler, codec = partial(_run_isolated, guarded), _OutcomeCodec(operation.result_codec)
        isolated = super().bind(replace(operation, handler=handler, result_codec=codec))
        return _Operation(super().bind(guarded), as_step, isolated)

    async def execute(
        self, *, operation_id: DurableOperationId, name: str, body: Body, cache_key: tuple[object, ...], config: Any
    ) -> object:
        """Return the recorded result of `body`. Raises StepFailed if its last attempt has failed."""

        async def run() -> object:
            # Events of `ctx.emit` then reach the run with the recorded result, as in a replay, and not before it.
            _UNIT_BODIES_RUN_HERE.set(None)
            return await body()

        return await config(name, run)

    async def _send(self, operation: DurableOperation[Any, Any, Any], params: Any) -> Any:
        return await operation.handler(limit_retries(params, _find_model(params), self._options))

    async def _ask_model(
        self, operation: DurableOperation[Any, Any, Any], params: Any, name: str, send: Body
    ) -> object:
        request = getattr(params, "request_context", None) or ModelRequestContext(
            model=_find_model(params),
            messages=params.messages,
            model_settings=params.model_settings,
            model_request_parameters=params.model_request_parameters,
        )
        run, options = params.run_context.run_id, self._options
        streams = isinstance(id := operation.operation_id, ModelRequestId) and (id.streaming or options.stream)
        return await ask_model(
            name,
            send,
            options=options,
            agent=self._agent,
            run=run,
            request=request,
            streams=streams,
            load=operation.result_codec.load,
        )

    async def _call_tool(self, params: Any, name: str, run: Body, *, is_mcp: bool) -> object:
        call = ToolCall(id=params.ctx.tool_call_id or "", name=params.name, arguments=ARGUMENTS.get(params.tool_args))
        record = await call_tool(
            name,
            self._options,
            agent=self._agent,
            call=call,
            run=run,
            decisions=params.ctx.tool_call_approved,
            non_retryable=NON_RETRYABLE_ERRORS,
            is_mcp=is_mcp,
        )
        return record if _is_own(record) else {"kind": "tool_return", "result": record}

    async def _do_chore(self, params: Any, name: str, run: Body) -> object:
        step: Step[[], object, Any] = Step(run, name, non_retryable=(*NON_RETRYABLE_ERRORS, NotReplaySafe))
        words = name.removeprefix(f"{self._agent}__").removeprefix("model.").rpartition(".")[2].replace("_", " ")
        return await as_chore(step, agent=self._agent, name=words)()


@dataclass(frozen=True, slots=True)
class _Outcome:
    """The result of an operation, and what it has added to the run's usage."""

    result: Any
    usage: RunUsage


@dataclass(frozen=True, slots=True)
class _Operation(BoundDurableOperation[Any, Any, Any]):
    """An operation whose calls are steps. `isolated` changes the run only through its outcome."""

    direct: BoundDurableOperation[Any, Any, Any]
    as_step: Callable[[Any, str, Body], Awaitable[object]]
    isolated: BoundDurableOperation[Any, Any, _Outcome] | None = None

    @property
    def operation(self) -> DurableOperation[Any, Any, Any]:
        return self.direct.operation

    async def __call__(self, params: Any, *, config: object | None = None) -> Any:
        workflow, config = current_context(), partial(self.as_step, params)
        if self.isolated is None or workflow is None or not workflow._commands.converter.has_notes:
            return await self.direct(params, config=config)
        outcome = await self.isolated(params, config=config)
        getattr(params, _name_context(params)).usage.incr(outcome.usage)
        return outcome.result


async def _run_guarded(operation: DurableOperation[Any, Any, Any], options: Options, params: Any) -> Any:
    """Run users' code. Under a budget, refuse the agents that it runs, also those without `LoomDurability`."""
    if locate_step() is not None and list_units(options):
        _messages_ctx_var.set(cast(Any, _RunGuard(options)))
    return await operation.handler(params)


@dataclass(frozen=True, slots=True)
class _RunGuard:
    """Takes the place of `capture_run_messages`, the only state that every run reads before its first request."""

    options: Options

    @property
    def used(self) -> bool:
        check_reserved(self.options)
        return True


async def _run_isolated(operation: DurableOperation[Any, Any, Any], params: Any) -> _Outcome:
    """Run the operation with a usage of its own. Raises NotReplaySafe if it has changed `deps` or `metadata`."""
    field = _name_context(params)
    run: RunContext[Any] = getattr(params, field)
    before, tool = copy.copy(run.usage), getattr(params, "name", None)
    instead = "`async def` and `durable=False` for this tool in new executions, or keep this data in a database"
    originals = {"deps": run.deps, "metadata": run.metadata}
    with lend(originals, tool=tool, instead=instead if tool else "a hook for this change") as lent:
        own = replace(run, usage=copy.copy(before), **lent)
        result = await operation.handler(replace(params, **{field: own}))
    return _Outcome(result, own.usage - before)


def _find_model(params: Any) -> Model:
    models: list[Model] = CHOSEN_MODELS.get([params.run_context.model])
    return models[-1]


def _is_own(record: object) -> bool:
    """Return whether a tool's step has made the record. Otherwise an operator has given the tool's result."""
    return isinstance(record, dict) and ("kind" in record or "loom" in record)


def _name_context(params: object) -> str:
    """Return the name of the field that has the run's context."""
    return "ctx" if hasattr(params, "ctx") else "run_context"


def _track_result(result: Any) -> None:
    """Show people what the model gets from a tool. Other operations have other results."""
    match getattr(result, "kind", None):
        case "tool_return" | "tool_content_result":
            track_answer(Message(role="tool", content=show_content(_read_return_value(result))))
        case "model_retry" | "tool_failed":
            track_answer(Message(role="tool", content=result.message, is_error=True))


@dataclass(frozen=True, slots=True)
class _OutcomeCodec(ResultCodec[_Outcome]):
    """Records a result in PydanticAI's own form. Only if there is more to record, it becomes the member `loom`."""

    inner: ResultCodec[Any]

    def dump(self, value: _Outcome) -> object:
        result = _convert_return_value(value.result, _as_model_sees)
        _track_result(result)
        extras: dict[str, object] = {}
        if value.usage.has_values() or value.usage.unmeasured_requests:
            extras["usage"] = JSON_CODEC.dump(RunUsage, value.usage)
        if isinstance(_read_return_value(result), tuple):
            extras["is_tuple"] = True
        payload = self.inner.dump(result)
        return {"loom": payload, **extras} if extras else payload

    def load(self, payload: object) -> _Outcome:
        match payload:
            case {"loom": recorded, **extras}:
                result = self.inner.load(recorded)
                usage = JSON_CODEC.load(RunUsage, extras.get("usage", {}))
                return _Outcome(_convert_return_value(result, tuple) if "is_tuple" in extras else result, usage)
        return _Outcome(self.inner.load(payload), RunUsage())


def _read_return_value(result: Any) -> Any:
    """Return what a tool has returned for the model, or None if this is another result, such as a ModelRetry."""
    value = getattr(result, "result", None)
    return value.return_value if isinstance(value, ToolReturn) else value


def _convert_return_value(result: Any, convert: Callable[[Any], Any]) -> Any:
    if getattr(result, "kind", None) not in ("tool_return", "tool_content_result"):
        return result
    value = convert(_read_return_value(result))
    if isinstance(result.result, ToolReturn):
        value = replace(result.result, return_value=value)
    return replace(result, result=value)


def _as_model_sees(value: Any) -> Any:
    """Return the JSON that PydanticAI sends for a tool's result, with aliases and with bytes in base64. Files stay.

    Providers send the items of a list one by one, so other arrays become tuples.
    """
    if isinstance(value, list) or (isinstance(value, tuple) and any(map(is_multi_modal_content, value))):
        return [_as_json(item) for item in value]
    plain = _as_json(value)
    if plain is None and value is not None:  # NaN, whose text isn't empty like that of None
        return "null"
    return tuple(plain) if isinstance(plain, list) else plain


def _as_json(value: Any) -> Any:
    return value if is_multi_modal_content(value) else json.loads(tool_return_ta.dump_json(value, by_alias=True))
