"""Calls for budgets. All amounts are decimal numbers in strings, such as `"0.0000004"`, so that they are exact."""

from __future__ import annotations

from loom.ids import Credential, ExecutionId, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query
from loom.kernel.model.budgets import Budget


@lenient_dataclass
class BudgetState:
    """A budget with its `id`, `unit` and balance.

    A shared one has a `name`, and a `key` unless that is confidential.
    """

    id: str
    """The id of the budget."""
    name: str | None
    """The name of a shared budget."""
    key: str | None
    """The key of a shared budget, unless it is confidential."""
    unit: str
    """The unit of the budget, such as `usd` or `tokens`."""
    execution_id: ExecutionId | None
    """For the budget of a tree, the execution that has declared it."""
    amount: str
    """The `override` of an operator if there is one, or else the amount that code has `declared` last."""
    declared: str
    """The amount that code has declared last."""
    override: str | None
    """The amount that an operator has set."""
    spent: str
    """The cost of attempts that have ended or were lost."""
    reserved: str
    """The reservations of running attempts."""
    waiting: int
    """How many executions are parked for it, counted up to 1000."""


@lenient_dataclass
class BudgetsDeclared:
    """The response to a declaration of budgets."""

    budgets: tuple[Budget, ...]
    """All that apply to the execution now."""


@strict_dataclass
class DeclareBudgets(Call[BudgetsDeclared]):
    """Put the execution under these `budgets`, with its next runs and the children that it starts from now on.

    Each replaces the one with the same name or chain, and the same unit.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential
    budgets: tuple[Budget, ...]
    """The new or changed budgets."""


@strict_dataclass
class Share:
    """An `amount` of the budget `budget_id`."""

    budget_id: str
    """The id of the budget."""
    amount: str
    """An amount in the budget's unit, as a decimal number in a string."""


@lenient_dataclass
class Reserved:
    """The response to a reservation."""

    short: tuple[BudgetState, ...]
    """The budgets that have too little left. If there are any, nothing was reserved."""


@strict_dataclass
class Reserve(Call[Reserved]):
    """Reserve `shares` of the execution's budgets for one attempt at a step, all or none. An amount of 0 always fits.

    To wait for room, park on a timer without a time, with the id `~budget BUDGET_ID AMOUNT wait`. With `raise` as its
    last word, the wait also ends when the budget is used up.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential
    reservation: int
    """A number that you use once under your token.

    A retry with it reserves nothing more. Unless you settle the reservation while you own the execution, it is spent.
    """
    shares: tuple[Share, ...]
    """The most that the attempt uses of each budget."""


@strict_dataclass
class Settlement:
    """The amounts that the attempt with this `reservation` has `used`. They count in full, even beyond the budget.

    A share that isn't reserved, or was settled before, changes nothing.
    """

    reservation: int
    """The number of the reservation."""
    used: tuple[Share, ...]
    """The amount that the attempt has used of each budget."""


@lenient_dataclass
class Settled:
    """The reservations are settled."""


@strict_dataclass
class Settle(Call[Settled]):
    """Make the `settlements` of attempts whose end gets no event. Send all others with the append of that event."""

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential
    settlements: tuple[Settlement, ...]
    """The reservations to settle, with the amounts that their attempts have used."""


@strict_dataclass
class SetBudget(Call[BudgetState]):
    """Override the `amount` of the budget `budget_id`, and wake the steps that then fit.

    No declaration changes it. Without an amount, the declared one applies again.
    """

    namespace: Namespace
    budget_id: str
    """The id of the budget."""
    amount: str | None = None
    """An amount in the budget's unit, as a decimal number in a string."""


@lenient_dataclass
class BudgetList:
    items: tuple[BudgetState, ...]
    """The budgets, in the order of their ids."""


@strict_dataclass
class ListBudgets(Query[BudgetList]):
    """List the budgets that apply to `execution_id`, or else the shared ones, in the order of their ids."""

    namespace: Namespace
    execution_id: ExecutionId | None = None
    name: str | None = None
    """List only the budgets with this name."""
    budget_id: str | None = None
    """List only the budget with this id, shared or not."""
    after: str | None = None
    """The last id of the page before."""
    limit: int = 100
