"""The reasons for steps that wait for a budget."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from loom.ids import Instant
from loom.kernel.calls import Reason
from loom.kernel.model.budget_waits import list_demands
from loom.kernel.model.heads import Head
from loom.kernel.model.parks import Wait
from loom.kernel.rules.budgets import describe
from loom.kernel.store.budgets import Room
from loom.kernel.store.view import View
from loom.kernel.text.budgets import format_shortage


def list_shortages(view: View, head: Head, waits: Iterable[Wait], now: Instant) -> Iterator[Reason]:
    """Yield `budget` for each wait that needs an operator, and `budget-held` for one that may end by itself."""
    for demand in list_demands(waits):
        if row := view.budget(head.namespace, demand.budget_id):
            state = describe(view, row, now)
            code = "budget" if Room.of(state).is_used_up(demand) and not demand.raises else "budget-held"
            since = head.status_at if head.waits else None
            yield Reason(code=code, key=row.id, since=since, detail=format_shortage(state, demand.amount))
