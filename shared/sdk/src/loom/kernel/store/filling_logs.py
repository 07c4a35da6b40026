"""Event logs that are nearly full. An index on their length would slow down appends, so the worker leaves a notice."""

from __future__ import annotations

from loom.ids import Instant
from loom.kernel.model.raw_json import RawJson, encode

REF = "loom/filling"
"""The name of the transcript with the notice, which decides nothing. The indexes `blobs_filling` contain it, too."""


def write_notice(since: Instant) -> bytes:
    """Return the notice. `since`: when a worker first found the log so long."""
    return encode({"since": since}).encode()


def read_since(data: bytes) -> Instant | None:
    """Return the time in a notice, or None if the notice is unreadable."""
    try:
        return Instant(int(RawJson(data.decode()).parse()["since"]) % 2**45)
    except (KeyError, TypeError, ValueError, OverflowError, RecursionError):
        return None
