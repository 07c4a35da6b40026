"""Calls for budgets. All amounts are decimal numbers in strings, such as `"0.0000004"`, so that they are exact."""

from __future__ import annotations

from loom.ids import Credential, ExecutionId, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query
from loom.kernel.model.budgets import Budget


@lenient_dataclass
class BudgetState:
    """A budget with its `id`, `unit` and balance. A shared one has a `name`, and a `key` unless that is confidential.

    `execution_id`: for the budget of a tree, the execution that has declared it.

    `amount`: the `override` of an operator if there is one, or else the amount that code has `declared` last. `spent`:
    the cost of attempts that have ended or were lost. `reserved`: the reservations of running attempts. `waiting`: how
    many executions are parked for it, counted up to 1000.
    """

    id: str
    name: str | None
    key: str | None
    unit: str
    execution_id: ExecutionId | None
    amount: str
    declared: str
    override: str | None
    spent: str
    reserved: str
    waiting: int


@lenient_dataclass
class BudgetsDeclared:
    """`budgets`: all that apply to the execution now."""

    budgets: tuple[Budget, ...]


@strict_dataclass
class DeclareBudgets(Call[BudgetsDeclared]):
    """Put the execution under these `budgets`, with its next runs and the children that it starts from now on.

    Each replaces the one with the same name or chain, and the same unit. This needs the feature gate `replay-7`.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential
    budgets: tuple[Budget, ...]


@strict_dataclass
class Share:
    """An `amount` of the budget `budget_id`."""

    budget_id: str
    amount: str


@lenient_dataclass
class Reserved:
    """`short`: the budgets that have too little left. If there are any, nothing was reserved."""

    short: tuple[BudgetState, ...]


@strict_dataclass
class Reserve(Call[Reserved]):
    """Reserve `shares` of the execution's budgets for one attempt at a step, all or none. An amount of 0 always fits.

    `reservation`: a number that you use once under your token. A retry with it reserves nothing more. Unless you settle
    the reservation while you own the execution, it is spent.

    To wait for room, park on a timer without a time, with the id `~budget BUDGET_ID AMOUNT wait`. With `raise` as its
    last word, the wait also ends when the budget is used up.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential
    reservation: int
    shares: tuple[Share, ...]


@strict_dataclass
class Settlement:
    """The amounts that the attempt with this `reservation` has `used`. They count in full, even beyond the budget.

    A share that isn't reserved, or was settled before, changes nothing.
    """

    reservation: int
    used: tuple[Share, ...]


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


@strict_dataclass
class SetBudget(Call[BudgetState]):
    """Override the `amount` of the budget `budget_id`, and wake the steps that then fit.

    No declaration changes it. Without an amount, the declared one applies again.
    """

    namespace: Namespace
    budget_id: str
    amount: str | None = None


@lenient_dataclass
class BudgetList:
    items: tuple[BudgetState, ...]


@strict_dataclass
class ListBudgets(Query[BudgetList]):
    """List the budgets that apply to `execution_id`, or else the shared ones, in the order of their ids.

    `name`: only those with this name. `budget_id`: only this one, shared or not. `after`: the last id of the page
    before.
    """

    namespace: Namespace
    execution_id: ExecutionId | None = None
    name: str | None = None
    budget_id: str | None = None
    after: str | None = None
    limit: int = 100
