"""The members that a worker adds to events for people: arguments, prompts, answers and usage.

These members must never cost a step its start or its result. So they are cut instead of stored as large values, which
would be another write that can fail, and a read in every replay.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from functools import lru_cache, partial

from loom.client.values.failures import RAISED_BY_USERS
from loom.client.values.storage import Values
from loom.kernel.model.conversations import ANSWER, INPUT, PART, USAGE, Usage
from loom.kernel.model.events import EventKind, NewEvent
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.store_limits import Limits
from loom.kernel.rules.sizes import size_of
from loom.worker.commands.commands import RunStep
from loom.worker.event_log.excerpts import make_excerpt
from loom.worker.this_step import ThisStep

EXCERPT_BYTES = 128 << 10

logger = logging.getLogger("loom.worker.run")


def describe_start(event: NewEvent, request: object, values: Values, limits: Limits) -> NewEvent:
    """Return a command's STEP_STARTED with the part that its step plays, and with its prompt or arguments."""
    if not isinstance(request, RunStep) or not (request.step._part or request.step.record_arguments):
        return event
    step, members = request.step, _Members(request.step.name, values, limits)
    if step._part:
        event = members.add(event, PART, lambda: step._part)
    if step._prompt or step.record_arguments:
        event = members.add(event, INPUT, step._prompt or partial(_name_arguments, request))
    return event


def describe_end(event: NewEvent, view: ThisStep, values: Values, limits: Limits) -> NewEvent:
    """Return the end of an attempt with the usage and the answer that it has reported."""
    if view._usages:
        event = _Members(view.name, values, limits).add(event, USAGE, partial(_sum_by_model, view._usages))
    if view._answers and event.kind == EventKind.STEP_COMPLETED:
        event = _Members(view.name, values, limits).add(event, ANSWER, lambda: view._answers[-1])
    return event


@dataclass(frozen=True, slots=True)
class _Members:
    step: str
    values: Values
    limits: Limits

    def add(self, event: NewEvent, member: str, make: Callable[[], object]) -> NewEvent:
        """Return the event with another member, or unchanged if the member can't be made or doesn't fit.

        The member gets at most half of the remaining room, because the codec may still enlarge other members.
        """
        room = (min(self.limits.event_bytes, self.limits.append_bytes) - size_of(event.payload, event.types)) // 2
        try:
            text = make_excerpt(make(), min(EXCERPT_BYTES, room // 2))
            text = self.values.code_excerpt(text) if member in (INPUT, ANSWER) else text
        except RAISED_BY_USERS as error:
            _warn_once(self.step, member, f"making it raised {type(error).__name__}")  # the message may quote data
            return event
        if len(text.encode()) > room:
            _warn_once(self.step, member, "the event has no room for it")
            return event
        return replace(event, payload=RawJson(f'{event.payload[:-1]},"{member}":{text}}}'))


def _name_arguments(request: RunStep) -> dict[str, object]:
    return {request.name_argument(key): value for key, value in request.compared.items()}


def _sum_by_model(usages: Iterable[Usage]) -> list[Usage]:
    """Add up the usages by model and currency.

    A step may make thousands of requests, and a list that is cut would give a wrong total.
    """
    sums: dict[object, Usage] = {}
    for usage in usages:
        key = usage.model, usage.currency, usage.cost is None
        before = sums.get(key) or Usage(model=usage.model, input_tokens=0, output_tokens=0)
        sums[key] = replace(
            usage,
            input_tokens=before.input_tokens + usage.input_tokens,
            output_tokens=before.output_tokens + usage.output_tokens,
            cached_tokens=before.cached_tokens + usage.cached_tokens,
            cost=None if usage.cost is None else (before.cost or 0) + float(usage.cost),
        )
    return list(sums.values())


@lru_cache(maxsize=1_000)
def _warn_once(step: str, member: str, reason: str) -> None:
    logger.warning("the %s of step %s isn't recorded, because %s; the step isn't affected", member, step, reason)
