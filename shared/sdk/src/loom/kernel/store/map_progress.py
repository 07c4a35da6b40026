"""The progress of a workflow's maps. Workers add it to events that they write anyway, and `why` reads the newest."""

from __future__ import annotations

from collections.abc import Sequence

from loom.kernel.calls import Reason
from loom.kernel.model.events import Event, EventKind

MEMBER = "maps"
"""In STEP_STARTED: a list of the running maps, each as its name, the number of finished items and that of all."""

TYPE = "progress"
"""The `type` of a STEP_COMPLETED that ends no command. A worker writes it if no step starts, and for limits."""

PREFIX = '{"command":"0/~progress/'
"""The beginning of such an event's payload. The statements `last_progress` have its length."""

LIMITS = "limits"
"""A list of limits, each as the id of its map, the number of finished items from which it applies, and the limit."""

EVENTS_READ = 200
"""The number of newest events that `why` searches. A worker repeats the progress after half as many."""


def list_progress(events: Sequence[Event], *, has_blocked_steps: bool = False) -> tuple[Reason, ...]:
    """Return a reason for each map that is running after these events. Never raises: engines may write any payload.

    A worker records the progress before it blocks for steps. After any other block, the last progress is outdated.
    """
    for event in reversed(events):
        if event.kind == EventKind.EXECUTION_SUSPENDED and '"operator":{' in event.payload and not has_blocked_steps:
            break
        if event.kind in (EventKind.STEP_STARTED, EventKind.STEP_COMPLETED) and f'"{MEMBER}":' in event.payload:
            match event.payload.parse():
                case {"maps": list(maps)}:
                    return tuple(reason for each in maps if (reason := _read_map(each)))
    return ()


def _read_map(form: object) -> Reason | None:
    match form:
        case [str(name), int(done), int(total)]:
            return Reason(code="map", detail=name, count=done, total=total)
    return None
