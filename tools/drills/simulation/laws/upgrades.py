"""Laws about gates that are turned on while executions are under way."""

from __future__ import annotations

from collections.abc import Iterator

from loom.kernel.model.gates import UNAWAITED_STEPS, replay_of
from tools.drills.simulation.trials import Trial


def runs_have_the_rules_of_their_gates(trial: Trial) -> Iterator[str]:
    """A log keeps the newest rules that were on at its beginning. Other laws excuse what older rules lack."""
    for run in trial.ledger.runs.values():
        if run.rules.number != replay_of(run.gates):
            yield f"{run.id} has the rules {run.rules.number} instead of {replay_of(run.gates)}"


def unawaited_steps_finish(trial: Trial) -> Iterator[str]:
    """From 0.4.0 on, a success waits for the steps that nothing awaits. Without the gate, only if they have an undo."""
    for run in trial.ledger.runs.values():
        if run.head.status in ("completed", "continued") and run.rules.ends_in_order:
            for what, has_undo in run.diary.left.items():
                if (has_undo or UNAWAITED_STEPS in run.gates) and what not in run.read_results():
                    yield f"{run.id} is {run.head.status} without the result of {what}"


LAWS = (runs_have_the_rules_of_their_gates, unawaited_steps_finish)
