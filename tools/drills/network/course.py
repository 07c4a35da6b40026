"""The course of a site: each scene's fault under load, and at the end the storm's check of all calls."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Collection, Mapping
from math import inf

import asyncpg

from tools.drills.findings import Findings
from tools.drills.interleavings.tables import read_tables
from tools.drills.network import costs
from tools.drills.network.costs import Cost, Order
from tools.drills.network.scenes import Scene
from tools.drills.network.servers import insist
from tools.drills.network.sites import Site
from tools.drills.storm.aftermath import list_finished
from tools.drills.storm.checker import check
from tools.drills.storm.gauges import NAMESPACE
from tools.drills.storm.history import read_histories
from tools.drills.waiting import wait_for

RECOVERY_S = 150  # after a fault, until the drill gives up on its orders
CALM_ORDERS = 3  # must begin and end between two scenes

_LOAD = """
SELECT count(*), coalesce(extract(epoch FROM now() - min(xact_start) FILTER (WHERE backend_xid IS NOT NULL)), 0)::float
  FROM pg_stat_activity WHERE backend_type = 'client backend'
"""
_ORPHANS = """
SELECT count(*) FROM pg_stat_activity
 WHERE backend_type = 'client backend' AND host(client_addr) = ANY ($1) AND backend_start < to_timestamp($2)
"""


async def play_scenes(site: Site, scenes: Mapping[str, Scene], fault_s: int) -> Findings:
    """Install Loom, and play the scenes one after another."""
    findings = Findings(needed=())
    await site.install()
    await site.start()
    for name, scene in scenes.items():
        await _prepare(site, scene)
        cost = await _play(site, scene, fault_s)
        added_s = fault_s if scene.is_total else 0
        bounds = scene.standstill_s + added_s, scene.order_s + added_s
        print(f"{name:20} {cost.format(*bounds)}")
        findings.counts[name] += 1
        findings.violations += (f"{name}: {excess}" for excess in cost.list_excesses(*bounds))
    findings.violations += (f"{host} has exited" for host, it in site.lab.processes.items() if it.poll() is not None)
    await site.stop()
    await _check_books(site, findings)
    return findings


async def _prepare(site: Site, scene: Scene) -> None:
    """Give the scene what it needs, and wait until all replicas are ready and orders flow."""
    if scene.has_standby:
        await site.database.add_standby()
    if scene.has_two_hosts:
        await site.stop()
        await site.start(f"{site.database.primary},{site.database.standby}")
    await insist("all replicas", lambda: not site.balancer.list_unready())
    since = time.monotonic()

    def count_calm() -> int:
        return sum(since < order.begun and order.ended < inf for order in _read_orders(site).values())

    await insist("orders to flow", lambda: count_calm() >= CALM_ORDERS)


async def _play(site: Site, scene: Scene, fault_s: int) -> Cost:
    """Let the fault last, end it, and wait for the orders that have met it."""
    loads: list[tuple[int, float]] = []

    async def is_over(at: float) -> bool:
        loads.extend(await site.database.fetch(_LOAD))
        orders = _read_orders(site)
        return time.monotonic() > at and costs.measure_worst_order(orders, began, at) < inf

    began, began_at = time.monotonic(), time.time()
    cut_off = await scene.fault(site)
    until = time.monotonic() + fault_s
    while time.monotonic() < until:
        loads.extend(await site.database.fetch(_LOAD))
        await asyncio.sleep(1)
    orphans = await _count_sessions(site, cut_off, began_at)
    site.lab.heal()
    healed = time.monotonic()
    await wait_for(lambda: is_over(healed), RECOVERY_S, every_s=1)

    orders = _read_orders(site)
    return Cost(
        standstill_s=costs.measure_standstill(orders, began, time.monotonic()),
        order_s=costs.measure_worst_order(orders, began, healed),
        sessions=max(sessions for sessions, _ in loads),
        lock_s=max(lock_s for _, lock_s in loads),
        orphans=orphans,
    )


async def _count_sessions(site: Site, hosts: Collection[str], before: float) -> int:
    ((count,),) = await site.database.fetch(_ORPHANS, [site.lab.addresses[host] for host in hosts], before)
    return int(count)


def _read_orders(site: Site) -> dict[str, Order]:
    return costs.read_orders(site.orders.read_text())


async def _check_books(site: Site, findings: Findings) -> None:
    """Look for every recorded call in the store, and for the right result of every order."""
    connection = await asyncpg.connect(site.database.owner_url)
    try:
        tables = (await read_tables(connection, [NAMESPACE]))[NAMESPACE]
    finally:
        await connection.close()
    operations = read_histories(site.histories.glob("*.jsonl"))
    orders = _read_orders(site)
    findings.counts.update({"orders": len(orders), "recorded writes": len(operations)})
    findings.violations += (f"{id} has no right result" for id in sorted(orders.keys() - list_finished(tables)))
    findings.violations += (f"{each.check}: {each.where}: {each.found}" for each in check(operations, tables))
