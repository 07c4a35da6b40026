"""Secrets that can be recognised wherever they turn up, and the search for them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from enum import StrEnum


class Mark(StrEnum):
    """Secrets that only certain calls and rows may contain."""

    PASSWORD = "canary-of-the-database-password"
    GRANT_SECRET = "canary-of-a-grant_secret"
    PAYLOAD = "canary-of-a-payload"
    RESULT = "canary-of-a-result"
    FAILURE = "canary-of-a-failure"
    MESSAGE = "canary-of-a-message"
    NOTE = "canary-of-a-note"


def find_marks(places: Mapping[str, bytes], marks: Iterable[str] = tuple(Mark)) -> set[tuple[str, str]]:
    """Return each mark with the place where it was found."""
    return {(place, mark) for mark in marks for place, text in places.items() if mark.encode() in text}
