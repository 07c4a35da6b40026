"""Protection of leases, delays and signs of life against a clock that goes back."""

from __future__ import annotations

from loom.ids import Instant

AHEAD_MS = 600_000
"""A stored time that is so long after now proves that the clock has gone back. A snapshot may be a little older."""


def is_recent(seen_at: int, span_ms: int, now: int) -> bool:
    """Return whether a process was seen within `span_ms`. One that was last seen in the future may be long dead."""
    return now - span_ms < seen_at <= now + AHEAD_MS


def limit_to_length(until: Instant, length_ms: int | None, now: Instant) -> Instant:
    """Return `until`, but at most `length_ms` from now.

    A lease that ends later began before the clock went back. If its holder is alive, it renews the lease. If not, the
    lease expires after its normal length, not only after the whole jump of the clock.
    """
    return until if length_ms is None else Instant(min(until, now + length_ms))
