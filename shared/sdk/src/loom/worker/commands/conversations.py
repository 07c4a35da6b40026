"""The calls with which an adapter describes an agent's steps for people. `event_log/conversations.py` records them."""

from __future__ import annotations

import copy
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from typing import Any, TypeVar

from loom.kernel.model.conversations import Message, Part, Usage
from loom.worker.steps import Step
from loom.worker.this_step import locate_step

S = TypeVar("S", bound=Step[..., Any, Any])

OPEN_CALLS: ContextVar[tuple[str, ...]] = ContextVar("loom_open_calls", default=())
"""The ids of the tool calls in which the workflow function is, from the outside in."""


def as_model_call(
    step: S, *, agent: str, model: str, run: str = "", prompt: Callable[[], Sequence[Message]] | None = None
) -> S:
    """Return the step as a request to a model. `prompt` returns its new messages, and isn't called in a replay."""
    step = _give_part(step, Part(kind="model", agent=agent, name=model, run=run))
    step._prompt = prompt
    return step


def as_tool_call(step: S, *, agent: str, tool: str, call_id: str) -> S:
    """Return the step as the call of a tool, for which a model has asked with this id."""
    return _give_part(step, Part(kind="tool", agent=agent, name=tool, call_id=call_id))


def as_chore(step: S, *, agent: str, name: str) -> S:
    """Return the step with a readable name in the timeline, such as `list tools`."""
    return _give_part(step, Part(kind="chore", agent=agent, name=name))


def with_input(step: S, read: Callable[[], object]) -> S:
    """Return the step with an input that reruns compare instead of its arguments.

    Replays don't compare this input, because hooks may vary it.
    """
    described = copy.copy(step)
    described._input = read
    return described


@contextmanager
def under_call(call_id: str) -> Iterator[None]:
    """Show the steps, approvals and children of this block inside the tool call with this id."""
    token = OPEN_CALLS.set((*OPEN_CALLS.get(), call_id))
    try:
        yield
    finally:
        with suppress(ValueError):  # the coroutine of a stopped workflow is closed in another context
            OPEN_CALLS.reset(token)


def track_usage(usage: Usage) -> None:
    """Record a request's usage with the end of the running attempt, even if that fails. Does nothing outside a step."""
    if view := locate_step():
        view._usages.append(usage)


def track_answer(answer: Message) -> None:
    """Record the running step's result in the form that people read. Does nothing outside a step."""
    if view := locate_step():
        view._answers.append(answer)


def _give_part(step: S, part: Part) -> S:
    described = copy.copy(step)
    described._defined, described._part = step.defined, part
    return described
