"""The cause of a run's end: the failed step or child, or the timeout, at which a rerun cuts by default."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from typing import Any

from loom.kernel.model import payloads as p
from loom.kernel.model.blocks import BlockCode, read_code
from loom.kernel.model.command_ids import branch_in
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.parks import OperatorWait
from loom.kernel.model.tallies import count_failed
from loom.kernel.reruns.effects import Effects
from loom.kernel.reruns.entries import SAGA, Entry
from loom.kernel.reruns.undos import locate_first_undo

_RAISED = re.compile(r"^[ |]*(?:loom\.errors\.)?(StepFailed|ChildFailed|MessageTimeout|TimeoutError)\b", re.MULTILINE)


def locate_cause(head: Head, log: Sequence[Entry], effects: Effects, end: int) -> Entry | None:
    """Return the first failure that has ended the run. None if there is none, or the workflow has got over it."""
    failures = [entry for entry in log if entry.is_failure]
    if head.status is Status.COMPLETED and count_failed(head.tally):
        return next((entry for entry in log if entry.fails_item), None) or next(iter(failures), log[1])
    if head.status is Status.COMPLETED:
        return next(iter(failures), None)
    named = [entry for entry in log if entry.is_failure or (entry.is_end and (entry.is_timeout or entry.type == SAGA))]
    ends = [entry for entry in named if entry.type != SAGA]
    if head.status is Status.FAILED:
        error = read_error(log[end - 1])
        recorded = error.get("cause")
        causes = _list_named(named, recorded) if isinstance(recorded, list) else _guess_cause(ends, error)
    elif undo := locate_first_undo(log):
        causes = _list_named(named, undo.read(p.StepStarted).get("cause") or ())
    else:
        causes = _list_causes_of_block(head, ends)
    if causes:
        return next(iter(_list_companions(log, effects, failures, causes[0])), causes[0])
    return next(iter(_list_last(log, failures)), None) if head.status is Status.FAILED else None


def read_error(end: Entry) -> dict[str, Any]:
    """Return the payload of an EXECUTION_FAILED. Empty for any other entry."""
    try:
        form = end.event.payload.parse() if end.kind == K.EXECUTION_FAILED else None
    except (ValueError, RecursionError):
        form = None
    return form if isinstance(form, dict) else {}


def _list_named(ends: list[Entry], ids: Collection[object]) -> list[Entry]:
    named = {id for id in ids if isinstance(id, str)}
    return [entry for entry in ends if (entry.command or entry.child) in named]


def _guess_cause(ends: list[Entry], error: dict[str, Any]) -> list[Entry]:
    """Return the last entry that raises the class of the error, or of the one that was being handled.

    Older workers record no cause. A guess that is too late only makes the new run fail again, this time with its cause.
    """
    for raised in (error.get("type"), *reversed(_RAISED.findall(str(error.get("traceback"))))):
        if found := [entry for entry in ends if raised == _name_class(entry)]:
            return found[-1:]
    return []


def _name_class(end: Entry) -> str:
    if end.is_timeout:
        return "TimeoutError" if end.name == "timeout" else "MessageTimeout"
    return "StepFailed" if end.type in ("step", "send", "announce") else "ChildFailed"


def _list_causes_of_block(head: Head, ends: list[Entry]) -> list[Entry]:
    """Older workers don't name the cause, but say whether the log has the bug."""
    operator = next((wait.operator for wait in head.waits if isinstance(wait, OperatorWait)), None)
    if operator is None or read_code(operator) != BlockCode.LOGGED_ERROR:
        return []
    if operator.at:
        return _list_named(ends, [operator.at])
    return [end for end in ends if end.read(p.StepFailed).get("bug")][-1:]


def _list_companions(log: Sequence[Entry], effects: Effects, failures: list[Entry], cause: Entry) -> list[Entry]:
    """Return the earlier failures in the cause's map, or while it ran, after which their tasks began nothing else."""
    if not cause.is_failure:
        return []
    began = next(entry.seq for entry in log if (entry.command, entry.child) == (cause.command, cause.child))
    last_of_items = {item[-1].end for item in effects.list_items(cause)}
    latest = {branch_in(each.command): each.start.seq for each in effects.all if each.start.seq < cause.seq}
    return [
        entry
        for entry in failures
        if entry.seq < cause.seq
        and (
            entry in last_of_items
            or entry.seq > max(began, latest.get(branch_in(effects.locate_command(entry) or ""), 0))
        )
    ]


def _list_last(log: Sequence[Entry], failures: list[Entry]) -> list[Entry]:
    """Return the failures after which only steps of the same name began, as in a batch that raises its own error."""
    starts = [entry for entry in log if entry.kind == K.STEP_STARTED and entry.type in ("step", "child")]
    last_other = max((entry.seq for entry in starts if entry.name != starts[-1].name), default=0)
    return [
        entry
        for entry in failures
        if starts and entry.seq > (last_other if entry.name == starts[-1].name else starts[-1].seq)
    ]
