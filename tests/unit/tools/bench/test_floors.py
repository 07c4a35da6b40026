"""Measurements are judged by their floors."""

from __future__ import annotations

from dataclasses import replace

import pytest

from tools.bench.targets.floors import TARGETS, Target, list_failures
from tools.bench.targets.measurements import Series
from tools.bench.targets.report import format_targets

SERIES = {"append": Series([30, 90, 40]), "pgbench": Series([100, 100, 200])}
RATIO = Target(measured="append", beside="pgbench", floor=0.4, reason="Appends are frequent.")
CEILING = Target(measured="append", floor=30, is_ceiling=True, reason="Appends are costly.")


def test_ratio_is_the_median_of_the_rounds() -> None:
    """Noise affects both calls of a round alike, so each round has a ratio of its own."""
    assert RATIO.compute_ratio(SERIES) == 0.3
    assert CEILING.compute_ratio(SERIES) == 40


@pytest.mark.parametrize(("target", "reached", "missed"), [(RATIO, 0.4, 0.39), (CEILING, 30, 31)])
def test_value_beyond_its_floor_is_missed(target: Target, reached: float, missed: float) -> None:
    """A floor is reached by an equal value, and not by a worse one."""
    assert target.is_reached(reached)
    assert not target.is_reached(missed)


@pytest.mark.parametrize(("target", "reached", "missed"), [(RATIO, 0.2, 0.19), (CEILING, 60, 61)])
def test_short_form_allows_twice_as_much(target: Target, reached: float, missed: float) -> None:
    """The short form fails only below half of a floor, because it also runs on noisy machines."""
    assert target.is_reached(reached, 1 / 2)
    assert not target.is_reached(missed, 1 / 2)


def test_a_missed_floor_fails_a_run_and_a_missed_goal_does_not():
    """The ratio is 0.3, which is half of 0.6."""
    floor = replace(RATIO, floor=0.61)

    assert list_failures([floor], SERIES) == ["append / pgbench"]
    assert list_failures([replace(floor, is_goal=True), replace(floor, floor=0.6)], SERIES) == []


def test_goals_are_printed_and_counted_apart_from_floors():
    """Each miss comes with its reason."""
    text = format_targets([replace(RATIO, floor=0.3), replace(CEILING, is_goal=True)], SERIES)

    assert "goal: at most 30" in text
    assert text.splitlines()[-2:] == [
        "1 of 1 floors and 0 of 1 goals reached.",
        "- Missed goal, append: Appends are costly.",
    ]


def test_no_ratio_has_two_floors():
    """The lower one would mean nothing."""
    names = [target.name for target in TARGETS if not target.is_goal]

    assert len(names) == len(set(names))
