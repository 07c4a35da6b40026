"""Steps and cleanups that delay a run's end. The log doesn't show the function's end, so the worker writes a notice."""

from __future__ import annotations

from typing import NamedTuple

from loom.ids import Instant
from loom.kernel.calls import Reason
from loom.kernel.model.heads import LIVE, Head
from loom.kernel.model.parks import is_for_cancelled
from loom.kernel.model.raw_json import RawJson, encode

REF = "loom/unawaited"
"""The name of the transcript with the notice. The indexes `blobs_unawaited` contain it, too."""

ID_CHARS_MAX = 255


class EndNotice(NamedTuple):
    """The state of a run that is ending."""

    since: Instant  # of the function's end, or of its cancel
    step: str | None = None  # the first step that the run waits for after a return or `continue_as_new`
    has_ended: bool = False  # the function has returned or failed, so the execution takes no further work
    holds_undos: bool = False  # the undos wait for a cleanup


def write_notice(notice: EndNotice) -> bytes:
    """Return the notice's bytes. Older services ignore a notice without a `step`."""
    return encode({name: value for name, value in notice._asdict().items() if value or name == "since"}).encode()


def read_notice(data: bytes | None, head: Head) -> EndNotice | None:
    """Return the notice. None if the notice is missing or unreadable, or the execution has ended."""
    if data is None or head.status not in LIVE:
        return None
    try:
        form = RawJson(data.decode()).parse()
        since = Instant(int(form["since"]) % 2**45)
        step = str(form["step"])[:ID_CHARS_MAX].encode(errors="replace").decode() if "step" in form else None
    except (KeyError, TypeError, ValueError, OverflowError, RecursionError):
        return None
    return EndNotice(since, step, "has_ended" in form, "holds_undos" in form)


def read_reason(data: bytes | None, head: Head) -> Reason | None:
    """Return the reason for the step that a returned run waits for, or None."""
    notice = read_notice(data, head)
    return Reason(code="returned", key=notice.step, since=notice.since) if notice and notice.step is not None else None


def read_held_undos(data: bytes | None, head: Head) -> Reason | None:
    """Return the reason for undos that wait for a cleanup, or None. A cut run and cancelled children have their own."""
    notice = read_notice(data, head)
    if (
        notice
        and notice.holds_undos
        and head.undos_ahead
        and not (head.is_cut or any(map(is_for_cancelled, head.waits)))
    ):
        return Reason(code="undo-held", count=head.undos_ahead, since=notice.since)
    return None
