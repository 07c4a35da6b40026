"""The choice of the cut: the first event of the old log that a rerun doesn't simply copy."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from itertools import pairwise

from loom.errors import Invalid
from loom.kernel.calls import NewResult
from loom.kernel.model.events import TERMINAL_KINDS, request_in
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.heads import Head, Status
from loom.kernel.reruns.entries import Entry
from loom.kernel.text.events import why_blocked

NAMES_SHOWN = 10
_TIMEOUTS = ("MessageTimeout", "TimeoutError")


@dataclass(frozen=True, slots=True)
class Cut:
    """`start_at`: the command or child that was asked for or has failed. The cut may lie before its events."""

    seq: int
    start_at: str | None = None


def choose_cut(
    head: Head, log: Sequence[Entry], start_at: str | None, replaced: Collection[str], lost: Collection[str]
) -> Cut:
    """Return the cut. `replaced`: the steps that get another result. `lost`: the children that can't be kept.

    Raises Invalid if the log has no `start_at`, or if a completed execution needs one.
    """
    end = next((entry.seq for entry in log if entry.kind in TERMINAL_KINDS), head.park_seq or head.last_seq)
    if start_at is not None:
        wanted = _find_named(log, start_at, end)
    else:
        wanted = _locate_failure(head, log, end) or Cut(end)
        if head.status is Status.COMPLETED and wanted.start_at is None and not replaced:
            raise Invalid(f"{head.execution_id} has completed, and no step has failed: name the step to start at")
    changed = (entry.seq for entry in log if entry.is_end and entry.command in replaced)
    seq = min(wanted.seq, end, _locate_cancel(head, log) or end, *changed)
    return Cut(_move_back(log, seq, lost), wanted.start_at)


def find_replaced(log: Sequence[Entry], results: Iterable[NewResult]) -> dict[str, NewResult]:
    """Return the results by the ids of their steps. Raises Invalid unless each names one step of its own."""
    steps = [entry for entry in log if entry.kind == K.STEP_STARTED and entry.type == "step"] if results else []
    found: dict[str, NewResult] = {}
    for result in results:
        ids = [entry.form["command"] for entry in steps if result.step in (entry.command, entry.name)]
        if not ids:
            raise Invalid(f"no step {result.step} has run, so it has no result to replace: {_list_names(steps)}")
        if len(ids) > 1:
            raise Invalid(f"{len(ids)} steps have the name {result.step}: name one by its id, such as {ids[0]}")
        if found.setdefault(ids[0], result) is not result:
            raise Invalid(f"the step {ids[0]} got two results: pass one")
    return found


def _find_named(log: Sequence[Entry], name: str, end: int) -> Cut:
    """Cut at the end of the first command with this name, at the start of the first such child, or at a sequence."""
    names = (name, f"{name}~timeout", *(f"{verb} {name}" for verb in ("approval", "send", "emit")))
    for entry in log:
        if entry.kind == K.CHILD_STARTED and name in (entry.child, entry.form["workflow"]):
            return Cut(entry.seq, entry.child)
        is_of_child = entry.type in ("child", "attach") and not entry.is_failure
        if entry.command is not None and not is_of_child and (entry.command == name or entry.name in names):
            ends = (later.seq for later in log if later.command == entry.command and later.is_end)
            return Cut(next(ends, end), entry.command)
    if name.isascii() and name.isdecimal() and 1 <= int(name) <= len(log):
        entry = log[int(name) - 1]
        return Cut(max(2, entry.seq), entry.command or entry.child)
    raise Invalid(f"the event log has no step, wait, child or event {name}: {_list_names(log)}")


def _list_names(log: Iterable[Entry]) -> str:
    names = list(dict.fromkeys(entry.name for entry in log if entry.type in ("step", "child")))
    more = ", …" if len(names) > NAMES_SHOWN else ""
    return f"it has {', '.join(names[:NAMES_SHOWN])}{more}" if names else "it has no steps"


def _locate_failure(head: Head, log: Sequence[Entry], end: int) -> Cut | None:
    """Return the cut at the failure that ended the run. None if there is none, or the workflow has got over it."""
    failures = [entry for entry in log if entry.is_failure]
    if head.status is Status.COMPLETED:
        found = failures
    else:
        error = why_blocked(head.waits) or _read_error(log[end - 1])
        timeouts = [entry for entry in log if entry.is_timeout and entry.is_end] if error.startswith(_TIMEOUTS) else []
        causes = _list_overlapping(log, [entry for entry in failures if _is_cause(entry, error)])
        found = causes or timeouts[-1:] or (_list_last(log, failures) if head.status is Status.FAILED else [])
    return Cut(found[0].seq, found[0].command or found[0].child) if found else None


def _read_error(end: Entry) -> str:
    try:
        form = end.event.payload.parse() if end.kind == K.EXECUTION_FAILED else None
    except (ValueError, RecursionError):
        form = None
    members = form if isinstance(form, dict) else {}
    return "\n".join(str(members.get(name, "")) for name in ("type", "message", "traceback"))


def _is_cause(entry: Entry, error: str) -> bool:
    """Return whether the error that ended the run quotes this failure."""
    failure = entry.form.get("failure") or entry.form.get("outcome")
    members = failure if isinstance(failure, dict) else {}
    kind, message = members.get("type", entry.form.get("status")), members.get("message", "")
    return str(kind) in error and str(message)[:200] in error


def _list_overlapping(log: Sequence[Entry], failures: list[Entry]) -> list[Entry]:
    """Return the last failure, and those that happened while its step or child ran. Earlier ones were handled."""
    if not failures:
        return []
    last = failures[-1]
    began = next(entry.seq for entry in log if (entry.command, entry.child) == (last.command, last.child))
    return [entry for entry in failures if entry.seq >= began]


def _list_last(log: Sequence[Entry], failures: list[Entry]) -> list[Entry]:
    """Return the failures after which only steps of the same name began, as in a batch that raises its own error."""
    starts = [entry for entry in log if entry.kind == K.STEP_STARTED and entry.type in ("step", "child")]
    others = [entry.seq for entry in starts if entry.name != starts[-1].name]
    return [
        entry
        for entry in failures
        if starts and entry.seq > (max(others, default=0) if entry.name == starts[-1].name else starts[-1].seq)
    ]


def _locate_cancel(head: Head, log: Sequence[Entry]) -> int | None:
    """Return the first event at which the workflow function knew of a cancel request."""
    if head.replay_rules > 2:
        return next((entry.seq for entry in log if entry.kind == K.CANCEL_HEARD), None)
    return next((max(2, entry.seq) for entry in log if request_in(entry.event) is not None), None)


def _move_back(log: Sequence[Entry], seq: int, lost: Collection[str]) -> int:
    """Return the latest possible cut up to `seq` that leaves no lost child without its outcome."""
    possible = _list_possible(log)
    outcomes = {entry.child: entry.seq for entry in log if entry.kind == K.CHILD_OUTCOME}
    seq = possible[seq]
    for entry in reversed(log[: seq - 1]):
        if entry.kind == K.CHILD_STARTED and entry.child in lost and entry.seq < seq <= outcomes.get(entry.child, seq):
            seq = possible[entry.seq]
    return seq


def _list_possible(log: Sequence[Entry]) -> dict[int, int]:
    """Return for each event the latest cut up to it that isn't inside a park, and parts no events of one append."""
    possible, is_parked = {2: 2}, False
    for before, entry in pairwise(log[1:]):
        is_parked = before.kind == K.EXECUTION_SUSPENDED or (is_parked and before.kind != K.EXECUTION_RESUMED)
        is_parted = entry.has_companion or before.kind == K.MESSAGE_SET_ASIDE
        possible[entry.seq] = possible[before.seq] if is_parked or is_parted else entry.seq
    return possible
