"""Stories that begin with the logs of an earlier release, and get today's rules for new runs in the middle."""

from __future__ import annotations

from dataclasses import replace
from random import Random

from loom.kernel.model.replay_rules import REPLAY
from tools.drills.simulation import programs as p
from tools.drills.simulation import stories as s

SHARE = 0.3
EARLIER = [1, 2, 3, 4, *range(7, REPLAY)]
"""Every set of rules before today's."""


def add_upgrade(story: s.Story) -> s.Story:
    """Give some stories earlier rules, the newer ones more often. Their programs get more undos."""
    rng = Random(f"upgrade 71425 {story.seed}")  # with another text, some mutants need new seeds
    if rng.random() >= SHARE:
        return story
    oldest = [number for number in EARLIER if number <= 8]
    (rules,) = rng.choices(oldest, weights=oldest)
    if rules == 8:  # later numbers share these stories, so that a new number leaves the other seeds as they are
        rules = Random(f"later rules {story.seed}").choice([number for number in EARLIER if number >= 8])
    awaits_all = rules >= 8 and rng.random() < 0.5
    actions = [_extend(each, rng) if isinstance(each, s.Start) else each for each in story.actions]
    first = next(place for place, action in enumerate(actions) if isinstance(action, s.Start))
    for part in ["replay"] if awaits_all or rng.random() < 0.5 else ["replay", "unawaited"]:
        actions.insert(rng.randint(first + 1, len(actions)), s.TurnOn(part, after=rng.choice((0, 1, 3, 6, 20))))
    return replace(story, actions=tuple(actions), rules=rules, awaits_all=awaits_all)


def _extend(start: s.Start, rng: Random) -> s.Start:
    body = list(start.body)
    for part in (p.Step(takes=rng.choice((0, 3, 8)), undo=""), p.Leave(undo=rng.choice((None, None, "")))):
        if rng.random() < 0.5:
            body.insert(rng.randint(0, len(body)), part)
    return replace(start, body=tuple(body))
