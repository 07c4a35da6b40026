"""Steps that keep failing. The head only shows a timer or an owner, so the worker names the first such step."""

from __future__ import annotations

from loom.ids import Instant
from loom.kernel.calls import Reason
from loom.kernel.model.heads import LIVE, Head
from loom.kernel.model.raw_json import RawJson, encode

REF = "loom/failing"
"""The name of the transcript with the notice, which decides nothing. The indexes `blobs_failing` contain it, too."""

TEXT_CHARS_MAX = 800


def write_notice(step: str, attempts: int, since: Instant, error: str) -> bytes:
    """Return the notice. `since`: the time of the first failure. `error`: the last one, as `Type at place: message`."""
    return encode({"step": step, "attempts": attempts, "since": since, "error": error}).encode()


def read_reason(data: bytes | None, head: Head) -> Reason | None:
    """Return the reason in a notice. None if it is missing or unreadable, or the execution retries nothing now."""
    if data is None or head.status not in LIVE or head.display_status == "blocked":
        return None
    try:
        form = RawJson(data.decode()).parse()
        step, error = (str(form[name])[:TEXT_CHARS_MAX].encode(errors="replace").decode() for name in ("step", "error"))
        count, since = (int(form[name]) % 2**45 for name in ("attempts", "since"))
    except (KeyError, TypeError, ValueError, OverflowError, RecursionError):
        return None
    return Reason(code="retrying", key=step, count=count, since=Instant(since), detail=error)
