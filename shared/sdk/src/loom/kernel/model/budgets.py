"""Budgets as heads list them, their ids, and exact amounts."""

from __future__ import annotations

import hashlib
import json
import math
from collections.abc import Iterable
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction
from typing import Literal

from loom.ids import Chain, Incarnation, strict_dataclass

BUDGETS_MAX = 32  # of one execution, with those that it inherits
DIGITS = 24  # of an amount, before the point
DECIMALS = 18  # and after it
AMOUNT_PATTERN = rf"[0-9]{{1,{DIGITS}}}(?:\.[0-9]{{1,{DECIMALS}}})?"
ID_PATTERN = "[0-9a-f]{32}"


@strict_dataclass
class Budget:
    """A budget that applies to an execution, and to the execution's children.

    A shared budget has a `name`, and a `key` unless that is confidential. Any other budget has the `chain` of the
    declaring execution instead, and is deleted once that execution and all descendants are deleted.
    """

    id: str
    """Executions of a namespace share the budget that has this id."""
    unit: str
    """The unit of the budget, such as `usd` or `tokens`."""
    amount: str
    """How much of the `unit` their steps may use, as declared in the code."""
    name: str | None = None
    """The name of a shared budget."""
    key: str | None = None
    """The key of a shared budget, unless it is confidential."""
    chain: Chain | None = None
    """For the budget of a tree, the chain that has declared it."""
    then: Literal["wait", "raise"] = "wait"
    """What a step does if the budget is used up."""


def make_shared_id(name: str, key: str | None, unit: str) -> str:
    """Return the id of the budget with this name, key and unit."""
    return _digest(name, key, unit)


def make_tree_id(root: Incarnation, chain: Chain, unit: str) -> str:
    """Return the id of the budget that this chain has for itself and its descendants."""
    return _digest(int(root), int(chain), unit)


def _digest(*parts: object) -> str:
    return hashlib.sha256(json.dumps(parts).encode()).hexdigest()[:32]


def merge_budgets(old: Iterable[Budget], new: Iterable[Budget]) -> tuple[Budget, ...]:
    """Return both. A new one replaces that with the same name or chain, and the same unit."""
    merged = {(each.name, each.chain, each.unit): each for each in (*old, *new)}
    return tuple({each.id: each for each in merged.values()}.values())


def inherit_budgets(budgets: tuple[Budget, ...], *, is_cleanup: bool) -> tuple[Budget, ...]:
    """Return a parent's budgets for its new child. The steps of a cleanup never raise."""
    return tuple(replace(each, then="wait") for each in budgets) if is_cleanup else budgets


def fork_budgets(budgets: Iterable[Budget], root: Incarnation, old: Chain, new: Chain) -> tuple[Budget, ...]:
    """Return the budgets for the fork `new` of the chain `old`. It is in another tree, whose budgets begin anew."""

    def move(budget: Budget, chain: Chain) -> Budget:
        return replace(budget, id=make_tree_id(root, chain, budget.unit), chain=chain)

    return tuple(
        each if each.chain is None else move(each, new if each.chain == old else each.chain) for each in budgets
    )


def write_amount(amount: Fraction | Decimal | int) -> str:
    """Return an amount from 0 as a decimal text. Further decimals than `DECIMALS` are rounded up."""
    whole, part = divmod(math.ceil(Fraction(amount) * 10**DECIMALS), 10**DECIMALS)
    return f"{whole}.{part:0{DECIMALS}}".rstrip("0").removesuffix(".")
