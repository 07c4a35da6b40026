"""Delays before a retry, with full jitter, so that callers that failed together don't retry together."""

from __future__ import annotations

from random import Random

BASE_MS = 200
CAP_MS = 30_000


def full_jitter_ms(attempt: int, rng: Random, *, base_ms: int = BASE_MS, cap_ms: int = CAP_MS) -> int:
    """Return a random delay in milliseconds after `attempt` failed tries, evenly between 0 and the ceiling (I37)."""
    return rng.randint(0, ceiling_ms(attempt, base_ms=base_ms, cap_ms=cap_ms))


def ceiling_ms(attempt: int, *, base_ms: int = BASE_MS, cap_ms: int = CAP_MS) -> int:
    """Return the longest delay: `base_ms`, doubled with every attempt, but at most `cap_ms`."""
    doublings = min(max(attempt, 0), cap_ms.bit_length())
    return min(cap_ms, base_ms << doublings)
