"""Formats timestamps and durations for people."""

from __future__ import annotations

from datetime import UTC, datetime

from loom.ids import Instant


def show_duration(ms: int) -> str:
    """Return at most two units: `340ms`, `1.2s`, `3m04s`, `2h05m`, `4d03h`."""
    if ms < 1_000:
        return f"{ms}ms"
    if ms < 60_000:
        return f"{ms // 100 / 10:g}s"
    minutes, seconds = divmod(ms // 1_000, 60)
    if minutes < 60:
        return f"{minutes}m{seconds:02}s"
    hours, minutes = divmod(minutes, 60)
    if hours < 24:
        return f"{hours}h{minutes:02}m"
    days, hours = divmod(hours, 24)
    return f"{days}d{hours:02}h"


def show_instant(at: Instant | None) -> str:
    """Return the timestamp in UTC, with milliseconds: a hyphen for None, the number itself if it is beyond any date."""
    if at is None:
        return "-"
    try:
        date = datetime.fromtimestamp(at // 1_000, UTC)
    except (OverflowError, OSError, ValueError):
        return f"{at}ms"
    return date.strftime("%Y-%m-%d %H:%M:%S.") + f"{at % 1_000:03}Z"


def show_second(at: Instant) -> str:
    """Return the timestamp in UTC, without milliseconds."""
    whole, dot, _ = show_instant(at).partition(".")
    return whole + "Z" if dot else whole
