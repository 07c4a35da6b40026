"""Runs the operations of a PydanticAI agent as steps, so that a run is the same with and without a replay."""

from __future__ import annotations

import copy
import json
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from pydantic_ai._enqueue import _UNIT_BODIES_RUN_HERE  # has no public form
from pydantic_ai.durable_exec import (
    JSON_CODEC,
    NON_RETRYABLE_ERRORS,
    BoundDurableOperation,
    DurableOperation,
    DurableOperationId,
    JournalCallableOperationBackend,
    ResultCodec,
)
from pydantic_ai.messages import ToolReturn, is_multi_modal_content, tool_return_ta
from pydantic_ai.tools import RunContext
from pydantic_ai.usage import RunUsage

from loom.agents.loans import Loan
from loom.errors import NotReplaySafe
from loom.worker.context import current_context
from loom.worker.steps import Step


class Steps(JournalCallableOperationBackend[None]):
    """The backend of `LoomDurability`."""

    def bind(self, operation: DurableOperation[Any, Any, Any]) -> BoundDurableOperation[Any, Any, Any]:
        """Return the caller of an operation. All but those of the model run users' code with the run's context."""
        direct = super().bind(operation)
        if operation.config_role == "model":
            return direct
        handler, codec = partial(_run_isolated, operation), _OutcomeCodec(operation.result_codec)
        return _IsolatedOperation(direct, super().bind(replace(operation, handler=handler, result_codec=codec)))

    async def execute(
        self,
        *,
        operation_id: DurableOperationId,
        name: str,
        body: Callable[[], Awaitable[object]],
        cache_key: tuple[object, ...],
        config: None,
    ) -> object:
        """Return the recorded result of `body`. Raises StepFailed if its last attempt has failed."""

        async def run() -> object:
            # Events of `ctx.emit` then reach the run with the recorded result, as in a replay, and not before it.
            _UNIT_BODIES_RUN_HERE.set(None)
            return await body()

        return await Step(run, name, non_retryable=(*NON_RETRYABLE_ERRORS, NotReplaySafe))()


@dataclass(frozen=True, slots=True)
class _Outcome:
    """The result of an operation, and what it has added to the run's usage."""

    result: Any
    usage: RunUsage


@dataclass(frozen=True, slots=True)
class _IsolatedOperation(BoundDurableOperation[Any, Any, Any]):
    """An operation that changes the run only through its recorded outcome (replay rules 4)."""

    direct: BoundDurableOperation[Any, Any, Any]
    isolated: BoundDurableOperation[Any, Any, _Outcome]

    @property
    def operation(self) -> DurableOperation[Any, Any, Any]:
        return self.direct.operation

    async def __call__(self, params: Any, *, config: object | None = None) -> Any:
        workflow = current_context()
        if workflow is None or workflow.replay < 4:
            return await self.direct(params, config=config)
        outcome = await self.isolated(params, config=config)
        getattr(params, _name_context(params)).usage.incr(outcome.usage)
        return outcome.result


async def _run_isolated(operation: DurableOperation[Any, Any, Any], params: Any) -> _Outcome:
    """Run the operation with a usage of its own. Raises NotReplaySafe if it has changed `deps` or `metadata`."""
    field = _name_context(params)
    run: RunContext[Any] = getattr(params, field)
    loan, before = Loan({"deps": run.deps, "metadata": run.metadata}), copy.copy(run.usage)
    own = replace(run, usage=copy.copy(before), **loan.values)
    try:
        result = await operation.handler(replace(params, **{field: own}))
    except Exception:
        _refuse_change(loan, params)
        raise
    _refuse_change(loan, params)
    return _Outcome(result, own.usage - before)


def _name_context(params: object) -> str:
    """Return the name of the field that has the run's context."""
    return "ctx" if hasattr(params, "ctx") else "run_context"


def _refuse_change(loan: Loan, params: object) -> None:
    if (path := loan.locate_change()) is None:
        return
    if tool := getattr(params, "name", None):
        instead = "`async def` and `durable=False` for this tool in new executions, or keep this data in a database"
        raise NotReplaySafe(f"the change of {path} by the tool {tool}, which a replay would lose,", instead)
    raise NotReplaySafe(f"the change of {path} in a step, which a replay would lose,", "a hook for this change")


@dataclass(frozen=True, slots=True)
class _OutcomeCodec(ResultCodec[_Outcome]):
    """Records a result in PydanticAI's own form. Only if there is more to record, it becomes the member `loom`."""

    inner: ResultCodec[Any]

    def dump(self, value: _Outcome) -> object:
        result = _convert_return_value(value.result, _as_model_sees)
        notes: dict[str, object] = {}
        if value.usage.has_values() or value.usage.unmeasured_requests:
            notes["usage"] = JSON_CODEC.dump(RunUsage, value.usage)
        if isinstance(_read_return_value(result), tuple):
            notes["is_tuple"] = True
        payload = self.inner.dump(result)
        return {"loom": payload, **notes} if notes else payload

    def load(self, payload: object) -> _Outcome:
        match payload:
            case {"loom": recorded, **notes}:
                result = self.inner.load(recorded)
                usage = JSON_CODEC.load(RunUsage, notes.get("usage", {}))
                return _Outcome(_convert_return_value(result, tuple) if "is_tuple" in notes else result, usage)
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
