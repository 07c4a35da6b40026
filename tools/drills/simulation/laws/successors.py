"""Laws about an id that runs use one after another."""

from __future__ import annotations

from collections.abc import Iterator

from loom.kernel.model.events import EventKind
from loom.kernel.model.heads import Status
from tools.drills.simulation.errands import BEGAN, Asked, list_errands
from tools.drills.simulation.ledger import ERRAND, Claimed
from tools.drills.simulation.trials import Trial


def one_run_at_a_time(trial: Trial) -> Iterator[str]:
    """No run of an id gets a worker before the last one has ended, and each ends."""
    for claim in trial.ledger.select(Claimed):
        if claim.run.head.workflow == ERRAND and any(run.head.workflow == ERRAND for run in claim.open):
            yield f"{claim.run.id} got a worker beside another run of its id"
    yield from (f"{run.head.execution_id} never ended" for run in list_errands(trial.ledger) if not run.head.ended)


def a_repeat_makes_no_second_run(trial: Trial) -> Iterator[str]:
    """A start that is repeated gets the same run, also after later ones and after retention."""
    chains: dict[str, int | None] = {}
    for each in trial.ledger.select(Asked):
        if chains.setdefault(each.key, each.chain) != each.chain:
            yield f"the repeat of {each.key} got another run"


def messages_pass_from_run_to_run(trial: Trial) -> Iterator[str]:
    """Each message with `again` is read once and in order, or still waits in the last run, which says so."""
    sent = list(dict.fromkeys(each.key for each in trial.ledger.select(Asked) if each.chain is None))
    runs = (run for run in list_errands(trial.ledger) if run.head.rerun_as is None)  # a rerun has a copy of the log
    logs = [event for run in runs for event in run.events]
    receipts = sorted((each for each in logs if each.kind == EventKind.MESSAGE_CONSUMED), key=lambda e: e.recorded_at)
    read = [each.payload.parse()["message_id"] for each in receipts]
    if read != sent[: len(read)] or len(sent) - len(read) != trial.reports.waiting_errands:
        yield f"{sent} were sent, {read} were read, and {trial.reports.waiting_errands} are reported"


def the_last_debounced_start_counts(trial: Trial) -> Iterator[str]:
    """A run has the arguments of the last debounced start that has got it. Unless it is cancelled, it begins."""
    firsts = {each.key: each.chain for each in trial.ledger.select(Asked) if each.is_debounced}
    last_keys = {chain: key for key, chain in firsts.items()}
    for run in list_errands(trial.ledger):
        began = [event.kind.removeprefix(BEGAN) for event in run.events if event.kind.startswith(BEGAN)]
        wanted = last_keys.get(run.head.incarnation)
        if wanted and began != [wanted] and (began or run.head.final_status is not Status.CANCELLED):
            yield f"the last start of {run.id} was {wanted}, but it began with {began}"


LAWS = (one_run_at_a_time, a_repeat_makes_no_second_run, messages_pass_from_run_to_run, the_last_debounced_start_counts)
