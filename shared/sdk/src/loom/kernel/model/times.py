"""Durations and points in time as people type them: `500ms`, `1h 30m`, `2w`, `PT5M`, `2027-01-04`."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from fractions import Fraction

from loom.errors import Invalid
from loom.ids import Instant

LAST = Instant(253_370_764_800_000)  # the year 9999 begins; later times have no date
UNITS_MS = {"ms": 1, "s": 1_000, "m": 60_000, "h": 3_600_000, "d": 86_400_000}
FORMS = "500ms, 90s, 5m, 2h or 1d"

_SPELLINGS = {
    UNITS_MS["ms"]: "ms",
    UNITS_MS["s"]: "s sec secs second seconds",
    UNITS_MS["m"]: "m min mins minute minutes",
    UNITS_MS["h"]: "h hr hrs hour hours",
    UNITS_MS["d"]: "d day days",
    7 * UNITS_MS["d"]: "w week weeks",
}
"""Months and years are left out, because their lengths vary. So are capitals, because `1M` could mean a month."""

_SPELLED_MS = {word: ms for ms, words in _SPELLINGS.items() for word in words.split()}
_NUMBER = r"[0-9]+(?:\.[0-9]+)?"
_PART = rf"({_NUMBER}) ?([a-z]+)"
_ISO_8601 = rf"P(?:{_NUMBER}W)?(?:{_NUMBER}D)?(?:T(?=.)(?:{_NUMBER}H)?(?:{_NUMBER}M)?(?:{_NUMBER}S)?)?"


def parse_duration(text: str) -> int | None:
    """Return the milliseconds of numbers with units. None for any other text, also for a bare number."""
    if re.fullmatch(_ISO_8601, text):
        text = text.removeprefix("P").replace("T", "").lower()
    if not re.fullmatch(f"{_PART}(?: ?{_PART})*", text):
        return None
    parts = re.findall(_PART, text)
    if any(unit not in _SPELLED_MS for _, unit in parts):
        return None
    return round(sum(Fraction(number) * _SPELLED_MS[unit] for number, unit in parts))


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
