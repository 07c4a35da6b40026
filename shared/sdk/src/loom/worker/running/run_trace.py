"""The trace of a run. It continues the trace in the event log or starts a new one, also when the old one is full."""

from __future__ import annotations

import time

from loom import tracing
from loom.errors import OwnershipLost
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.events import Event
from loom.worker.running.segments import TraceLog, is_over


class RunTrace:
    """The trace for one claim. Does nothing unless a tracing SDK is installed."""

    def __init__(self, claimed: c.Claimed) -> None:
        head = claimed.head
        self._is_on = tracing.is_on()
        self._segment = tracing.Segment(head.ref, head.workflow, claimed.credential.token)
        self._link = head.link
        self._cause = head.traceparent  # used if the event log can't be read
        self._claimed_ns = time.time_ns()
        self._log: TraceLog | None = TraceLog()  # None once the segment has begun
        self._tally = tracing.Tally(since=Instant(0))

    def observe(self, event: Event) -> None:
        """Count an event that the workflow function gets, whether it is replayed or new."""
        if not self._is_on:
            return
        if self._log is None:
            self._tally.events += 1
        else:
            self._log.observe(event, link=self._link)

    def begin(self, now: Instant) -> None:
        """Begin the segment. Call this after the replay, with `now` on the store's clock."""
        if not self._is_on or self._log is None:
            return
        origin = self._log.decide_origin(now, tracing.threshold_ms())
        links = origin.links if self._log.events else (("cause", self._cause),)
        self._tally = tracing.Tally(since=origin.since, events=origin.events)
        self._segment.begin(origin.parent, links, self._tally, claimed_ns=self._claimed_ns, replayed=self._log.events)
        self._log = None

    def rotate_if_full(self, now: Instant) -> None:
        """Continue in a new trace if this one is full or too old. Call this before each further action."""
        if self._is_on and is_over(self._tally, now):
            self._tally = tracing.Tally(since=now)
            self._segment.renew(self._tally)

    def end(self, result: str, loss: OwnershipLost | None) -> None:
        """End the segment with the run's result."""
        self._segment.end(result, loss)
