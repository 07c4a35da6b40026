"""Laws about cleanups. Each exception is something that a user has asked for, or that Loom lists."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from loom.kernel.reruns.text import MAY_BE_DONE
from tools.drills.simulation.last_writes import Killed
from tools.drills.simulation.ledger import Applied, Attempt, Ledger, Recorded, Reran, Run, is_within
from tools.drills.simulation.stories import Rerun
from tools.drills.simulation.trials import Trial

FORK_WARNING = "its undos may reverse steps that the fork keeps"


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
    for entry in trial.ledger.entries:
        match entry:
            case Reran():
                begun = [cleanup for cleanup in begun if cleanup.effect[0] != entry.new.family]
            case Attempt(cleans=str()):
                begun.append(entry)
            case Applied(attempt=Attempt(cleans=None, undoes=None) as work):
                for cleanup in begun:
                    is_late = _is_undone_by(work, cleanup) and not _may_go_on(trial.ledger, work, cleanup)
                    if (
                        is_late
                        and not _was_in_doubt(trial, work, cleanup)
                        and not _was_cut_off(trial.ledger, work, cleanup)
                        and not _was_rerun_alone(trial.ledger, work, cleanup)
                    ):
                        yield f"{work.name} {work.what} had its effect after {cleanup.name} {cleanup.what}"


def undos_run_in_reverse(trial: Trial) -> Iterator[str]:
    """A run or a saga block that fails runs its undos, the newest first. Nothing undoes a step that has been final."""
    final: set[str] = set()  # keys
    unreceived: set[str] = set()  # a rerun may receive these, or leave them listed
    reversed_before: set[str] = set()  # a rerun keeps the undone blocks that items have handled
    for run in trial.ledger.runs.values():
        keys, results = run.read_keys(), run.read_results()
        attempts = (each for each in trial.ledger.select(Attempt) if each.execution_id == run.id)
        undoable = {each.key for each in attempts if each.undo is not None}
        for what in filter(partial(_stands, run), results):
            (final if what in run.diary.results else unreceived).add(keys[what])
        due = [what for what in reversed(results) if keys[what] in undoable - final - unreceived]
        undone = [what.removesuffix("/undo") for what in results if what.endswith("/undo")]
        undone = [what for what in undone if keys[what] not in unreceived or _stands(run, what)]
        due = [what for what in due if what in undone or keys[what] not in reversed_before]
        reversed_before.update(keys[what] for what in undone)
        block_of = {what: _locate_block(what, run.diary.failed) or "" for what in (*due, *undone)}
        if run.was_cut_short:  # `debts_are_paid_or_listed` looks for the rest
            due = [what for what in due if what in undone]
        if run.head.ended and sorted(undone, key=block_of.get) != sorted(due, key=block_of.get):
            yield f"{run.id} is {run.head.status}, and has undone {undone} instead of {due}"


def debts_are_paid_or_listed(trial: Trial) -> Iterator[str]:
    """Each effect with an undo ends as final, as undone or as listed, however its run has ended."""
    ledger = trial.ledger
    results = ((run, what, receipt) for run in ledger.runs.values() for what, (receipt, _) in run.diary.results.items())
    settled = _list_undone(ledger) | {receipt for run, what, receipt in results if _is_final(run, what)}
    left = ((run, what) for run in ledger.runs.values() for what in run.diary.left if what in run.read_results())
    settled |= {f"{what} {run.read_keys()[what]}" for run, what in left if _is_final(run, what)}
    for work in (each.attempt for each in ledger.select(Applied) if each.attempt.undo is not None):
        is_lost = work.receipt not in settled and work.key not in trial.reports.listed
        if is_lost and not _may_be_deleted(trial, work) and not _predates_debts(ledger, work):
            yield f"{work.name} {work.what} with the key {work.key} is neither final, undone nor listed"


def completed_runs_stand(trial: Trial) -> Iterator[str]:
    """No execution completes on the strength of a reversed effect, unless its preview as a fork has warned of that."""
    undos, reruns = _list_undone(trial.ledger), trial.ledger.select(Reran)
    warned = {each.new.family for each in reruns if each.preview and FORK_WARNING in "".join(each.preview.notes)}
    for run in trial.ledger.list_newest():
        for what, (receipt, _) in run.diary.results.items() if run.head.status == "completed" else ():
            is_undone = receipt in undos and (receipt.partition(" ")[2].startswith(run.id) or run.family not in warned)
            if is_undone and _locate_block(what, run.diary.failed) is None:
                yield f"{run.id} has completed with {receipt}, which was undone"


LAWS = (cleanups_run, cleanups_come_last, undos_run_in_reverse, debts_are_paid_or_listed, completed_runs_stand)


def _list_undone(ledger: Ledger) -> set[str | None]:
    """Return the receipts whose undo has had its effect."""
    return {each.attempt.undoes for each in ledger.select(Applied)}


def _was_in_doubt(trial: Trial, work: Attempt, cleanup: Attempt) -> bool:
    """Return whether the step may have begun before the cleanup, and was undone or is listed for its due undo.

    Rules before 8 record no waits, so they take each step that a lost worker has called for begun.
    """
    ledger, runs = trial.ledger, trial.ledger.list_runs(work.execution_id)
    had_begun = any(each.key == work.key and each.at <= cleanup.at for each in ledger.select(Attempt))
    had_begun |= any(work.key in each.just_begun for each in ledger.select(Killed))
    is_due = work.undo is not None and not all(_stands(run, work.what) for run in runs)
    is_settled = work.receipt in _list_undone(ledger) or (is_due and work.key in trial.reports.listed)
    return is_settled and (had_begun or not all(run.rules.keeps_debts for run in runs))


def _was_cut_off(ledger: Ledger, work: Attempt, cleanup: Attempt) -> bool:
    """Return whether the operator has terminated the child in which the attempt was already under way."""
    runs = (run for run in ledger.runs.values() if run.is_child and run.end.get("by") == "terminate")
    return work.at <= cleanup.at and any(run.id != cleanup.execution_id and run.has_step(work.key) for run in runs)


def _was_rerun_alone(ledger: Ledger, work: Attempt, cleanup: Attempt) -> bool:
    """Return whether the operator has rerun the work's child against a warning, after the call of the cleanup.

    The cleanup may still have waited for a rate or a place, so that its first attempt came after the rerun.
    """
    calls = (each for each in ledger.select(Recorded) if each.effect == cleanup.effect and not each.is_result)
    called_at = max((each.at for each in calls if each.at <= cleanup.at), default=cleanup.at)
    for rerun in ledger.select(Reran):
        has_work = work.execution_id.startswith(rerun.new.id) and not cleanup.execution_id.startswith(rerun.new.id)
        if _was_warned(rerun) and has_work and called_at <= rerun.at <= work.at:
            return True
    return False


def _was_warned(rerun: Reran) -> bool:
    """Return whether the command's preview has printed the warning. With relatives, it prints another summary."""
    action = rerun.action.action
    if rerun.preview is None or not isinstance(action, Rerun) or action.relatives:
        return False
    return any(sentence.endswith(MAY_BE_DONE) for sentence in rerun.preview.summary)


def _may_be_deleted(trial: Trial, work: Attempt) -> bool:
    """Return whether the user has let a debt go: by a forced erasure, or by deleting a doubt or a kept payment."""
    forced = {each.subject for each in trial.reports.erasures if each.force}
    runs = (run for run in trial.ledger.list_runs(work.execution_id) if run.is_deleted)
    return any(
        run.head.subject in forced or work.what not in run.diary.results or _stands(run, work.what) for run in runs
    )


def _predates_debts(ledger: Ledger, work: Attempt) -> bool:
    """Return whether rules before 0.4.0 drop this undo, and list nothing.

    They do if the step has no result, or its run was ended from outside. A success makes unreceived steps final, too.
    """
    runs = (run for run in ledger.list_runs(work.execution_id) if work.key in run.read_keys().values())
    return any(
        not run.rules.keeps_debts
        and (run.was_cut_short or work.what not in run.read_results() or _stands(run, work.what))
        for run in runs
    )


def _is_final(run: Run, what: str) -> bool:
    """Return whether a step needs no listing. A return doesn't prove that for an item that has failed."""
    is_kept = (
        run.rules.keeps_debts and _locate_block(what, run.diary.in_vain) and not _locate_block(what, run.diary.final)
    )
    return _stands(run, what) and not is_kept


def _stands(run: Run, what: str) -> bool:
    """Return whether the step's run or block has succeeded, so that Loom must not undo the step."""
    has_succeeded = run.head.status in ("completed", "continued") or _locate_block(what, run.diary.final)
    return bool(has_succeeded) and _locate_block(what, run.diary.failed) is None


def _locate_block(place: str, blocks: set[str]) -> str | None:
    """Return the innermost of these blocks that has the place."""
    return max((block for block in blocks if is_within(place, block)), key=len, default=None)


def _is_undone_by(work: Attempt, cleanup: Attempt) -> bool:
    return work.execution_id.startswith(cleanup.execution_id) and is_within(work.place, cleanup.cleans)


def _may_go_on(ledger: Ledger, work: Attempt, cleanup: Attempt) -> bool:
    """Return whether the program has let the work go on."""
    return any(is_within(work.place, place) and is_within(place, cleanup.cleans) for place in ledger.spared)
