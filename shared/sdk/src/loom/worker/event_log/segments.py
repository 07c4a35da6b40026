"""The choice of a segment's trace, from the trace context and time of each event in the log.

A segment begins with a trigger, the STARTED or RESUMED event that made the execution runnable. It lasts until the next
park or the end.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

from loom.ids import Instant
from loom.kernel.model import payloads
from loom.kernel.model.events import Event, EventKind
from loom.tracing import EventCount, trace_of

SPANS_MAX = 1_000
AGE_MAX_MS = 3_600_000
SPANS_PER_EVENT = 3
"""The most spans per event: the request that wrote it, its response, and the step or claim that it records."""
START_EVENTS = 2
"""The events that an execution writes after it has started another one: the end of the step, and its own end."""

_TRIGGERS = frozenset({EventKind.EXECUTION_STARTED, EventKind.EXECUTION_RESUMED, EventKind.EXECUTION_RERUN})


@dataclass(frozen=True, slots=True, kw_only=True)
class Origin:
    """The position of a segment among the traces.

    - `parent`: the trace context that the segment continues, or None for a new trace
    - `links`: span links as pairs of name (`park` or `cause`) and trace context
    - `events`: how many events the trace has so far, including those of executions that started this one
    - `since`: when its first event was recorded
    """

    parent: str | None
    links: tuple[tuple[str, str], ...] = ()
    events: int = 0
    since: Instant


class _At(NamedTuple):
    """Time and trace context of an event."""

    at: Instant
    traceparent: str | None


class TraceLog:
    """The traces of an event log. Call `observe` for each event in order, then `decide_origin`."""

    def __init__(self) -> None:
        self._trigger: _At | None = None
        self._park: _At | None = None  # the park that the trigger ended
        self._suspended: _At | None = None
        self._continued = False
        self._traces: dict[str, EventCount] = {}
        self.events = 0

    def observe(self, event: Event, *, link: int) -> None:
        """Add an event. `link`: the number of this run in its chain, from 1."""
        self.events += 1
        met = _At(event.recorded_at, event.traceparent)
        if event.kind == EventKind.EXECUTION_SUSPENDED:
            self._suspended = met
        elif event.kind in _TRIGGERS:
            self._trigger, self._park = met, self._suspended
            self._continued = event.kind == EventKind.EXECUTION_STARTED and link > 1
        if event.traceparent is not None:
            trace = trace_of(event.traceparent)
            if trace not in self._traces:
                self._traces[trace] = _count_before(event)
            self._traces[trace].events += 1

    def continue_with(self, traceparent: str | None, event_count: EventCount) -> None:
        """Count the events of this trace by `event_count`, which a segment keeps for the events that it writes."""
        if traceparent is not None:
            self._traces[trace_of(traceparent)] = event_count

    def decide_origin(self, now: Instant, continue_ms: int) -> Origin:
        """Return the origin of a segment that begins at `now`, on the store's clock.

        The segment continues the trace of its trigger. If that trace is full, older than `continue_ms` or from the
        previous run, the segment starts a new trace with links to the park and to what ended it.
        """
        trigger = self._trigger
        if trigger is None or trigger.traceparent is None:
            return Origin(parent=None, links=self._links(None), since=now)
        event_count = self._traces[trace_of(trigger.traceparent)]
        is_late = now - trigger.at > continue_ms or self._parked_ms(trigger) > continue_ms
        if is_late or self._continued or is_over(event_count, now):
            return Origin(parent=None, links=self._links(None), since=now)
        return Origin(
            parent=trigger.traceparent, links=self._links(trigger), events=event_count.events, since=event_count.since
        )

    def _parked_ms(self, trigger: _At) -> int:
        """Return how long the execution was parked within the trigger's trace; 0 if that trace began after the park."""
        park = self._park
        if park is None or park.traceparent is None or trigger.traceparent is None:
            return 0
        return trigger.at - park.at if trace_of(park.traceparent) == trace_of(trigger.traceparent) else 0

    def _links(self, parent: _At | None) -> tuple[tuple[str, str], ...]:
        """Return the links to the park and to the cause, unless they are in the segment's own trace."""
        own = None if parent is None or parent.traceparent is None else trace_of(parent.traceparent)
        found = (("park", self._park), ("cause", self._trigger))
        return tuple(
            (name, there.traceparent)
            for name, there in found
            if there is not None and there.traceparent is not None and trace_of(there.traceparent) != own
        )


def _count_before(event: Event) -> EventCount:
    """Return the count of a trace before `event`, the trace's first event in this log.

    An EXECUTION_STARTED carries the count of the execution that has made the start.
    """
    start: payloads.ExecutionStarted | None = (
        event.payload.parse() if event.kind == EventKind.EXECUTION_STARTED else None
    )
    trace = None if start is None else start.get("trace")
    return (
        EventCount(event.recorded_at)
        if trace is None
        else EventCount(Instant(trace["since"]), trace["events"] + START_EVENTS)
    )


def is_over(event_count: EventCount, now: Instant) -> bool:
    """Return whether a trace is too large or too old for another segment."""
    return event_count.events * SPANS_PER_EVENT >= SPANS_MAX or now - event_count.since >= AGE_MAX_MS
