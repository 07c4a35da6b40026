"""The steps that stopping workers have cancelled. A step that outlasts the time between two deploys never ends."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from loom.ids import Instant
from loom.worker.commands.commands import Command, StepCommand

LISTED_FROM = 4  # interruptions in a row
DEPLOY_MS = 300_000  # a rolling deploy may pass a step from one old worker to the next, so this time counts once
STEPS_MAX = 10  # in one hand-back


@dataclass(frozen=True, slots=True, kw_only=True)
class Series:
    """The interruptions of one step in a row."""

    count: int
    first_at: Instant
    last_at: Instant
    attempts: int
    """The step's failed attempts at that time. A further one shows that an attempt can reach its end."""


class Interruptions:
    """The series of one log, as its hand-backs report them."""

    def __init__(self) -> None:
        self.may_be_listed = False
        """True if a series has been long enough for a notice, which an earlier owner may have written."""
        self._by_step: dict[str, Series] = {}

    def apply(self, counts: Mapping[str, int], commands: Iterable[StepCommand], at: Instant) -> None:
        """Apply the `counts` of a hand-back, by the id of each step."""
        for step in commands:
            if step.id not in counts:
                continue
            count = counts[step.id]
            earlier = self._locate(step)
            first_at = earlier.first_at if earlier else at
            self._by_step[step.id] = Series(count=count, first_at=first_at, last_at=at, attempts=step.attempts)
            if count >= LISTED_FROM:
                self.may_be_listed = True

    def count_next(self, cancelled: Mapping[StepCommand, bool], now: Instant) -> dict[str, int]:
        """Return the counts that change. `cancelled` has each step, and whether its attempt has saved a checkpoint."""
        counts: dict[str, int] = {}
        for step in sorted(cancelled, key=lambda each: each.started_seq or 0):  # each stop must count the same steps
            earlier = self._locate(step)
            if cancelled[step]:
                # The next attempt goes on from the checkpoint, so the step will end.
                if earlier is not None:
                    counts[step.id] = 0
            elif earlier is None:
                counts[step.id] = 1
            elif now - earlier.last_at >= DEPLOY_MS:
                counts[step.id] = earlier.count + 1
        return dict(list(counts.items())[:STEPS_MAX])

    def locate_listed(self, commands: Mapping[str, Command]) -> tuple[StepCommand, Series] | None:
        """Return an open step that `loom needs` must list, with its series, or None."""
        for id in self._by_step:
            step = commands.get(id)
            if not isinstance(step, StepCommand) or not step.open:
                continue
            series = self._locate(step)
            if series is not None and series.count >= LISTED_FROM:
                return step, series
        return None

    def _locate(self, step: StepCommand) -> Series | None:
        series = self._by_step.get(step.id)
        if series is None or series.count == 0 or series.attempts != step.attempts:
            return None
        return series
