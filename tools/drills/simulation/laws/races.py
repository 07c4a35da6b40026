"""Laws about the listener, whose waits for messages lose races."""

from __future__ import annotations

from collections.abc import Iterator

from tools.drills.simulation.ledger import LISTENER
from tools.drills.simulation.races import Heard, Read, Told
from tools.drills.simulation.trials import Trial


def inputs_are_read_or_reported(trial: Trial) -> Iterator[str]:
    """The listener reads each accepted message. Otherwise `loom needs` lists it, or `loom why` counts it."""
    if not trial.story.races:
        return
    head = trial.ledger.list_runs(LISTENER)[-1].head
    if not head.ended:
        yield f"the listener is {head.display_status}"
    heard = [item for item, _ in {(each.item, each.key) for each in trial.ledger.select(Heard)}]
    if len(heard) != len(set(heard)):
        yield f"the listener has acted twice on one of {sorted(heard)}"
    read = {each.item for each in trial.ledger.select(Read)}
    lost = trial.reports.lost_messages
    if both := lost & read:
        yield f"{sorted(both)} are listed as lost, but the listener has read them"
    others = {each.item for each in trial.ledger.select(Told)} - read - lost
    if len(others) != trial.reports.missed_messages:
        yield f"the listener never read {sorted(others)}, but `loom why` counts {trial.reports.missed_messages}"


def right_listeners_have_no_entry(trial: Trial) -> Iterator[str]:
    """If a listener cancels or keeps each wait that loses, nobody has to dismiss anything."""
    if trial.reports.lost_messages and all(race.loser != "abandon" for race in trial.story.races):
        yield f"{sorted(trial.reports.lost_messages)} are listed as lost, although no wait was abandoned"


LAWS = (inputs_are_read_or_reported, right_listeners_have_no_entry)
