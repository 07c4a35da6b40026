"""The steps that wait for their next attempt: after a failure, or for their turn at a rate."""

from __future__ import annotations

import heapq
import math
from collections.abc import Callable, Iterator

from loom.ids import Instant
from loom.worker.attempts.deadlines import Deadlines
from loom.worker.commands.commands import StepCommand


class Backoffs(Deadlines[StepCommand]):
    """Steps in the order of their next attempts. In a park, one step represents all steps that wait at its rate."""

    def __init__(self) -> None:
        super().__init__()
        self.last_at_rate: dict[str, tuple[Instant, StepCommand]] = {}  # by rate

    def add(self, at: Instant, command: StepCommand) -> None:
        super().add(at, command)
        if command.delayed_by is not None and at >= self.last_at_rate.get(command.delayed_by, (at,))[0]:
            self.last_at_rate[command.delayed_by] = at, command

    def list_stand_ins(self) -> list[StepCommand]:
        """Return the steps that wait after a failure, and the first waiting step of each rate.

        If parks listed every step, their total size in a fan-out would be quadratic.
        """
        in_order = sorted((step for step in self if step.delayed_by), key=lambda step: step.retry_at or 0, reverse=True)
        return [*(step for step in self if not step.delayed_by), *{step.delayed_by: step for step in in_order}.values()]

    def list_last_at_rate(self) -> Iterator[StepCommand]:
        """Yield for each rate the step with the last turn, if it is still open."""
        return (step for rate, (_, step) in self.last_at_rate.items() if step.open and step.delayed_by == rate)

    def keep(self, is_kept: Callable[[StepCommand], bool]) -> None:
        """Remove the steps for which `is_kept` returns False."""
        self._heap = [entry for entry in self._heap if is_kept(entry[-1])]
        heapq.heapify(self._heap)

    def count_seconds(self, now: Instant, until: Instant | None) -> float:
        """Return the seconds until the next attempt, or infinity if no attempt is due by `until`."""
        first = self.due_at
        return math.inf if first is None or until is None or first > until else (first - now) / 1000
