"""Laws that compare a story with its twin, which lacks a feature that must make no difference.

Embedded stories have no twin. Any further write shifts their polls, so the operator would meet other states.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from unittest.mock import patch

from loom.worker.leases import renewals
from tools.drills.simulation.ledger import Applied, Ledger
from tools.drills.simulation.objects import steady_buckets
from tools.drills.simulation.trials import Trial, play
from tools.drills.simulation.world import LossyBus

FOR_EVER_S = 10**6  # the twin has a retention service too, or its other loops would draw other random pauses


def warm_is_as_cold(trial: Trial) -> Iterator[str]:
    """Workers that keep executions warm have the same effects and ends as those that replay them each time."""
    if trial.story.warm and not trial.story.embedded:
        # Cold workers read more. So other requests would fail, and other leases would share a renewal and its news.
        # A bus would lose other hints, and the sweep that replaces a hint comes after the operator's next action.
        steady_bus = patch.object(LossyBus, "_count_copies", return_value=1)
        with steady_buckets(), steady_bus, patch.object(renewals, "EARLY_SHARE", 0):
            warm, cold = play(trial.story), play(replace(trial.story, warm=False))
        yield from _compare(warm.ledger, cold.ledger, "cold")


def retention_changes_nothing(trial: Trial) -> Iterator[str]:
    """The effects and ends are the same without retention, unless the operator wants something that it has deleted."""
    has_deleted = trial.story.keep and any(run.is_deleted for run in trial.ledger.runs.values())
    if has_deleted and not trial.ledger.met_deleted and not trial.story.embedded:
        yield from _compare(trial.ledger, play(replace(trial.story, keep=FOR_EVER_S)).ledger, "without retention")


LAWS = (warm_is_as_cold, retention_changes_nothing)


def _compare(ledger: Ledger, twin: Ledger, how: str) -> Iterator[str]:
    ours, theirs = _summarize(ledger), _summarize(twin)
    for fact in sorted(ours.keys() | theirs.keys()):
        if ours[fact] != theirs[fact]:
            yield f"{fact}: {ours[fact]} times, but {theirs[fact]} times {how}"


def _summarize(ledger: Ledger) -> Counter[str]:
    effects = (f"{each.attempt.name} {each.attempt.what} had its effect" for each in ledger.select(Applied))
    ends = (f"{run.id} is {run.head.status}" for run in ledger.list_newest() if not run.is_child)
    return Counter([*effects, *ends])
