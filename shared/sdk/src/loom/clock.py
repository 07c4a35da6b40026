"""Clocks and durations. A wrong clock makes timers and deletions early or late, but never splits a history (law 5)."""

from __future__ import annotations

import math
import time
from datetime import date, datetime, timedelta
from typing import Protocol, overload

from loom.ids import Instant
from loom.misuse import as_misuse, report_mistake, tolerate

Duration = float | int | timedelta
"""Seconds, or a timedelta."""

WAIT_MAX_MS = 100 * 365 * 24 * 3600 * 1000  # stores accept no longer one
TIMESTAMP_MIN_S = 1e9  # 31 years as a duration, and the year 2001 as a timestamp

_TIMESTAMP = (
    "this duration is over 30 years, so it looks like a timestamp: pass a timedelta, or a datetime to ctx.sleep"
)


class Clock(Protocol):
    """A source of timestamps, in milliseconds since the Unix epoch."""

    def now(self) -> Instant: ...


class SystemClock:
    """The host's wall clock."""

    def now(self) -> Instant:
        return Instant(time.time_ns() // 1_000_000)


class ManualClock:
    """A clock for tests, which only moves when `advance` is called."""

    def __init__(self, now: int = 1_700_000_000_000) -> None:
        self._now = now

    def now(self) -> Instant:
        return Instant(self._now)

    def advance(self, ms: int) -> None:
        """Move the clock by `ms` milliseconds, backwards if negative."""
        self._now += ms


@overload
def ms_of(duration: Duration) -> int: ...
@overload
def ms_of(duration: None) -> None: ...
def ms_of(duration: Duration | None) -> int | None:
    """Return the duration in whole milliseconds. Raises ValueError if it is negative."""
    if duration is None:
        return None
    seconds = _seconds_of(duration)
    if seconds < 0:
        raise ValueError(f"a duration must not be negative: {duration}")
    return round(seconds * 1000)


@overload
def ms_left(duration: Duration) -> int: ...
@overload
def ms_left(duration: None) -> None: ...
def ms_left(duration: Duration | None) -> int | None:
    """Return a delay or timeout in whole milliseconds, from 0 to WAIT_MAX_MS. Raises ValueError if it is no number."""
    if duration is None:
        return None
    seconds = math.nan
    try:
        seconds = _seconds_of(duration)
        if TIMESTAMP_MIN_S <= seconds < math.inf and not isinstance(duration, timedelta):
            report_mistake(_TIMESTAMP)
        return min(ms_of(duration), WAIT_MAX_MS)
    except (ValueError, OverflowError) as error:
        if math.isnan(seconds):
            raise as_misuse(error) from None
        tolerate(error)
        return 0 if seconds < 0 else WAIT_MAX_MS


def read_time(time: date, user: str) -> Instant:
    """Return the first millisecond that isn't before this time. Raises TypeError, naming `user`, if it has no zone."""
    if not isinstance(time, datetime) or time.utcoffset() is None:
        raise TypeError(f"{user} needs a datetime with a time zone, not {time}: add one, such as datetime.UTC")
    return Instant(math.ceil(round(time.timestamp() * 1000, 3)))


def _seconds_of(duration: Duration) -> float:
    try:
        return duration.total_seconds() if isinstance(duration, timedelta) else float(duration)
    except ValueError:
        raise ValueError(_describe_misfit(duration)) from None
    except TypeError:
        raise TypeError(_describe_misfit(duration)) from None


def _describe_misfit(value: object) -> str:
    if isinstance(value, date):
        fix = "pass the time that is left, as in `when - datetime.now(UTC)`, or in a workflow `when - ctx.now()`"
        return f"{value} is a time, and not a duration: {fix}"
    return f"{value!r:.40} is not a duration: pass a number of seconds or a timedelta"
