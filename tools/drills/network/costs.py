"""The cost of a fault for customers and for Postgres, and its bounds. Pure. Times are of the monotonic clock."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import pairwise
from math import inf

SESSIONS_MAX = 80  # of the 100 that Postgres allows by default
LOCK_MAX_S = 35  # the probes give up after 30 s


@dataclass(frozen=True, slots=True)
class Order:
    """The times at which a customer has asked, and has got the result."""

    begun: float
    ended: float = inf


@dataclass(frozen=True, slots=True, kw_only=True)
class Cost:
    """The worst figures of one scene."""

    standstill_s: float
    """The longest time in which no order has ended."""
    order_s: float
    """The time of the slowest order that has met the fault."""
    sessions: int
    lock_s: float
    """The age of the oldest transaction that has held a lock on a row."""
    orphans: int
    """The sessions that Postgres still had at the end of the fault, although no packet had reached them."""

    def format(self, standstill_s: int, order_s: int) -> str:
        """Return the figures in one line, with these two bounds."""
        return (
            f"standstill {self.standstill_s:3.0f} s of {standstill_s:3} · "
            f"worst order {self.order_s:3.0f} s of {order_s:3} · "
            f"sessions {self.sessions} · of silent peers {self.orphans} · oldest lock {self.lock_s:.0f} s"
        )

    def list_excesses(self, standstill_s: int, order_s: int) -> Iterator[str]:
        """Yield a sentence for each figure above its bound."""
        if self.standstill_s > standstill_s:
            yield f"no order has ended for {self.standstill_s:.0f} s, and the bound is {standstill_s}"
        if self.order_s > order_s:
            yield f"an order has taken {self.order_s:.0f} s, and the bound is {order_s}"
        if self.sessions > SESSIONS_MAX:
            yield f"Postgres has had {self.sessions} sessions, and the bound is {SESSIONS_MAX}"
        if self.lock_s > LOCK_MAX_S:
            yield f"a transaction has held its locks for {self.lock_s:.0f} s, and the bound is {LOCK_MAX_S}"
        if self.orphans:
            yield f"Postgres has kept {self.orphans} sessions of silent peers"


def read_orders(lines: str) -> dict[str, Order]:
    """Return the orders in the customers' file. The last line may be incomplete."""
    times: dict[str, dict[str, float]] = {}
    for line in lines.split("\n")[:-1]:
        noted = json.loads(line)
        times.setdefault(noted.pop("id"), {}).update(noted)
    return {id: Order(**each) for id, each in times.items()}


def measure_standstill(orders: Mapping[str, Order], since: float, until: float) -> float:
    """Return the longest time between these two in which no order has ended."""
    ends = sorted(order.ended for order in orders.values() if since < order.ended < until)
    return max(later - earlier for earlier, later in pairwise([since, *ends, until]))


def measure_worst_order(orders: Mapping[str, Order], since: float, until: float) -> float:
    """Return the time of the slowest order that was open between these two times. That of an open order is infinite."""
    met = (order for order in orders.values() if order.begun < until and order.ended > since)
    return max((order.ended - order.begun for order in met), default=inf)
