"""Steps that outlast their workflow function. The log doesn't show the function's return, so the worker notes it."""

from __future__ import annotations

from loom.ids import Instant
from loom.kernel.calls import Reason
from loom.kernel.model.heads import LIVE, Head
from loom.kernel.model.raw_json import RawJson, encode

REF = "loom/unawaited"
"""The name of the transcript with the note, which decides nothing. The indexes `blobs_unawaited` contain it, too."""

ID_CHARS_MAX = 255


def write_note(step: str, since: Instant) -> bytes:
    """Return the note. `step`: the first step that the run waits for. `since`: the time of the return."""
    return encode({"step": step, "since": since}).encode()


def read_reason(data: bytes | None, head: Head) -> Reason | None:
    """Return the reason in a note. None if the note is missing or unreadable, or the execution has ended."""
    if data is None or head.status not in LIVE:
        return None
    try:
        form = RawJson(data.decode()).parse()
        step, since = str(form["step"])[:ID_CHARS_MAX].encode(errors="replace").decode(), int(form["since"]) % 2**45
    except (KeyError, TypeError, ValueError, OverflowError, RecursionError):
        return None
    return Reason(code="returned", key=step, since=Instant(since))
