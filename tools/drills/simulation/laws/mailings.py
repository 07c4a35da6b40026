"""Laws about work that waits for its time or a worker."""

from __future__ import annotations

from collections.abc import Iterator

from tools.drills.simulation.mailings import Posted, Recalled, Released, list_letters
from tools.drills.simulation.trials import Trial


def letters_follow_the_operator(trial: Trial) -> Iterator[str]:
    """A delayed start only runs after `run_now`, and then completes. What `loom cancel` reports has got its cancel."""
    released, recalled, posted = (
        {each.execution_id for each in trial.ledger.select(kind)} for kind in (Released, Recalled, Posted)
    )
    for run in list_letters(trial.ledger):
        if run.id in posted and run.id not in released:
            yield f"{run.id} has begun before its time"
        elif run.id in recalled and run.head.cancel_seq is None:
            if run.id in posted or run.head.final_status != "cancelled":
                yield f"{run.id} was reported as cancelled before its beginning, and is {run.head.status}"
        elif run.id in released and run.id not in recalled and run.head.final_status != "completed":
            yield f"{run.id} was due, and is {run.head.status}"


LAWS = (letters_follow_the_operator,)
