"""Protection of leases and delays against a clock that goes back."""

from __future__ import annotations

from loom.ids import Instant


def limit_to_length(until: Instant, length_ms: int | None, now: Instant) -> Instant:
    """Return `until`, but at most `length_ms` from now.

    A lease that ends later began before the clock went back. If its holder is alive, it renews the lease. If not, the
    lease expires after its normal length, not only after the whole jump of the clock.
    """
    return until if length_ms is None else Instant(min(until, now + length_ms))
