"""Laws about reruns and forks."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterator

from loom.kernel.model.blocks import BlockCode
from loom.kernel.model.command_ids import name_in
from loom.kernel.model.events import EventKind
from loom.kernel.model.tallies import count_failed
from tools.drills.simulation.ledger import (
    Accepted,
    Answered,
    Applied,
    Attempt,
    Committed,
    Ledger,
    Recorded,
    Reran,
    family_of,
)
from tools.drills.simulation.trials import Trial

OPTIONS = ("workflow", "code_version", "queue", "subject", "group", "priority")


def previews_come_true(trial: Trial) -> Iterator[str]:
    """A step that a preview lists as kept doesn't run again, and one whose key it promises has that key."""
    for rerun in _list_previewed(trial.ledger):
        attempts = _list_attempts(trial.ledger, rerun)
        began = next((each.at for each in trial.ledger.select(Reran) if each.new is rerun.old), 0)
        old_keys = {
            (each.what, each.undoes): each.key
            for each in trial.ledger.select(Attempt)
            if each.execution_id == rerun.old.id and began <= each.at < rerun.at
        }
        kept = {effect.label for effect in rerun.preview.kept}
        renewed = _list_renewed(rerun)
        effects = (*rerun.preview.again, *rerun.preview.behind)
        promised = {effect.label for effect in effects if effect.keeps_key and effect.name not in renewed}
        for attempt in attempts:
            if attempt.what in kept:
                yield f"the preview of {rerun.old.id} keeps {attempt.what}, but it ran again"
            if attempt.what in promised and attempt.key != old_keys.get((attempt.what, attempt.undoes), attempt.key):
                yield f"the preview of {rerun.old.id} promises the old key for {attempt.what}, but it got another"


def previews_warn(trial: Trial) -> Iterator[str]:
    """A preview lists each completed step that runs again, each refund behind its cut, and each unread message."""
    for rerun in _list_previewed(trial.ledger):
        preview = rerun.preview
        warned = (*preview.twice, *preview.asks, *(each for each in preview.again if each.is_undone))
        later = trial.ledger.entries[trial.ledger.entries.index(rerun) :]  # the original of a fork may go on
        unwarned = set(rerun.old.read_results()) - {each.label for each in warned}
        completed = unwarned - {each.what for each in later if isinstance(each, Recorded) and each.run is rerun.old}
        undone = {each.attempt.undoes for each in trial.ledger.select(Applied) if each.at < rerun.at}
        for attempt in _list_attempts(trial.ledger, rerun):
            if attempt.what in completed and attempt.undoes in {None, *undone}:  # a new payment has its own undo
                yield f"{attempt.what} ran again, although the preview of {rerun.old.id} didn't say so"
        unmentioned = set(rerun.old.read_effects().values()) - {each.label for each in preview.after_failure}
        has_failed = (rerun.old.head.ended_at or math.inf) <= rerun.new.head.created_at and rerun.old.end
        for effect in preview.behind if has_failed else ():
            if effect.name == "refund" and effect.label in unmentioned:
                yield f"the preview of {rerun.old.id} doesn't warn of the refund {effect.label}"
        accepted = {each.message_id for each in trial.ledger.select(Accepted) if each.at < rerun.at}
        begin = max(event.seq for event in rerun.new.events if event.kind == EventKind.EXECUTION_RERUN)
        consumed = (
            event.payload.parse() for event in rerun.new.events[begin:] if event.kind == EventKind.MESSAGE_CONSUMED
        )
        if len(accepted & {form["message_id"] for form in consumed}) > len(preview.unread):
            yield f"{rerun.new.id} got more old messages than the {len(preview.unread)} in the preview"


def new_runs_keep_their_options(trial: Trial) -> Iterator[str]:
    """A next run, a rerun and a fork have the options of the run that they come from."""
    pairs = [(rerun.old, rerun.new) for rerun in trial.ledger.select(Reran)]
    pairs += [(trial.ledger.list_runs(run.id)[0], run) for run in trial.ledger.runs.values()]
    for old, new in pairs:
        for option in OPTIONS:
            if getattr(old.head, option) != getattr(new.head, option):
                yield f"a new run of {old.id} has the {option} {getattr(new.head, option)}"
        if old.tags != new.tags:
            yield f"a new run of {old.id} has the tags {new.tags}"


def handled_failures_rest(trial: Trial) -> Iterator[str]:
    """Loom reruns no child whose parent has taken its failure and gone on, unless the operator has named it."""
    reruns = trial.ledger.select(Reran)
    for rerun in reruns:
        if not rerun.old.is_child or rerun.call is None or (rerun.action.named or "").startswith(rerun.old.id):
            continue
        parent_id = rerun.old.id.rpartition("~c")[0]
        if any(each.action is rerun.action and each.old.id == parent_id for each in reruns):
            continue
        for parent in trial.ledger.list_runs(parent_id):
            outcomes = (form for form in parent.read(EventKind.CHILD_OUTCOME) if form["status"] != "completed")
            is_taken = rerun.old.id in {parent.read_children().get(form["key"]) for form in outcomes}
            has_gone_on = parent.head.status in ("completed", "continued") and parent.head.rerun_as is None
            if is_taken and has_gone_on and parent.head.ended_at <= rerun.new.head.created_at:
                yield f"{rerun.old.id} was rerun, although its parent had handled its failure"


def good_items_rest(trial: Trial) -> Iterator[str]:
    """The rerun of a completed batch runs no step of an item that had a result, unless the operator asks for that."""
    told = {family_of(each.execution_id) for each in trial.ledger.select(Answered)}
    for rerun in trial.ledger.select(Reran):
        old, is_named = rerun.old, rerun.is_explicit or (rerun.call and rerun.call.undone)
        if old.head.status != "completed" or not old.head.tally or is_named or rerun.new.family in told:
            continue
        good, failed = (tuple(f"{item}/" for item in items) for items in (old.diary.good, old.diary.in_vain))
        whole = tuple(item for item in good if not any(each.startswith(item) for each in failed))
        for attempt in _list_attempts(trial.ledger, rerun):
            if f"{attempt.what}/".startswith(whole) and attempt.undoes is None:
                yield f"{attempt.what} ran in a rerun of {old.id}, although its item had a result"


def failed_items_are_counted(trial: Trial) -> Iterator[str]:
    """A completed run counts each failure that its maps have collected, and those of its children."""
    for run in trial.ledger.runs.values():
        if run.head.status == "completed":
            theirs = sum(form["tally"][0] for form in run.read(EventKind.CHILD_OUTCOME) if "tally" in form)
            if count_failed(run.head.tally) < len(run.diary.in_vain) + theirs:
                yield f"{run.id} has collected {sorted(run.diary.in_vain)}, but its tally is {run.head.tally}"


def readers_see_each_result_once(trial: Trial) -> Iterator[str]:
    """A reader of all runs gets each recorded result once, although reruns copy them.

    A step at which the operator starts a rerun keeps its key, so one with a transaction records its result again.
    """
    reruns = trial.ledger.select(Reran) if trial.ledger.select(Committed) else []
    for execution_id, events in trial.reports.histories.items():
        starts = sum(each.is_explicit and each.new.id == execution_id for each in reruns)
        results = Counter(
            event.payload["result"]
            for event in events
            if event.kind == EventKind.STEP_COMPLETED
            and event.payload["type"] == "step"
            and "kept" not in event.payload
        )
        for receipt, times in results.items():
            if times - starts > sum(each.receipt == receipt for each in trial.ledger.select(Attempt)) > 0:
                yield f"the events of {execution_id} have the result {receipt} {times} times"


LAWS = (
    previews_come_true,
    previews_warn,
    new_runs_keep_their_options,
    handled_failures_rest,
    good_items_rest,
    failed_items_are_counted,
    readers_see_each_result_once,
)


def _list_previewed(ledger: Ledger) -> list[Reran]:
    return [rerun for rerun in ledger.select(Reran) if rerun.preview is not None]


def _list_renewed(rerun: Reran) -> set[str]:
    """Return the names of the steps about whose keys the new run has asked, if the operator has chosen new keys."""
    waits = (
        wait.get("operator", {}) for form in rerun.new.read(EventKind.EXECUTION_SUSPENDED) for wait in form["waits"]
    )
    asked = {name_in(wait["at"]) for wait in waits if wait.get("actual") == BlockCode.KEY}
    return asked & {name for form in rerun.new.read(EventKind.EXECUTION_RESUMED) for name in form.get("repeat", ())}


def _list_attempts(ledger: Ledger, rerun: Reran) -> Iterator[Attempt]:
    """Yield the attempts of the new run."""
    for entry in ledger.entries[ledger.entries.index(rerun) + 1 :]:
        if isinstance(entry, Reran) and entry.new.id == rerun.new.id:
            return
        if isinstance(entry, Attempt) and entry.execution_id == rerun.new.id:
            yield entry
