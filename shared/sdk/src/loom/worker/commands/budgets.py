"""The budgets that a workflow function declares. Budgets aren't commands, so a deploy may add or change them."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Literal
from uuid import UUID

from loom.kernel.model.budgets import Budget, make_shared_id, make_tree_id, write_amount
from loom.kernel.model.heads import Head
from loom.worker.commands.commands import BeginChild, Commands, RunStep
from loom.worker.commands.names import NAME_CHARS_MAX
from loom.worker.step_calls.spending import Amount, check_unit, read_amount, refuse

Key = str | int | UUID


class Declarations:
    """The last call of `ctx.budget` for each name and unit."""

    def __init__(self, commands: Commands) -> None:
        self.are_new = False  # since the last `take`
        self._commands = commands
        self._budgets: dict[tuple[str | None, str], Budget] = {}

    def add(self, amount: Amount, unit: str, name: str | None, key: Key | None, then: Literal["wait", "raise"]) -> None:
        """Remember a budget. Raises ValueError for a bad argument, and RuntimeError outside the workflow function."""
        self._commands.branch()
        text = str(key) if isinstance(key, int | UUID) else key
        _check_options(name, text, then)
        exact, unit = write_amount(read_amount(amount, "the amount of a budget")), check_unit(unit)
        id = "" if name is None else make_shared_id(name, text, unit)  # `take` knows the tree
        budget = Budget(id=id, unit=unit, amount=exact, name=name, key=text, then=then)
        if self._budgets.get((name, unit), budget).id != id and self._is_busy():
            raise refuse(
                f"the budget {name} can't get another key while other tasks or steps are under way, because these "
                "would spend from it: await them first, or give each key a child workflow"
            )
        self._budgets[name, unit], self.are_new = budget, True
        self._commands.loop.has_budgets = True

    def take(self, head: Head, *, hides_keys: bool) -> Iterator[Budget]:
        """Yield the budgets in the form for the store, and reset `are_new`."""
        self.are_new = False
        for budget in self._budgets.values():
            if budget.name is None:
                yield replace(budget, id=make_tree_id(head.root, head.chain, budget.unit), chain=head.chain)
            else:
                yield replace(budget, key=None) if hides_keys else budget

    def _is_busy(self) -> bool:
        spenders = (each for each in self._commands.by_id.values() if isinstance(each.request, RunStep | BeginChild))
        return len(self._commands.loop.list_tasks()) > 1 or any(each.open for each in spenders)


def _check_options(name: object, key: object, then: object) -> None:
    if then not in ("wait", "raise"):
        raise refuse(f'then must be "wait" or "raise", not {then!r}')
    if name is None and key is not None:
        raise refuse('a budget with a key needs a name: write, for example, name="tenant"')
    for option, text in (("name", name), ("key", key)):
        if text is not None and not (isinstance(text, str) and 0 < len(text) <= NAME_CHARS_MAX and text.isprintable()):
            raise refuse(f"the {option} of a budget must be a text of 1 to {NAME_CHARS_MAX} printable characters")
