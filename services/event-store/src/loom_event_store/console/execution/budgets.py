"""The budgets that apply to an execution, with their balances."""

from __future__ import annotations

from collections.abc import Iterable

from htpy import Element, Node, meter, td, tr

from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.text.budgets import format_holder, format_source
from loom_event_store.console.buttons import SET_BUDGET, Buttons
from loom_event_store.console.visit import Visit
from loom_servicekit.pages.parts import show_card, show_table

_COLUMNS = ("Budget", "Used", ">Spent", ">Reserved", ">Amount", ">Waiting", "Set by")


async def read_budgets(visit: Visit, head: Head) -> Node:
    """Return the card, or None without a call if the execution has no budgets."""
    if not head.budgets:
        return None
    listed = await visit.store.ask(c.ListBudgets(namespace=head.namespace, execution_id=head.execution_id))
    buttons = Buttons(visit.request)
    rows = (
        (state, buttons.link(SET_BUDGET, head.namespace, "Change", id=head.execution_id, key=state.id))
        for state in listed.items
    )
    return show_card("Budgets", show_balances(rows), id="budgets")


def show_balances(rows: Iterable[tuple[c.BudgetState, Node]]) -> Element:
    """Return a table of budgets, each with its button."""
    return show_table("Budgets", _COLUMNS, (_show_balance(state, button) for state, button in rows))


def _show_balance(state: c.BudgetState, button: Node) -> Element:
    numbers = state.spent, state.reserved, f"{state.amount} {state.unit}", state.waiting
    return tr(id=f"budget-{state.id}")[
        td[format_holder(state)],
        td[meter(value=state.spent, max=state.amount, aria_label=f"Spent {state.unit}")],
        [td(".number")[number] for number in numbers],
        td[format_source(state), " ", button],
    ]
