"""The option `reserve` of steps."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from decimal import Decimal
from inspect import iscoroutinefunction
from typing import Any

from loom.worker.rates import call_as_step
from loom.worker.step_calls.spending import Amount, read_amounts, refuse
from loom.worker.this_step import ThisStep, as_this_step

Reserve = Mapping[str, Amount] | Callable[..., Mapping[str, Amount]]


def read_reserve(option: Reserve | None) -> Reserve | None:
    """Return the option. Raises ValueError for anything but amounts by unit, a plain function or None."""
    if iscoroutinefunction(option):
        raise refuse("reserve can't be an async function: compute the amounts from the step's arguments")
    return option if option is None or callable(option) else read_amounts(option, "reserve")


def count_reservation(
    reserve: Reserve, view: ThisStep, function: Callable[..., Any], args: Any, kwargs: Any
) -> dict[str, Decimal]:
    """Return what this call reserves, in the units that have a budget. Raises the exception of `reserve`."""
    with as_this_step(view):
        given = call_as_step(reserve, function, args, kwargs) if callable(reserve) else reserve
    amounts = read_amounts(given, f"the reservation of step {view.name}")
    return {unit: amount for unit, amount in amounts.items() if unit in view.budgets}


def check_not_nested(reserve: Reserve, view: ThisStep, function: Callable[..., Any], args: Any, kwargs: Any) -> None:
    """Refuse a reservation inside a step, which would keep its own place and reservation while it waits."""
    if view.budgets and any(count_reservation(reserve, view, function, args, kwargs).values()):
        raise refuse(
            f"step {view.name} can't reserve from a budget inside another step: call it from the workflow function, "
            f"or reserve for both in the outer step and call {view.name}.options(reserve=None) there"
        )
