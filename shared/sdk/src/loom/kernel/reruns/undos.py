"""The steps that the old run has undone. A rerun begins before them, and repeats them with new keys."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence

from loom.errors import IllegalTransition, Invalid
from loom.kernel.model import payloads as p
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.heads import Head
from loom.kernel.reruns.effects import Effect, Effects
from loom.kernel.reruns.entries import NAMES_SHOWN, Entry, branch_in


def list_undone(log: Sequence[Entry]) -> set[str]:
    """Return the ids of the undos that have ended, and those of their steps."""
    steps = pair_undos(log)
    ended = [entry.read(p.OfCommand)["command"] for entry in log if entry.is_end and entry.command in steps]
    return {*ended, *(steps[undo] for undo in ended)}


def find_undone(effects: Effects, later: Collection[Effect], names: Iterable[str]) -> set[str]:
    """Return the ids of the commands that an operator says he has reversed. `later`: the effects after the failure.

    A name means the calls whose task is closest to one that went on. So one item's refund charges no other item again.
    Raises Invalid if no effect before the failure has one of the names.
    """
    branches = {branch_in(effect.command) for effect in later}
    earlier = [effect for effect in effects.all if effect not in later]
    found: set[str] = set()
    for name in names:
        named = [each.command for each in earlier if name in (each.command, each.start.name)]
        if not named:
            known = ", ".join(list(dict.fromkeys(each.start.name for each in earlier))[-NAMES_SHOWN:]) or "none"
            raise Invalid(f"no step or child {name} ran before the failure, so it can't be undone: it has {known}")
        depths = {command: _count_shared(branch_in(command), branches) for command in named}
        deepest = max(depths.values())
        found.update(command for command, depth in depths.items() if depth == deepest)
    return found


def _count_shared(branch: str, branches: Collection[str]) -> int:
    """Return the depth of the nearest of `branches` at or above this one, or 0."""
    while branch and branch not in branches:
        branch = branch.rpartition(".")[0]
    return len(branch.split(".")) if branch else 0


def check_undos_ended(old: Head, log: Sequence[Entry]) -> None:
    """Raise IllegalTransition if the run is blocked in an undo. Its rerun would drop that, and the remaining ones."""
    if not old.ended and (undo := locate_first_undo(log)):
        raise IllegalTransition(
            f"{old.execution_id} is blocked in its undos, which begin with {undo.name.removeprefix('undo ')}: "
            "resume it, and rerun it when they have ended. To drop them instead, terminate it first",
            execution_id=old.execution_id,
        )


def locate_first_undone(log: Sequence[Entry], named: Collection[str], replaced: Collection[str]) -> Entry | None:
    """Return the start of the first step that is `named`, or whose undo has begun and so may have had its effect."""
    steps = {*pair_undos(log).values(), *named}.difference(replaced)
    return next((entry for entry in log if entry.kind == K.STEP_STARTED and entry.command in steps), None)


def locate_first_undo(log: Sequence[Entry]) -> Entry | None:
    """Return the start of the first undo."""
    return next((entry for entry in log if entry.kind == K.STEP_STARTED and "undoes" in entry.form), None)


def pair_undos(log: Sequence[Entry]) -> dict[str, str]:
    """Return the ids of the steps by those of their undos."""
    starts = (entry.read(p.StepStarted) for entry in log if entry.kind == K.STEP_STARTED)
    return {start["command"]: str(start["undoes"]) for start in starts if "undoes" in start}
