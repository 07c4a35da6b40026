"""The hash chain over an event log, by which an audit or the reader of an archive finds a changed event."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable

from loom.kernel.model.events import Event

EMPTY_LOG = "0" * 64
"""The digest of a log without events."""


def digest_log(events: Iterable[Event], before: str = EMPTY_LOG) -> str:
    """Return the digest of a log that had the digest `before` and then got `events`, in hexadecimal.

    Stores and archives keep these digests. If you change how they are computed, every log counts as changed.
    """
    for event in events:
        before = hashlib.sha256((before + _encode(event)).encode("utf-8", "surrogatepass")).hexdigest()
    return before


def _encode(event: Event) -> str:
    """Return the fields that REST serves, as REST serves them: without space around JSON, and `null` for no types."""
    numbers = (event.seq, int(event.fence), int(event.kernel), event.recorded_at, event.position, event.answers_park)
    texts = (event.kind, event.payload.strip(), (event.types or "null").strip(), event.actor, event.traceparent)
    return "".join(f"{number};" for number in numbers) + "".join(
        ";" if text is None else f"{len(text)}:{text}" for text in texts
    )
