"""Measurements are judged by their floors."""

from __future__ import annotations

import pytest

from tools.bench.targets.floors import Target
from tools.bench.targets.measurements import Series

SERIES = {"append": Series([30, 90, 40]), "pgbench": Series([100, 100, 200])}
RATIO = Target(measured="append", beside="pgbench", floor=0.4)
CEILING = Target(measured="append", floor=30, is_ceiling=True)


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
