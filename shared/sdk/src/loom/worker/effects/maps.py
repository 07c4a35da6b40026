"""The running maps of a workflow function, and what its event log says about them (`map_progress`)."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from itertools import islice
from typing import Any

from loom.kernel.store.map_progress import EVENTS_READ, MEMBER
from loom.worker.event_loop.mapping import Progress

MAPS_SHOWN = 3  # the oldest ones; otherwise maps within a map would make each event large
NAME_CHARS_MAX = 100


class Maps:
    """Decides when an event must carry the progress. That only depends on the log, so a replay changes nothing."""

    def __init__(self) -> None:
        self.events = 0
        self._running: dict[Progress, None] = {}
        self._logged: Any = []
        self._logged_at = 0

    @contextmanager
    def track(self, name: str, total: int) -> Iterator[Progress]:
        """Count a map as running during this block."""
        progress = Progress(name[:NAME_CHARS_MAX], total)
        self._running[progress] = None
        try:
            yield progress
        finally:
            del self._running[progress]

    def observe(self, payload: Any) -> None:
        """Count an event, with its payload if a worker has written it for a step."""
        self.events += 1
        if payload is not None and MEMBER in payload:
            self._logged, self._logged_at = payload[MEMBER], self.events

    def describe_news(self) -> dict[str, Any]:
        """Return the member for an event. Empty if the log has this progress among its last events."""
        maps = [[each.name, each.done, each.total] for each in islice(self._running, MAPS_SHOWN)]
        is_far_back = bool(maps) and self.events - self._logged_at >= EVENTS_READ // 2
        return {MEMBER: maps} if maps != self._logged or is_far_back else {}
