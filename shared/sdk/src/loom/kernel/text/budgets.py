"""Sentences about budgets."""

from __future__ import annotations

from fractions import Fraction

from loom.kernel.calls import BudgetState
from loom.kernel.model.budgets import write_amount


def format_budget(state: BudgetState) -> str:
    """Name a budget: `the budget of report-7`, or `the budget "tenant" for acme`."""
    if state.name is None:
        return f"the budget of {state.execution_id}"
    return f'the budget "{state.name}"' + ("" if state.key is None else f" for {state.key}")


def format_shortage(state: BudgetState, amount: Fraction) -> str:
    """Compare a step's reservation with the balance, without the subject of the sentence: the step."""
    reserved = f" and {state.reserved} reserved" if Fraction(state.reserved) else ""
    balance = f"{state.spent} of {state.amount} spent{reserved}"
    return f"needs {write_amount(amount)} {state.unit} from {format_budget(state)}, which has {balance}"
