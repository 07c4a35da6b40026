"""Updates about the steps of an execution, made from their reports and results, for `client.follow`."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from loom.kernel.model import payloads as p
from loom.kernel.model.events import Event, EventKind
from loom.kernel.model.records import StepReport

_ENDS = (EventKind.STEP_COMPLETED, EventKind.STEP_FAILED)


@dataclass(frozen=True, slots=True, kw_only=True)
class StepUpdate:
    """The state of one step. `values`: everything that the current attempt has reported, in order.

    When the step's end is recorded, `ended` is true and `result` has the result. A failed step has the result None.

    `run` counts the runs from 1. The names in `step` begin anew after `continue_as_new`, so keep updates apart by `id`.
    """

    step: str
    values: tuple[Any, ...]
    ended: bool = False
    result: Any = None
    run: int = field(default=1, compare=False)

    @property
    def id(self) -> str:
        """A text that no other step has in any run of the execution."""
        return identify_step(self.run, self.step)


def identify_step(run: int, command: str) -> str:
    """Return the id of a step among those of all runs."""
    return f"{run}:{command}"


class Follower:
    """Turns the pages of one run's log into updates."""

    def __init__(self, run: int) -> None:
        self.run = run
        self._values: dict[str, list[Any]] = {}

    def read(self, events: Iterable[Event], reports: Iterable[StepReport]) -> Iterator[StepUpdate]:
        """Yield an update for each step that has changed. Results come last, because they end the reports."""
        for step in dict.fromkeys(self._add(report) for report in reports):
            yield StepUpdate(step=step, values=tuple(self._values[step]), run=self.run)
        ends: list[p.StepCompleted] = [event.payload.parse() for event in events if event.kind in _ENDS]
        for payload in ends:
            if payload["type"] == "step":
                step, values = payload["command"], tuple(self._values.pop(payload["command"], ()))
                yield StepUpdate(step=step, values=values, ended=True, result=payload.get("result"), run=self.run)

    def _add(self, report: StepReport) -> str:
        known = self._values.setdefault(report.step, [])
        known[report.start :] = _parse(report.values)
        return report.step


def _parse(values: str) -> Iterable[Any]:
    parsed: list[Any] = json.loads(values)
    return parsed
