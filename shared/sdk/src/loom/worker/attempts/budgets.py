"""Reservations for the attempts of an execution that has budgets, and their settlements."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from itertools import count
from typing import Any

from loom.errors import LoomError
from loom.ids import Credential
from loom.kernel import calls as c
from loom.kernel.model.budget_waits import Demand
from loom.kernel.model.budgets import Budget, write_amount
from loom.kernel.store.budgets import Room
from loom.kernel.text.budgets import format_budget, format_shortage
from loom.worker.attempts.rates import Unanswered
from loom.worker.commands.commands import StepCommand
from loom.worker.step_calls.spending import Spending, refuse

Ask = Callable[[c.Reserve], Coroutine[Any, Any, c.Reserved]]


class NoRoom(Exception):
    """The attempt hasn't begun, because the budget `state` has too little left. This doesn't count as an attempt."""

    def __init__(self, state: c.BudgetState, demand: Demand) -> None:
        super().__init__(format_shortage(state, demand.amount))
        self.state = state
        self.demand = demand
        self.is_used_up = Room.of(state).is_used_up(demand)
        self.is_final = self.is_used_up and demand.raises


@dataclass(slots=True, eq=False)
class Reservation:
    """The reservation of one attempt. `request` outlives a cancel, so that an unused reservation is given back."""

    number: int
    spending: Spending
    budgets: tuple[Budget, ...] = ()
    request: asyncio.Task[c.Reserved] | None = None


class Reservations:
    """Makes the reservations of one run."""

    def __init__(self, own: Credential, budgets: tuple[Budget, ...], ask: Ask) -> None:
        self.budgets = budgets
        self.asking = asyncio.Lock()  # take it to change `budgets`
        self.admitted: dict[StepCommand, Demand] = {}  # steps whose wait is over, and that haven't asked again yet
        self._own = own
        self._ask = ask
        self._numbers = count()

    def open(self) -> Reservation:
        """Return an empty reservation for a new attempt."""
        return Reservation(next(self._numbers), Spending(frozenset(budget.unit for budget in self.budgets)))

    async def take(self, reservation: Reservation, step: StepCommand, amounts: dict[str, Decimal]) -> None:
        """Reserve these amounts by unit. Raises NoRoom, Unanswered, and BudgetMisuse if they could never fit."""
        reservation.spending.reserved = amounts
        try:
            short = await self._request(reservation) if any(amounts.values()) else ()
        except LoomError as error:
            raise Unanswered(error) from error
        self.admitted.pop(step, None)
        if short:
            refusals = [self._explain(state, step, Fraction(amounts[state.unit])) for state in short]
            raise max(refusals, key=lambda each: (each.is_final, each.is_used_up))

    async def close(self, reservation: Reservation, *, has_begun: bool, is_cut_off: bool) -> c.Settlement | None:
        """Return the settlement of an attempt that has ended, or None if it has neither reserved nor spent."""
        spending = reservation.spending
        if reservation.request is None and any(spending.units & report.keys() for report in spending.reports):
            await self._request(reservation)
        if reservation.request is None:
            return None
        reserved = await reservation.request
        if reserved.short:
            return None
        used = _list_shares(
            reservation, lambda unit: spending.count_cost(unit, is_cut_off=is_cut_off) if has_begun else 0
        )
        return c.Settlement(reservation=reservation.number, used=used)

    async def _request(self, reservation: Reservation) -> tuple[c.BudgetState, ...]:
        async with self.asking:
            reservation.budgets = self.budgets
            call = c.Reserve(
                namespace=self._own.namespace,
                execution_id=self._own.execution_id,
                credential=self._own,
                reservation=reservation.number,
                shares=_list_shares(reservation, lambda unit: reservation.spending.reserved.get(unit, 0)),
            )
            reservation.request = asyncio.create_task(self._ask(call))
            reservation.request.add_done_callback(lambda task: task.cancelled() or task.exception())  # or it is logged
            return (await asyncio.shield(reservation.request)).short

    def _explain(self, state: c.BudgetState, step: StepCommand, amount: Fraction) -> NoRoom:
        """Return the NoRoom error for this budget.

        Raises BudgetMisuse if the amount could never fit, unless the step is a cleanup. A budget of 0, or a budget that
        an operator has lowered, isn't a mistake in the code.
        """
        whole, is_cleanup = max(Fraction(state.amount), Fraction(state.declared)), step.must_wait()
        if 0 < whole < amount and not is_cleanup:
            raise refuse(
                f"a reservation of {write_amount(amount)} {state.unit} is more than {format_budget(state)} has in all, "
                f"which is {state.amount}: reserve less, or raise the budget and resume the execution"
            )
        raises = any(budget.id == state.id and budget.then == "raise" for budget in self.budgets)
        return NoRoom(state, Demand(state.id, amount, raises and not is_cleanup))


def _list_shares(reservation: Reservation, by_unit: Callable[[str], Fraction | Decimal | int]) -> tuple[c.Share, ...]:
    return tuple(c.Share(budget_id=each.id, amount=write_amount(by_unit(each.unit))) for each in reservation.budgets)
