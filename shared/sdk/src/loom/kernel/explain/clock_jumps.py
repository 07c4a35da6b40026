"""Timers that began while the store's clock was ahead. They last too long by the whole jump.

Loom doesn't shorten them itself, because some stand for a date, which is still right.
"""

from __future__ import annotations

from loom.ids import Instant
from loom.kernel.calls import Reason
from loom.kernel.model.clock_jumps import AHEAD_MS
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.parks import TimerWait, Wait
from loom.kernel.text.times import show_duration

ADVICE = (
    "The store's clock has been corrected since. If the timer stands for a date, leave it. "
    "Otherwise end the wait yourself when it should be over."
)


def explain_ahead(head: Head, wait: Wait, now: Instant) -> Reason | None:
    """Return the reason for a timer whose park began in the future, or None for any other wait."""
    if head.status is not Status.PARKED or not isinstance(wait, TimerWait) or wait.timer.wake_at is None:
        return None
    if min(head.status_at, wait.timer.wake_at) <= now + AHEAD_MS:
        return None
    length = show_duration(max(0, wait.timer.wake_at - head.status_at))
    return Reason(code="timer-ahead", key=wait.id, detail=length, until=wait.timer.wake_at)
