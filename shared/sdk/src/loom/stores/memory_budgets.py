"""The part of the store in memory that budgets read and write."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import MutableMapping
from dataclasses import replace

from loom.ids import Incarnation, Instant, Namespace, Token
from loom.kernel.model.heads import Head, Status
from loom.kernel.store.budgets import BudgetRow, ForgetBudgets, ReservationRow, WaitRow, WriteBudget
from loom.kernel.store.turns import cut_in_turns


class BudgetRows:
    """The tables of budgets, with the methods of `BudgetView`. `Rows` inherits them."""

    heads: MutableMapping[int, Head]

    def __init__(self) -> None:
        super().__init__()
        self.budget_rows: dict[tuple[Namespace, str], BudgetRow] = {}
        self.reservation_rows: set[ReservationRow] = set()
        self.budget_waits: dict[tuple[Incarnation, str, bool], WaitRow] = {}

    @abstractmethod
    def head_of(self, incarnation: Incarnation) -> Head | None: ...

    def budget(self, namespace: Namespace, id: str) -> BudgetRow | None:
        return self.budget_rows.get((namespace, id))

    def shared_budgets(self, namespace: Namespace, name: str | None, after: str, limit: int) -> tuple[BudgetRow, ...]:
        rows = (row for _, row in sorted(self.budget_rows.items()) if row.namespace == namespace and row.id > after)
        return tuple(row for row in rows if row.name is not None and name in (None, row.name))[:limit]

    def watched_budgets(self, limit: int) -> tuple[BudgetRow, ...]:
        watched = sorted(item for item in self.budget_rows.items() if item[1].is_watched)
        return tuple(
            row
            for address, row in watched
            if any(wait.raises or wait.amount <= float(row.free) for wait, _ in self._list_open_waits(*address))
        )[:limit]

    def own_reservations(self, incarnation: Incarnation, token: Token) -> tuple[ReservationRow, ...]:
        return tuple(row for row in self.reservation_rows if (row.incarnation, row.token) == (incarnation, token))

    def held_amounts(self, namespace: Namespace, id: str, now: Instant) -> tuple[str, ...]:
        rows = (row for row in self.reservation_rows if (row.namespace, row.budget_id) == (namespace, id))
        return tuple(row.amount for row in rows if (head := self._locate_holder(row)) and head.holds_lease(now))

    def fitting_waiters(self, namespace: Namespace, id: str, free: float, limit: int) -> tuple[Head, ...]:
        return tuple(head for wait, head in self._list_open_waits(namespace, id) if wait.amount <= free)[:limit]

    def raising_waiters(self, namespace: Namespace, id: str, limit: int) -> tuple[Head, ...]:
        return tuple(head for wait, head in reversed(self._list_open_waits(namespace, id)) if wait.raises)[:limit]

    def budget_waiters(self, namespace: Namespace | None, limit: int) -> tuple[Head, ...]:
        addresses = {(wait.namespace, wait.budget_id) for wait in self.budget_waits.values()}
        wanted = (address for address in sorted(addresses) if namespace in (None, address[0]))
        waits = ((address, head) for address in wanted for _, head in self._list_open_waits(*address))
        return tuple(head for _, head in cut_in_turns(waits, lambda each: each[0], limit))

    def count_budget_waiters(self, namespace: Namespace, id: str, limit: int) -> int:
        return len({wait.incarnation for wait, _ in self._list_open_waits(namespace, id)[:limit]})

    def write_budget(self, write: WriteBudget) -> None:
        self.budget_rows[write.row.namespace, write.row.id] = write.row
        self.reservation_rows.difference_update(write.settled)
        self.reservation_rows.update(write.reserved)
        for row in write.reserved:
            for raises in (False, True):
                self.budget_waits.pop((row.incarnation, row.budget_id, raises), None)
        self.budget_waits.update({(wait.incarnation, wait.budget_id, wait.raises): wait for wait in write.waits})

    def forget_budgets(self, write: ForgetBudgets) -> None:
        self.reservation_rows = set(filter(self._locate_holder, self.reservation_rows))
        self.budget_waits = {key: wait for key, wait in self.budget_waits.items() if self._locate_waiter(wait)}
        due = [row for row in self.budget_rows.values() if row.check_at is not None and row.check_at < write.before]
        roots = {head.root for head in self.heads.values() if head.budgets} if due else ()
        for row in due[: write.limit]:
            if row.root in roots:
                self.budget_rows[row.namespace, row.id] = replace(row, check_at=write.check_at)
            else:
                del self.budget_rows[row.namespace, row.id]

    def _list_open_waits(self, namespace: Namespace, id: str) -> list[tuple[WaitRow, Head]]:
        waits = (wait for wait in self.budget_waits.values() if (wait.namespace, wait.budget_id) == (namespace, id))
        in_order = sorted(waits, key=lambda wait: (wait.amount, wait.since, wait.incarnation))
        return [(wait, head) for wait in in_order if (head := self._locate_waiter(wait))]

    def _locate_waiter(self, wait: WaitRow) -> Head | None:
        head = self.head_of(wait.incarnation)
        return head if head is not None and head.park_seq == wait.park_seq else None

    def _locate_holder(self, row: ReservationRow) -> Head | None:
        head = self.head_of(row.incarnation)
        return head if head is not None and (head.token, head.status) == (row.token, Status.RUNNING) else None
