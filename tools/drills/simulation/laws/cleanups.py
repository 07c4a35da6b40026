"""Laws about cleanups. The exceptions are those of docs/cancels.md."""

from __future__ import annotations

from collections.abc import Iterator

from tools.drills.simulation.ledger import Answered, Applied, Attempt, Ledger, Recorded, Reran, is_within
from tools.drills.simulation.trials import Trial


def cleanups_run(trial: Trial) -> Iterator[str]:
    """Each cleanup runs to its end, unless its run is terminated or its key destroyed. None of them overruns."""
    for run in trial.ledger.runs.values():
        if "deadline of the cancel" in (run.end.get("reason") or ""):
            yield f"{run.id} was terminated at the deadline of its cancel request"
        elif run.head.ended and not run.was_cut_short and run.diary.owed:
            yield f"{run.id} has ended without the cleanup of {min(run.diary.owed)}"


def cleanups_come_last(trial: Trial) -> Iterator[str]:
    """No work of a block has its effect after the cleanup or the substitute for that block has begun."""
    begun: list[Attempt] = []
    undone = {each.undoes for each in trial.ledger.select(Attempt)}  # a lost attempt is repeated just for its undo
    for entry in trial.ledger.entries:
        match entry:
            case Reran():
                begun = [cleanup for cleanup in begun if cleanup.effect[0] != entry.new.family]
            case Attempt(cleans=str()):
                begun.append(entry)
            case Applied(attempt=Attempt(cleans=None, undoes=None) as work) if work.receipt not in undone:
                for cleanup in begun:
                    if _is_undone_by(work, cleanup) and not _may_go_on(trial.ledger, work, cleanup):
                        yield f"{work.name} {work.what} had its effect after {cleanup.name} {cleanup.what}"


def undos_run_in_reverse(trial: Trial) -> Iterator[str]:
    """A run that fails or is cancelled runs all its undos, the newest first. Other runs run none."""
    for run in trial.ledger.runs.values():
        undoable = {
            each.what for each in trial.ledger.select(Attempt) if each.execution_id == run.id and each.undo is not None
        }
        results = run.read_results()
        undone = [what.removesuffix("/undo") for what in results if what.endswith("/undo")]
        due = (
            [what for what in reversed(results) if what in undoable]
            if run.head.status in ("failed", "cancelled")
            else []
        )
        if run.head.ended and not run.was_cut_short and undone != due:
            yield f"{run.id} is {run.head.status}, and has undone {undone} instead of {due}"


def completed_runs_stand(trial: Trial) -> Iterator[str]:
    """No execution completes on the strength of an effect that an undo has reversed.

    The operator may keep a step whose undo has no recorded result.
    """
    recorded = {each.effect for each in trial.ledger.select(Recorded) if each.is_result}
    kept = {(each.execution_id, each.name) for each in trial.ledger.select(Answered) if not each.repeat}
    undos = {each.attempt.undoes: each.attempt for each in trial.ledger.select(Applied)}
    for run in trial.ledger.list_newest():
        for receipt, name in run.diary.results.values() if run.head.status == "completed" else ():
            is_undone = receipt in undos and receipt.partition(" ")[2].startswith(run.id)
            if is_undone and (undos[receipt].effect in recorded or (run.id, name) not in kept):
                yield f"{run.id} has completed with {receipt}, which was undone"


LAWS = (cleanups_run, cleanups_come_last, undos_run_in_reverse, completed_runs_stand)


def _is_undone_by(work: Attempt, cleanup: Attempt) -> bool:
    return work.execution_id.startswith(cleanup.execution_id) and is_within(work.place, cleanup.cleans)


def _may_go_on(ledger: Ledger, work: Attempt, cleanup: Attempt) -> bool:
    """Return whether the program has let the work go on, or nothing could wait for it because of a terminate."""
    is_spared = any(is_within(work.place, place) and is_within(place, cleanup.cleans) for place in ledger.spared)
    return is_spared or any(run.was_cut_short and work.execution_id.startswith(run.id) for run in ledger.runs.values())
