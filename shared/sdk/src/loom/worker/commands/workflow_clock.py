"""The time that `ctx.now()` shows: that of the last event, or the true time if the function has only run much later."""

from __future__ import annotations

from collections.abc import Callable
from typing import Protocol

from loom.ids import Instant
from loom.kernel.model.events import EventKind
from loom.worker.commands.patches import Patches

LATE_MS = 1_000  # a shorter wait for a worker isn't worth an event

Moment = tuple[Instant, int]
"""A position in the log: the newest time of an event, and how many further events the function has got at that time.

A sequence wouldn't do, because the copy in a rerun has other sequences.
"""

_PREFIX = "~now."
_ENDS = (EventKind.STEP_COMPLETED, EventKind.STEP_FAILED)


class Recordings(Protocol):
    """The numbers that the event log has, and those that the next write adds."""

    def read_numbers(self, prefix: str) -> dict[str, int]: ...

    def add_number(self, path: str, number: int) -> None: ...


class WorkflowClock:
    """The readings of one run. A late reading is recorded like a default, so it travels with the next write."""

    def __init__(self, patches: Patches, defaults: Recordings) -> None:
        self._patches = patches
        self._defaults = defaults
        recorded = defaults.read_numbers(_PREFIX)
        self._recorded = sorted(((_parse(path), Instant(time)) for path, time in recorded.items()), reverse=True)
        self._now = Instant(0)
        self._read_at: Moment | None = None

    def read(self, moment: Moment, read_store: Callable[[], Instant] | None) -> Instant:
        """Return the time. The first reading at a moment decides for all others. Without `read_store` none is new."""
        if moment == self._read_at:
            return self._now
        self._read_at = moment
        self._now = max(self._now, moment[0])
        while self._recorded and self._recorded[-1][0] <= moment:
            # An earlier reading also counts if a deploy has removed its call, or later calls would get other times.
            self._now = max(self._now, self._recorded.pop()[1])

        if read_store is None or not self._is_new_position():
            return self._now
        now = read_store()
        if now > self._now + LATE_MS:
            self._now = now
            self._defaults.add_number(f"{_PREFIX}{moment[0]}.{moment[1]}", now)
        return self._now

    def _is_new_position(self) -> bool:
        """Return whether no event depends on the time that the function reads here."""
        if not self._patches.is_unbound:
            return False
        for event in reversed(self._patches.replayed):
            if event.seq <= self._patches.seq:
                break
            if event.kind in _ENDS and event.payload.parse()["type"] == "step":
                return False  # the function may have cancelled this step because of the time
        return True


def _parse(path: str) -> Moment:
    time, repeats = path.removeprefix(_PREFIX).split(".")
    return Instant(int(time)), int(repeats)
