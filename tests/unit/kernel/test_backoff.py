"""Backoff with full jitter."""

from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from loom.kernel.model.backoff import BASE_MS, CAP_MS, ceiling_ms, full_jitter_ms


def test_ceiling_doubles_up_to_the_cap():
    """The ceiling starts at 200 ms, doubles and is capped at 30 s."""
    assert [ceiling_ms(attempt) for attempt in range(10)] == [
        200,
        400,
        800,
        1_600,
        3_200,
        6_400,
        12_800,
        25_600,
        30_000,
        30_000,
    ]


@pytest.mark.parametrize("attempt", [-1, 10**6, 2**63])
def test_huge_attempt_number_gives_a_valid_delay(attempt):
    """I34: attempts never decrease, so any number of them gives a valid delay."""
    assert BASE_MS <= ceiling_ms(attempt) <= CAP_MS


@settings(max_examples=200, derandomize=True, deadline=None, database=None)
@given(st.integers(0, 40), st.integers(0, 2**32))
def test_delay_is_between_zero_and_the_ceiling(attempt, seed):
    """I37: delays are spread evenly, so that executions that failed together don't retry together."""
    assert 0 <= full_jitter_ms(attempt, Random(seed)) <= ceiling_ms(attempt)


def test_jitter_covers_the_whole_range():
    """Zero and the ceiling both occur, and the mean is in the middle."""
    waits = [full_jitter_ms(0, Random(seed), base_ms=9, cap_ms=9) for seed in range(500)]

    assert set(waits) == set(range(10))
    assert 4 < sum(waits) / len(waits) < 5


def test_same_seed_gives_the_same_delay():
    """`rng` is an argument, so a run can be repeated."""
    assert full_jitter_ms(5, Random(7)) == full_jitter_ms(5, Random(7))
