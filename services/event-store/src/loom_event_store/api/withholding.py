"""Responses to writes for callers without the scope `read`. They keep their members, but lose what others wrote."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from loom.kernel import calls as c
from loom.kernel.model.approvals import Approval
from loom.kernel.model.heads import Head
from loom.kernel.model.raw_json import NULL, RawJson
from loom.wire.scopes import Scope
from loom_servicekit.access.judge import Caller


def withhold(call: Any, answer: Any, caller: Caller | None) -> Any:
    """Return the response to a write as this caller may see it."""
    reduce = _REDUCERS.get(type(answer))
    if reduce is None or caller is None:
        return answer
    readers = Scope.READ | Scope.WORK if isinstance(answer, c.BudgetState) else Scope.READ  # as for their lists
    return answer if caller.scope_in(call.namespace) & readers else reduce(answer)


def _reduce_approval(approval: Approval) -> Approval:
    return replace(approval, show=NULL, schema=RawJson("{}"), problem=None)


def _reduce_schedule(shown: c.ShownSchedule) -> c.ShownSchedule:
    """The store has left out the input."""
    start = replace(shown.schedule.start, group=None, subject=None)
    schedule = replace(shown.schedule, start=start, note=None, fault=None, changed_by=None)
    return replace(shown, schedule=schedule, trouble=None)


def _reduce_head(head: Head) -> Head:
    """Waits have the keys of messages, and the error of a block."""
    return replace(head, group=None, subject=None, failure=None, waits=(), budgets=())


def _reduce_pins(pins: c.Pins) -> c.Pins:
    return replace(pins, items=tuple(replace(pin, reason="") for pin in pins.items))


def _reduce_budget(budget: c.BudgetState) -> c.BudgetState:
    """Clients parse the amounts, so these can't be empty."""
    balance = replace(budget, amount=budget.override or "0", declared="0", spent="0", reserved="0", waiting=0)
    return replace(balance, name=None, key=None, execution_id=None)


_REDUCERS: dict[type[Any], Callable[[Any], Any]] = {
    Approval: _reduce_approval,
    c.ShownSchedule: _reduce_schedule,
    Head: _reduce_head,
    c.Pins: _reduce_pins,
    c.BudgetState: _reduce_budget,
}
