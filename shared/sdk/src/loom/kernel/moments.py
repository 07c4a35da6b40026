"""Points in time as people type them into a filter."""

from __future__ import annotations

from datetime import UTC, datetime

from loom.errors import Invalid
from loom.ids import Instant
from loom.kernel.durations import parse_duration


def read_moment(text: str, now: Instant) -> Instant:
    """Return the time `2h` before `now`, or that of `2026-03-10 14:00`, which is in UTC unless it names an offset.

    Raises Invalid for any other text.
    """
    if (ago_ms := parse_duration(text)) is not None:
        return Instant(max(0, now - ago_ms))
    try:
        date = datetime.fromisoformat(text)
    except ValueError:
        raise Invalid(f"{text[:60]!r} is not a time: write how long ago, such as 2h, or 2026-03-10 14:00") from None
    return instant_of(date.replace(tzinfo=date.tzinfo or UTC))


def instant_of(date: datetime) -> Instant:
    """Return the store's form of a date with a time zone. Nothing was started before 1970, so earlier dates are 0."""
    return Instant(max(0, round(date.timestamp() * 1_000)))
