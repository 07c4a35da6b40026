"""Results of checks."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal


@dataclass(frozen=True, slots=True)
class Finding:
    """The result of one check. `fix`: how to solve the problem, or what to set so that the check can run."""

    check: str
    verdict: Literal["ok", "warning", "wrong", "not checked"]
    found: str
    fix: str = ""


def ok(check: str, found: str) -> Finding:
    """Return a check that passed, and what it found."""
    return Finding(check, "ok", found)


def wrong(check: str, found: str, fix: str) -> Finding:
    """Return a check that failed."""
    return Finding(check, "wrong", found, fix)


def warn(check: str, found: str, fix: str) -> Finding:
    """Return a check that found something risky, which may be deliberate. It doesn't change the exit code."""
    return Finding(check, "warning", found, fix)


def skip(check: str, why: str, fix: str) -> Finding:
    """Return a check that could not run. It doesn't change the exit code."""
    return Finding(check, "not checked", why, fix)
