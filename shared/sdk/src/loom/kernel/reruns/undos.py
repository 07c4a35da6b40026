"""The steps that the old run has undone. A rerun begins before them, and repeats them with new keys."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from loom.kernel.model.events import EventKind as K
from loom.kernel.reruns.entries import Entry

UNDOES = "undoes"
"""In the STEP_STARTED of an undo: the id of the step that it undoes."""


def list_undone(log: Sequence[Entry]) -> set[str]:
    """Return the ids of the undos that have ended, and those of their steps."""
    steps = pair_undos(log)
    ended = [entry.form["command"] for entry in log if entry.is_end and entry.command in steps]
    return {*ended, *(steps[undo] for undo in ended)}


def locate_first_undone(log: Sequence[Entry], replaced: Collection[str]) -> Entry | None:
    """Return the start of the first step whose undo has begun. One that hasn't ended may have had its effect, too."""
    steps = set(pair_undos(log).values()).difference(replaced)
    return next((entry for entry in log if entry.kind == K.STEP_STARTED and entry.command in steps), None)


def locate_first_undo(log: Sequence[Entry]) -> Entry | None:
    """Return the start of the first undo."""
    return next((entry for entry in log if entry.kind == K.STEP_STARTED and UNDOES in entry.form), None)


def pair_undos(log: Sequence[Entry]) -> dict[str, str]:
    """Return the ids of the steps by those of their undos."""
    starts = (entry for entry in log if entry.kind == K.STEP_STARTED and UNDOES in entry.form)
    return {entry.form["command"]: str(entry.form[UNDOES]) for entry in starts}
