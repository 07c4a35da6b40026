"""The context variables of a step: those of its workflow function at the call, except for `workflow_only`."""

from __future__ import annotations

import decimal
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager, ExitStack, contextmanager
from contextvars import Context, ContextVar, copy_context
from typing import Any

from loom import tracing

_UNSET = object()

_for_steps: ContextVar[Mapping[ContextVar[Any], Any]] = ContextVar("loom_for_steps")
"""The variables that `workflow_only` hides from steps, with the values that steps get instead."""


@contextmanager
def workflow_only(*managers: AbstractContextManager[Any]) -> Iterator[None]:
    """Enter context managers for the workflow function alone: `with workflow_only(disable_threads()):`.

    Steps that are called in the block see the variables that these managers set as they were before the block.
    """
    before = copy_context()
    with ExitStack() as stack:
        for manager in managers:
            stack.enter_context(manager)
        earlier = ((variable, before.get(variable, _UNSET), value) for variable, value in copy_context().items())
        changed = {variable: was for variable, was, value in earlier if was is not value}
        stack.callback(_for_steps.reset, _for_steps.set({**changed, **_for_steps.get({})}))
        yield


def make_step_variables(at_call: Context) -> Context:
    """Return the variables for one attempt. They are a copy, so no later attempt sees what this one sets.

    The current span stays the caller's, because the workflow function may have called the step in an earlier trace.
    """
    variables, hidden = Context(), at_call.get(_for_steps) or {}
    variables.run(_set_all, {**at_call, **hidden, _for_steps: _UNSET})
    variables.run(isolate_decimals)
    tracing.carry_span(variables)
    return variables


def isolate_decimals() -> None:
    """Switch to a copy of the decimal context. Copies of context variables share it, and users change it in place."""
    decimal.setcontext(decimal.getcontext().copy())


def _set_all(values: Mapping[ContextVar[Any], Any]) -> None:
    for variable, value in values.items():
        if value is not _UNSET:
            variable.set(value)
