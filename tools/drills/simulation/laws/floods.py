"""Laws about floods: their neighbours get a turn, and a hand-back loses and repeats nothing."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from tools.drills.simulation.floods import PLACES, STEP_S, Arrived, Poured, list_floods
from tools.drills.simulation.stories import KillWorker, PauseQueue
from tools.drills.simulation.trials import Trial
from tools.drills.simulation.world import LEASE_MS

ROUNDS_MAX = 3  # of steps in all places: during a pause between two polls, and the turns of other groups


def nobody_starves(trial: Trial) -> Iterator[str]:
    """Only a few rounds of a flood's steps overtake a neighbour, and every flood completes.

    A pause of the queue adds its length, and a kill the lease under which the dead worker may hold the neighbour.
    """
    story, poured = trial.story, trial.ledger.select(Poured)
    held_s = sum(each.seconds for each in story.actions if isinstance(each, PauseQueue))
    held_s += _count_kills(trial) * LEASE_MS / 1000
    most = story.workers * PLACES * (ROUNDS_MAX + held_s / STEP_S)
    for run in list_floods(trial.ledger):
        if run.head.status != "completed":
            yield f"{run.id} is {run.head.display_status}"
    for arrival in trial.ledger.select(Arrived):
        later = [each.execution_id for each in poured if each.at >= arrival.at]
        if (ahead := [*later, arrival.execution_id].index(arrival.execution_id)) > most:
            yield f"{ahead} steps have overtaken {arrival.execution_id}"


def floods_repeat_no_step(trial: Trial) -> Iterator[str]:
    """A step of a flood only begins again if its worker was killed, with the running steps and those just before."""
    begun = Counter((each.execution_id, each.number) for each in trial.ledger.select(Poured))
    if (repeats := begun.total() - len(begun)) > 2 * PLACES * _count_kills(trial):
        yield f"{repeats} steps have begun again"


LAWS = (nobody_starves, floods_repeat_no_step)


def _count_kills(trial: Trial) -> int:
    return sum(isinstance(each, KillWorker) for each in trial.story.actions)
