"""Forced races for one budget on Postgres, in different orders of their statements."""

import pytest

from tools.drills.schedules.mutants import MUTANTS, NoBudgetLock
from tools.drills.schedules.plays import explore, run_server

UNLOCKED = [mutant for mutant in MUTANTS if mutant.hook is NoBudgetLock]


async def test_each_race_has_the_outcome_of_one_order_or_the_other(postgres):
    """I73: two reservations, a settlement and a park, and a raise and a settlement."""
    async with run_server(postgres) as server:
        found = [await explore(server, mutant.meetings[0], most=20) for mutant in UNLOCKED]

    assert [(each.violations, len(each.outcomes)) for each in found] == [([], 2)] * 3


@pytest.mark.parametrize("mutant", UNLOCKED, ids=lambda mutant: mutant.name)
async def test_each_race_goes_wrong_without_the_lock(postgres, mutant):
    """Negative control for the races."""
    assert await mutant.violation(postgres)
