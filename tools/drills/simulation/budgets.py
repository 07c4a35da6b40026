"""The budgets of a story, and a treasurer who raises those that Loom lists as used up."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass

import loom
from loom.kernel import calls as c
from tools.drills.simulation.ledger import Entry, Ledger, family_of

RESERVED, USED = 2, 1  # by each attempt
RAISE = 3
LOOK_S = 70.3  # longer than the deadline of a cancel


@dataclass(frozen=True, kw_only=True, eq=False)
class Raised(Entry):
    """The treasurer sets the budget of a family, or with None the one that all share."""

    family: str | None
    amount: int


def declare_budgets(ctx: loom.Context, amount: int) -> None:
    """Declare both budgets at the top of a family, so that children have to inherit them."""
    if ctx.execution_id == family_of(ctx.execution_id):
        ctx.budget(amount, "coins")
        ctx.budget(2 * amount, "coins", name="shop")


async def raise_budgets(client: loom.Client, ledger: Ledger) -> None:
    """Raise each used-up budget a little, until this is cancelled."""
    while True:
        await asyncio.sleep(LOOK_S)
        for need in (await client.store.ask(c.ListNeeds())).items:
            if need.code == "budget":
                place = {"namespace": need.namespace, "budget_id": need.key}
                (state,) = (await client.store.ask(c.ListBudgets(**place))).items
                amount = int(state.amount) + RAISE
                ledger.add(Raised(family=state.execution_id and family_of(state.execution_id), amount=amount))
                await client.store.ask(c.SetBudget(**place, amount=str(amount)))
