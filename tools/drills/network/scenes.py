"""The faults of the drill, and the seconds that each may cost. docs/operate/operating.md has the same bounds."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection
from dataclasses import dataclass

from tools.drills.network.servers import KAFKA
from tools.drills.network.sites import WORKERS, Site

Fault = Callable[[Site], Awaitable[Collection[str]]]
"""Begins a fault, and returns the hosts whose sessions in Postgres it has cut off."""


@dataclass(frozen=True, slots=True)
class Scene:
    """A fault with its bounds: the longest time without the end of an order, and the time of the slowest order."""

    site: str
    fault: Fault
    standstill_s: int
    order_s: int
    is_total: bool = False
    """If True, nothing can work during the fault, so the bounds come on top of its length."""
    has_standby: bool = False
    has_two_hosts: bool = False
    """If True, the database's URL names the primary and the standby."""


async def _cut_store(site: Site) -> list[str]:
    (store,) = await _deafen_store(site)
    site.lab.cut(store, site.database.primary)
    return [store]


async def _deafen_store(site: Site) -> list[str]:
    store = await site.locate_leader("relay")
    site.lab.cut(site.database.primary, store)
    return [store]


async def _remove_leader(site: Site) -> list[str]:
    site.lab.remove(leader := await site.locate_leader("relay"))
    return [leader]


async def _remove_timers(site: Site) -> list[str]:
    site.lab.remove(leader := await site.locate_leader("timers%"))
    return [leader]


async def _remove_worker(site: Site) -> list[str]:
    await site.await_step(WORKERS[0])
    site.lab.remove(WORKERS[0])
    return [WORKERS[0]]


async def _remove_leading_worker(site: Site) -> list[str]:
    leader = await site.locate_leader("relay")
    await site.await_step(leader)
    site.lab.remove(leader)
    return [leader]


async def _silence_kafka(site: Site) -> list[str]:
    site.lab.silence(KAFKA)
    return []


async def _forget_connections(site: Site) -> list[str]:
    site.lab.forget_connections()
    return list(site.lab.addresses)


async def _lose_packets(site: Site) -> list[str]:
    site.lab.lose(5)
    return []


async def _silence_postgres(site: Site) -> list[str]:
    site.lab.silence(site.database.primary)
    return list(site.lab.addresses)


async def _fail_over(site: Site) -> list[str]:
    await site.database.fail_over()
    return []


SCENES = {
    "store-cut": Scene("services", _cut_store, 25, 45),
    "store-deaf": Scene("services", _deafen_store, 25, 45),
    "store-gone": Scene("services", _remove_leader, 30, 45),
    "timers-gone": Scene("services", _remove_timers, 15, 30),
    "worker-gone": Scene("services", _remove_worker, 25, 80),
    "kafka-silent": Scene("services", _silence_kafka, 15, 30),
    "nat": Scene("services", _forget_connections, 30, 55),
    "loss": Scene("services", _lose_packets, 8, 15),
    "postgres-silent": Scene("services", _silence_postgres, 10, 35, is_total=True),
    "failover": Scene("services", _fail_over, 30, 35, has_standby=True),
    "two-hosts": Scene("services", _fail_over, 30, 35, has_standby=True, has_two_hosts=True),
    "library-leader-gone": Scene("library", _remove_leading_worker, 25, 80),
    "library-failover": Scene("library", _fail_over, 30, 35, has_standby=True),
    "library-two-hosts": Scene("library", _fail_over, 30, 35, has_standby=True, has_two_hosts=True),
}
"""The scenes of a site run in this order, on one database, so that whatever they leak adds up."""
