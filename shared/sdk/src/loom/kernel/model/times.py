"""Durations and points in time as people type them: `500ms`, `1h30m`, `30d`, `2027-01-04`."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from fractions import Fraction

from loom.errors import Invalid
from loom.ids import Instant

LAST = Instant(253_370_764_800_000)  # the year 9999 begins; later times have no date
UNITS_MS = {"ms": 1, "s": 1_000, "m": 60_000, "h": 3_600_000, "d": 86_400_000}
FORMS = "500ms, 90s, 5m, 2h or 1d"

_PART = r"([0-9]+(?:\.[0-9]+)?)(ms|s|m|h|d)"


def parse_duration(text: str) -> int | None:
    """Return the milliseconds of numbers with units. None for any other text, also for a bare number."""
    if not re.fullmatch(f"({_PART})+", text):
        return None
    return round(sum(Fraction(number) * UNITS_MS[unit] for number, unit in re.findall(_PART, text)))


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
