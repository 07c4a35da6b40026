"""The part of `make bench NAME=fleet` about an old database: the buffers of periodic reads and of pages.

The store makes each read, and EXPLAIN then repeats its statements. So a read's new statements count, too.
"""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Awaitable, Callable, Mapping
from functools import partial
from typing import Any, get_args

import asyncpg

from loom.ids import ExecutionId, Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom_event_store.postgres.statements import STATEMENTS
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.database.postgres import Connection, open_pool
from tests.fixtures.pages import count_pages
from tests.fixtures.postgres import Postgres, running_postgres
from tools.bench.fleet.old_store import BUSY, DAY_MS, HOUR_MS, QUIET, OldStore, old_store

SIZE = 1_000_000
GROWTH_MAX = 2  # for ten times the history, because larger indexes are deeper
STALE_MAX = 3
FEW_BUFFERS = 100  # a small table is rightly read whole, so fewer buffers than these aren't compared
CALL_S = 300

Read = Callable[[PostgresEventStore], Awaitable[object]]
Buffers = dict[str, int]
"""The buffers of each statement, by `read: statement`."""

Made = list[tuple[str, str, tuple[Any, ...]]]
"""The name in `Buffers`, the text and the parameters of each statement that the reads have made."""

_NAMES = {statement.text: name for name, statement in STATEMENTS.items()}
_WAITING = "SELECT min(execution_id) FROM event_store.heads WHERE namespace = $1 AND status = 'pending'"
_RESET = "UPDATE event_store.tally_cursor SET counted_until = 0; DELETE FROM event_store.audit_cursors"


def main(size: int = SIZE) -> list[str]:
    """Measure beside so many old jobs, and print the table. Return a sentence for each goal that was missed."""
    with running_postgres() as server:
        small, large, stale, fresh = asyncio.run(measure(server, size))
    print(f"{'buffers':<62}{size // 10:>11,}{size:>11,}{'stale':>11}{'analyzed':>11}")
    for name in dict.fromkeys([*large, *stale]):
        print(f"{name:<62}" + "".join(f"{column.get(name, 0):>11,}" for column in (small, large, stale, fresh)))
    return list_misses(small, large, stale, fresh)


def list_misses(small: Buffers, large: Buffers, stale: Buffers, fresh: Buffers) -> list[str]:
    """Return a sentence for each statement that misses a goal."""
    return [
        *(f"{name} grows with the history" for name in list_dearer(small, large, GROWTH_MAX)),
        *(f"{name} suffers from stale statistics" for name in list_dearer(fresh, stale, STALE_MAX)),
        *(f"{name} reads the history to find a backlog" for name in list_dearer(stale, fresh, STALE_MAX)),
    ]


async def measure(server: Postgres, size: int) -> tuple[Buffers, Buffers, Buffers, Buffers]:
    """Return the buffers at a tenth of the size and at the full size, and after a burst, before and after ANALYZE."""
    print(f"filling stores with {size // 10} and {size} old jobs", file=sys.stderr)
    async with old_store(server, size // 10) as store:
        small = await count_buffers(store, await make_reads(store))
    async with old_store(server, size) as store:
        large = await count_buffers(store, await make_reads(store))
        await store.drain()
        await store.add(BUSY, "pending", size // 5, HOUR_MS // 2, HOUR_MS // 4)
        made = await make_reads(store)
        stale = await count_buffers(store, made)
        await store.analyze()
        return small, large, stale, await count_buffers(store, made)


def list_dearer(before: Buffers, after: Buffers, factor: int) -> list[str]:
    """Return the statements whose cost in `after` exceeds `factor` times their cost in `before`."""
    return [name for name in after if after[name] > factor * max(before.get(name, 0), FEW_BUFFERS)]


def list_reads(now: Instant, waiting: ExecutionId) -> Mapping[str, Read]:
    """Return the reads that Loom repeats by itself, and the first page of each list. `waiting`: a pending job."""
    queries: dict[str, c.Query[Any]] = {
        "needs": c.ListNeeds(),
        "why": c.ReadWhy(namespace=BUSY, execution_id=waiting),
        "namespaces": c.ListNamespaces(),
        "queues": c.ListQueues(),
        "due schedules": c.ListDueSchedules(),
        "findings": c.ListAllFindings(),
        "audit of the store": c.AuditStore(),
        **{f"audit lane {lane}": c.AuditNext(lane=lane) for lane in get_args(c.AuditLane)},
    }
    for kind in ("overdue", "satisfied", "cancels", "deadlines", "closes"):
        queries[f"sweep {kind}"] = c.ListDue(kind=kind)
    for namespace in (BUSY, QUIET):
        queries |= {f"{name} of {namespace}": query for name, query in _list_queries(namespace, now).items()}
    return {
        "gauges": PostgresEventStore.read_gauge_values,
        "live gauges": PostgresEventStore.count_live,
        "queue gauges": lambda store: store.list_used_queues(100),
        "message gauges": lambda store: store.count_never_read(DAY_MS),
        "stats": _count_stats,
        **{name: partial(_ask, query) for name, query in queries.items()},
    }


def _list_queries(namespace: Namespace, now: Instant) -> dict[str, c.Query[Any]]:
    expired: dict[str, Any] = {"workflow": "job0", "status": Status.COMPLETED, "ended_before": now - 30 * DAY_MS}
    return {
        "needs": c.ListNamespaceNeeds(namespace=namespace),
        "audit": c.AuditNamespace(namespace=namespace),
        "findings": c.ListFindings(namespace=namespace),
        "list": c.ListExecutions(namespace=namespace),
        "failed": c.ListExecutions(namespace=namespace, statuses=(Status.FAILED,)),
        "roots": c.ListExecutions(namespace=namespace, roots=True),
        "one workflow": c.ListExecutions(namespace=namespace, workflow="job0"),
        "latest ends": c.ListExecutions(namespace=namespace, ended_since=Instant(now - DAY_MS)),
        "counts": c.CountExecutions(namespace=namespace),
        "failures": c.ListFailures(namespace=namespace),
        "debts": c.ListDebts(namespace=namespace),
        "approvals": c.ListApprovals(namespace=namespace),
        "budgets": c.ListBudgets(namespace=namespace),
        "limits": c.ListLimits(namespace=namespace),
        "pauses": c.ListPauses(namespace=namespace),
        "schedules": c.ListSchedules(namespace=namespace),
        "workers": c.ListWorkers(namespace=namespace),
        "workflows": c.ListWorkflows(namespace=namespace),
        "delayed": c.ListUpcoming(namespace=namespace, kind="scheduled"),
        "retrying": c.ListUpcoming(namespace=namespace, kind="retrying"),
        "load": c.ReadLoad(namespace=namespace, queue="default"),
        # A rollout counts its own workflow's executions, up to a limit. Those of others must cost it nothing.
        "rollout": c.ReadRollout(namespace=namespace, queue="default", workflow="new"),
        "retained workflows": c.ListEndedWorkflows(namespace=namespace),
        "expired": c.ListEnded(namespace=namespace, **expired),
        "expired count": c.CountEnded(namespace=namespace, **expired),
    }


async def _count_stats(store: PostgresEventStore) -> None:
    while await store.stats.count():
        pass  # only the last round counts the backlog


async def _ask(query: c.Query[Any], store: PostgresEventStore) -> object:
    return await store.ask(query)


async def make_reads(old: OldStore) -> Made:
    """Make all reads on one connection, and return their statements that write nothing."""
    await old.owner.execute(_RESET)
    now = await old.owner.fetchval("SELECT event_store.instant()")
    waiting = await old.owner.fetchval(_WAITING, BUSY)
    logged: list[Any] = []

    async def start_logging(connection: Connection) -> None:
        connection.add_query_logger(logged.append)

    database = await open_pool(old.database.application, size=1, call_s=CALL_S)
    store, made = PostgresEventStore(database), Made()
    try:
        await database.run(start_logging)
        for about, read in list_reads(now, waiting).items():
            await read(store)
            await asyncio.sleep(0)  # the driver logs in a callback
            made += [
                (f"{about}: {_NAMES[each.query]}", each.query, each.args) for each in logged if _is_read(each.query)
            ]
            logged.clear()
    finally:
        await store.close()
    return made


def _is_read(text: str) -> bool:
    return text in _NAMES and not any(word in text for word in ("INSERT", "UPDATE", "DELETE", "write_"))


async def count_buffers(old: OldStore, made: Made) -> Buffers:
    """Return the buffers of the statements, as the services' role plans them. Of repeated ones, the dearest counts."""
    buffers: Buffers = {}
    connection = await asyncpg.connect(old.database.application)
    try:
        for name, text, parameters in made:
            buffers[name] = max(buffers.get(name, 0), await count_pages(connection, text, *parameters, runs=1))
    finally:
        await connection.close()
    return buffers


if __name__ == "__main__":
    sys.exit("\n".join(main(*map(int, sys.argv[1:]))) or None)
