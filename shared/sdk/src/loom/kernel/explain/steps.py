"""Reasons that come from an execution's open steps: their last reports, and a failure before another attempt."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress

from loom.ids import Instant
from loom.kernel.calls import Reason
from loom.kernel.model import payloads
from loom.kernel.model.events import Event
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.heads import Head
from loom.kernel.model.raw_json import UNREADABLE
from loom.kernel.store.rates import PLACE, rate_of
from loom.kernel.store.view import View
from loom.kernel.text.events import format_failure, format_value, shorten

REPORTS_SHOWN = 5
REPORT_CHARS = 100
ERROR_CHARS = 300

_AFTER_A_START = (K.STEP_RETRIED, K.STEP_COMPLETED, K.STEP_FAILED, K.EXECUTION_STEP_DELAYED)


def list_last_reports(view: View, head: Head) -> Iterator[Reason]:
    """Yield the last value that each running step has reported, beginning with the step that is silent longest."""
    for report in view.last_reports(head.row_id, head.token, REPORTS_SHOWN):
        with suppress(*UNREADABLE):
            value = shorten(" ".join(format_value(report.values.parse()[-1]).split()), REPORT_CHARS)
            yield Reason(code="report", key=report.step, detail=value, since=report.reported_at)


def locate_retry(events: Sequence[Event], head: Head, now: Instant) -> Reason | None:
    """Return the reason for the step that has failed last, if its next attempt can't have begun yet."""
    later: set[str] = set()
    if all(event.kind != K.STEP_RETRIED for event in events):
        return None
    for event in (each for each in reversed(events) if each.kind in _AFTER_A_START):
        with suppress(*UNREADABLE):
            form: payloads.StepRetried = event.payload.parse()
            is_backing_off = event.kind == K.STEP_RETRIED and not form.get("blocks")
            if (
                is_backing_off
                and form["command"] not in later
                and _is_waiting(form["command"], form["retry_at"], head, now)
            ):
                error = shorten(" ".join(format_failure(form["failure"]).split()), ERROR_CHARS)
                return Reason(code="retry", key=form["command"], count=int(form["attempt"]), detail=error)
            later.add(form["command"])
    return None


def _is_waiting(step: str, retry_at: int, head: Head, now: Instant) -> bool:
    """A park names the steps that the workflow still needs."""
    if head.waits:
        return any(wait.id == step or rate_of(wait) == PLACE for wait in head.waits)
    return retry_at > now
