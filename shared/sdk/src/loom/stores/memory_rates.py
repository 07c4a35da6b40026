"""The part of the store in memory that rates read and write."""

from __future__ import annotations

import heapq
from collections.abc import MutableMapping

from loom.ids import Instant, Namespace
from loom.kernel.model.heads import Head
from loom.kernel.store.change import ForgetRates, WriteRate
from loom.kernel.store.rates import RateRow, rate_of

_Address = tuple[Namespace, str, str]


class RateRows:
    """The table of rates as a dict, with its methods of the kernel's `View`. `Rows` inherits them."""

    heads: MutableMapping[int, Head]

    def __init__(self) -> None:
        super().__init__()
        self.rate_rows: dict[_Address, RateRow] = {}
        self._expiries: list[tuple[Instant, _Address]] = []  # a heap, which also has the earlier expiries of a row

    def rate(self, namespace: Namespace, rate: str, key: str) -> RateRow | None:
        return self.rate_rows.get((namespace, rate, key))

    def held_heads(self, namespace: Namespace | None, limit: int) -> tuple[Head, ...]:
        held = (
            head
            for head in self.heads.values()
            if namespace in (None, head.namespace) and any(map(rate_of, head.waits))
        )
        return tuple(heapq.nlargest(limit, held, key=lambda head: (head.namespace, head.wake_at or 0, head.row_id)))

    def apply_to_rates(self, write: WriteRate | ForgetRates) -> None:
        """Write a row, or delete all expired ones."""
        if isinstance(write, ForgetRates):
            return self._forget_rates(write.before)
        address = (write.row.namespace, write.row.rate, write.row.key)
        if address not in self.rate_rows or self.rate_rows[address].expires_at != write.row.expires_at:
            heapq.heappush(self._expiries, (write.row.expires_at, address))
        self.rate_rows[address] = write.row

    def _forget_rates(self, before: Instant) -> None:
        while self._expiries and self._expiries[0][0] < before:
            _, address = heapq.heappop(self._expiries)
            if address in self.rate_rows and self.rate_rows[address].expires_at < before:
                del self.rate_rows[address]
