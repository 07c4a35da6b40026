"""The law of erasures. All others hold for erased executions, too."""

from __future__ import annotations

from collections.abc import Iterator

from tools.drills.simulation.trials import Trial


def erasures_take_all_and_no_more(trial: Trial) -> Iterator[str]:
    """An erasure deletes each run of its subject or names it, terminates none without `force`, and deletes no other."""
    for receipt in trial.reports.erasures:
        named = {each.name for each in receipt.remnants}
        may_wait = any(each.kind == "delayed" or "has failed since" in each.why for each in receipt.remnants)
        if receipt.state != "done" and not may_wait:
            yield f"the erasure of {receipt.subject} is still {receipt.state}: {receipt.remnants}"
        for run in trial.ledger.runs.values():
            began_at = trial.ledger.runs[run.head.root].head.created_at
            is_covered = run.head.subject == receipt.subject and began_at <= receipt.requested_at
            if is_covered and not run.is_deleted and run.head.execution_id not in named:
                yield f"{run.id} remains after the erasure of {receipt.subject}, and nothing says so"
            if not is_covered and run.is_deleted and not trial.story.keep:
                yield f"the erasure of {receipt.subject} has deleted {run.id}"
            if not receipt.force and run.end.get("by") == "terminate" and receipt.id in (run.end.get("reason") or ""):
                yield f"the erasure of {receipt.subject} has terminated {run.id}"


LAWS = (erasures_take_all_and_no_more,)
