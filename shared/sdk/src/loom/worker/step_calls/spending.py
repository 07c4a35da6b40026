"""The amounts that one attempt has reserved and spent, by unit."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from fractions import Fraction
from numbers import Integral, Real

from loom.errors import Fatal
from loom.kernel.model.budgets import DIGITS, write_amount
from loom.misuse import as_misuse

Amount = float | Decimal

_CEILING = 10 ** (DIGITS - 6)  # leaves room for the sum of an attempt's reports


class BudgetMisuse(Fatal, ValueError):
    """A budget, reservation or report that Loom can't use. A further attempt would only spend more."""


@dataclass(slots=True, eq=False)
class Spending:
    """The account of one attempt. `units`: the units of its budgets. Any thread may add to `reports`."""

    units: frozenset[str]
    reserved: dict[str, Decimal] = field(default_factory=dict)
    reports: list[dict[str, Decimal]] = field(default_factory=list)

    def count_cost(self, unit: str, *, is_cut_off: bool) -> Fraction:
        """Return what the attempt costs. If it `is_cut_off`, it may have used more than it has reported."""
        reserved = Fraction(self.reserved.get(unit, 0))
        reported = [Fraction(report[unit]) for report in self.reports if unit in report]
        total = sum(reported, Fraction())
        return max(total, reserved) if is_cut_off or not reported else total


def refuse(text: str) -> BudgetMisuse:
    """Return the error that fails a step at once, and blocks its execution."""
    return as_misuse(BudgetMisuse(text))


def read_amounts(amounts: object, subject: str) -> dict[str, Decimal]:
    """Return exact amounts by unit. Raises BudgetMisuse."""
    if not isinstance(amounts, Mapping):
        raise refuse(f'{subject} must have an amount for each unit, such as {{"usd": 0.05}}, not {amounts!r:.80}')
    return {check_unit(unit): read_amount(amount, f"{subject} in {unit}") for unit, amount in amounts.items()}


def read_amount(amount: object, subject: str) -> Decimal:
    """Return an exact amount. A float counts with 15 digits, so `0.1 + 0.2` is 0.3. Raises BudgetMisuse."""
    if isinstance(amount, Real) and not isinstance(amount, bool):
        amount = Decimal(int(amount) if isinstance(amount, Integral) else f"{float(amount):.15g}")
    if not isinstance(amount, Decimal):
        raise refuse(f"{subject} must be an int, a float or a Decimal, not {type(amount).__name__}")
    if not amount.is_finite() or not 0 <= amount <= _CEILING:
        raise refuse(f"{subject} must be from 0 to {_CEILING:.0e}, not {amount}")
    return Decimal(write_amount(amount))


def check_unit(unit: object) -> str:
    """Return the unit. Only lowercase is allowed, or a step in `usd` would silently escape a budget in `USD`."""
    if not isinstance(unit, str) or not unit.isidentifier() or unit != unit.lower() or len(unit) > 64:
        raise refuse(f'a unit must be one word in lowercase, such as "usd" or "gpu_seconds", not {unit!r:.80}')
    return unit
