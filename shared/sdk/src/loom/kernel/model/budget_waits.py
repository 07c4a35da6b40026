"""The wait of a step for room in a budget. It is a timer without a time, because older clients reject a new kind."""

from __future__ import annotations

import re
from collections.abc import Iterable
from fractions import Fraction
from typing import NamedTuple

from loom.kernel.model.budgets import AMOUNT_PATTERN, ID_PATTERN, write_amount
from loom.kernel.model.parks import Timer, TimerWait, Wait

WAIT_PREFIX = "~budget "
HINT_KIND = "budget"  # among the `wait_kinds` of a hint: the park's wait for a budget is over

_WAIT_ID = re.compile(rf"{WAIT_PREFIX}({ID_PATTERN}) ({AMOUNT_PATTERN}) (wait|raise)")


class Demand(NamedTuple):
    """The amount that a waiting step needs of a budget. If it `raises`, it fails once the budget is used up."""

    budget_id: str
    amount: Fraction
    raises: bool

    @classmethod
    def parse(cls, wait_id: str) -> Demand | None:
        """Return the demand in the id of a wait, or None."""
        found = _WAIT_ID.fullmatch(wait_id)
        return None if found is None else cls(found[1], Fraction(found[2]), found[3] == "raise")

    @property
    def wait(self) -> TimerWait:
        then = "raise" if self.raises else "wait"
        return TimerWait(id=f"{WAIT_PREFIX}{self.budget_id} {write_amount(self.amount)} {then}", timer=Timer())


def demand_of(wait: Wait) -> Demand | None:
    """Return the demand if this is a wait for a budget, or None."""
    demand = Demand.parse(wait.id)
    return demand if demand is not None and demand.wait == wait else None


def list_demands(waits: Iterable[Wait]) -> list[Demand]:
    """Return the demands among these waits."""
    return list(filter(None, map(demand_of, waits)))
