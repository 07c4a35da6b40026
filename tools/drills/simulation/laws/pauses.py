"""Laws about an operator's pauses."""

from __future__ import annotations

from collections.abc import Iterator

from tools.drills.simulation.ledger import Attempt, family_of
from tools.drills.simulation.pauses import HURRIED_ID, LONG_S, NEIGHBOUR_STEPS, Delivered, Hurried, Paused
from tools.drills.simulation.stories import Pause
from tools.drills.simulation.trials import Trial


def no_attempt_begins_under_a_pause(trial: Trial) -> Iterator[str]:
    """I77: no attempt that a pause covers begins between the return of `pause` and the pause's end."""
    for paused in trial.ledger.select(Paused):
        for attempt in trial.ledger.select(Attempt | Hurried):
            if paused.since <= attempt.at <= paused.at and _covers(paused.pause, attempt):
                yield f"{attempt.name} began {attempt.at - paused.since:.2f} s after {paused.pause}"


def _covers(pause: Pause, attempt: Attempt | Hurried) -> bool:
    if pause.scope == "step":
        return attempt.name == pause.name
    if isinstance(attempt, Hurried) or not attempt.is_billed:  # a message is no step
        return False
    return pause.scope == "workflow" or family_of(attempt.execution_id) == pause.name


def a_pause_alone_fails_nothing(trial: Trial) -> Iterator[str]:
    """I78: a workflow completes without an undo, although a pause outlasts all its timeouts and its retry policy."""
    for run in trial.ledger.runs.values():
        if run.family == HURRIED_ID and run.head.status != "completed":
            yield f"{run.id} is {run.head.status} after its pause: {run.end}"
    if any(attempt.name == "pay back" for attempt in trial.ledger.select(Hurried)):
        yield "the pause has led to a refund"


def a_pause_spares_other_namespaces(trial: Trial) -> Iterator[str]:
    """A workflow of the workers' second namespace runs all its steps while a step of the same name is paused."""
    for paused in trial.ledger.select(Paused):
        if paused.at - paused.since >= LONG_S:
            steps = sum(each.at <= paused.at for each in trial.ledger.select(Delivered))
            if steps < NEIGHBOUR_STEPS:
                yield f"the neighbour has only run {steps} of {NEIGHBOUR_STEPS} steps during {paused.pause}"


LAWS = (no_attempt_begins_under_a_pause, a_pause_alone_fails_nothing, a_pause_spares_other_namespaces)
