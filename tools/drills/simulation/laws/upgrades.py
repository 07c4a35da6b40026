"""Laws about an upgrade while executions are under way."""

from __future__ import annotations

from collections.abc import Iterator

from tools.drills.simulation.trials import Trial


def runs_keep_their_first_rules(trial: Trial) -> Iterator[str]:
    """A log keeps the rules that new logs got at its beginning. Other laws excuse what older rules lack."""
    for run in trial.ledger.runs.values():
        if run.rules.number != run.first_rules:
            yield f"{run.id} has the rules {run.rules.number} instead of {run.first_rules}"


def unawaited_steps_finish(trial: Trial) -> Iterator[str]:
    """A success waits for the steps that nothing awaits. With `skips_unawaited`, only if they have an undo."""
    for run in trial.ledger.runs.values():
        if run.head.status in ("completed", "continued") and run.rules.ends_in_order:
            for what, has_undo in run.diary.left.items():
                if (has_undo or not run.head.skips_unawaited) and what not in run.read_results():
                    yield f"{run.id} is {run.head.status} without the result of {what}"


LAWS = (runs_keep_their_first_rules, unawaited_steps_finish)
