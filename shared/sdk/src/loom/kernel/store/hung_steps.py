"""Steps whose thread still runs after their attempt has ended. Only their worker knows that, so it writes a notice."""

from __future__ import annotations

from collections.abc import Iterable

from loom.ids import Instant, Token
from loom.kernel.calls import Reason
from loom.kernel.model.heads import LIVE, Head, Status
from loom.kernel.model.raw_json import RawJson, encode

REF = "loom/hung"
"""The name of the transcript with the notice, which decides nothing. The indexes `blobs_hung` contain it, too."""

STEPS_SHOWN = 20
OVERDUE = "overdue"


def write_notice(
    token: Token, owner: str, steps: Iterable[tuple[str, int]], overdue: Iterable[tuple[str, int]] = ()
) -> bytes:
    """Return the notice of this owner.

    `steps`: the id of each silent step in a place, and the time of its last sign of life. `overdue`: the id of each
    other step, and the end of its attempt.
    """
    return encode({"token": token, "owner": owner, "steps": list(steps), OVERDUE: list(overdue)}).encode()


def read_reasons(data: bytes | None, head: Head) -> tuple[Reason, ...]:
    """Return a reason for each of the first steps, or none if the notice is missing, unreadable or outdated."""
    try:
        form = RawJson((data or b"").decode()).parse()
        if not is_current(int(form["token"]), head):
            return ()
        steps: list[tuple[object, int, str | None]] = [(id, at, None) for id, at in form["steps"][:STEPS_SHOWN]]
        steps += [(id, at, OVERDUE) for id, at in form.get(OVERDUE, ())[: STEPS_SHOWN - len(steps)]]
        return tuple(
            Reason(code="hung", key=str(id), owner=str(form["owner"]), since=Instant(int(at) % 2**53), detail=detail)
            for id, at, detail in steps
        )
    except (KeyError, TypeError, ValueError, OverflowError, RecursionError):
        return ()


def is_current(token: int, head: Head) -> bool:
    """Return whether nobody has claimed the execution since this token. A resume also increments it."""
    is_runnable = head.status is Status.RUNNING and head.owner is None
    return (head.status in LIVE and token == head.token) or (is_runnable and token + 1 == head.token)
