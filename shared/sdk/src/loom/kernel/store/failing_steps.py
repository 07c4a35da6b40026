"""Steps that keep failing or being interrupted. The head only shows a timer or an owner, so the worker names one."""

from __future__ import annotations

from typing import Any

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


def write_interrupted(step: str, stops: int, since: Instant) -> bytes:
    """Return the notice for a step that `stops` of workers have cancelled. `since`: the time of the first stop.

    Older services find no `attempts` in the notice, and ignore it.
    """
    return encode({"step": step, "stops": stops, "since": since}).encode()


def read_reason(data: bytes | None, head: Head) -> Reason | None:
    """Return the reason in a notice. None if it is missing or unreadable, or the execution retries nothing now."""
    if data is None or head.status not in LIVE or head.display_status == "blocked":
        return None
    try:
        form = RawJson(data.decode()).parse()
        step = _read_text(form["step"])
        since = Instant(_read_number(form["since"]))
        if "stops" in form:
            return Reason(code="restarting", key=step, count=_read_number(form["stops"]), since=since)
        count = _read_number(form["attempts"])
        return Reason(code="retrying", key=step, count=count, since=since, detail=_read_text(form["error"]))
    except (KeyError, TypeError, ValueError, OverflowError, RecursionError):
        return None


def _read_text(value: Any) -> str:
    return str(value)[:TEXT_CHARS_MAX].encode(errors="replace").decode()


def _read_number(value: Any) -> int:
    return int(value) % 2**45
