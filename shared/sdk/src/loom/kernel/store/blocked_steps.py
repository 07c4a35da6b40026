"""Steps with `then="block"` that have no attempt left. Their events may be far back, so the worker writes a notice."""

from __future__ import annotations

from collections.abc import Iterable

from loom.ids import Token
from loom.kernel.calls import Reason
from loom.kernel.model.heads import Head
from loom.kernel.model.parks import OperatorWait
from loom.kernel.model.raw_json import RawJson, encode

REF = "loom/blocked"
"""The name of the transcript with the notice. It decides nothing, and only counts under the token that it names."""

STEPS_MAX = 1_000  # in a notice


def write_notice(token: Token, steps: Iterable[tuple[str, str]], total: int) -> bytes:
    """Return the notice of the owner with this token. `steps`: the id and the error of each, or of the first ones."""
    return encode({"token": token, "steps": list(steps), "total": total}).encode()


def read_reasons(data: bytes | None, head: Head, limit: int) -> tuple[Reason, ...]:
    """Return a reason for all steps together, then one for each of the first `limit`.

    Return none if the notice is missing, unreadable or from an earlier owner.
    """
    try:
        form = RawJson((data or b"").decode()).parse()
        steps = [Reason(code="blocked-step", key=str(id), detail=str(error)) for id, error in form["steps"][:limit]]
        total = int(form["total"])
        if not steps or form["token"] != str(int(head.token)):
            return ()
    except (KeyError, TypeError, ValueError, OverflowError, RecursionError):
        return ()
    if not any(isinstance(wait, OperatorWait) for wait in head.waits):
        return Reason(code="will-block", key=steps[0].key, detail=steps[0].detail, count=total), *steps
    return tuple(steps)
