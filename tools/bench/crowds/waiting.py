"""The cost of claims, polls and sweeps beside 100,000 executions that only wait.

The calls run on a real Postgres with a history of ended executions: first alone, then again after each further crowd
has joined. The crowds are starts that are due in a week, live leases, parents with one of two children ended, and
sleepers. Rows and buffers are Postgres' own counts for the event store's tables. Time is printed, but not checked.

The exit code is 1 if anything reads more than 1.5 times as much beside all crowds. `--without-marks` is the negative
control: a sweep that forgets which children it has handled.
"""

from __future__ import annotations

import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import partial
from typing import Any, NamedTuple, get_args, get_type_hints

import asyncpg

from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.rules.sweeps import Unmet
from loom_conformance import Subject
from loom_conformance.harness import WORKFLOW, Execution, Harness, mint_grant_secret
from loom_conformance.waits import child, group, message, timer
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.postgres import running_postgres

BOUND = 1.5
AT_HAND = 20
"""Number of executions of each kind that there are to handle, at any time."""

TIMES = 10
DAY_MS = 86_400_000

SWEEPS = get_args(get_type_hints(c.ListDue)["kind"])


class Cost(NamedTuple):
    """The average cost of one call."""

    rows: float
    buffers: float
    ms: float


READ = """
SELECT (SELECT sum(seq_tup_read)::bigint FROM pg_stat_user_tables WHERE schemaname = 'event_store')
     + (SELECT sum(idx_tup_read)::bigint FROM pg_stat_user_indexes WHERE schemaname = 'event_store'),
       (SELECT sum(heap_blks_hit + heap_blks_read + coalesce(idx_blks_hit + idx_blks_read, 0))::bigint
          FROM pg_statio_user_tables WHERE schemaname = 'event_store')
"""

COPY_HEADS = """
INSERT INTO event_store.heads
SELECT copy.* FROM generate_series(1, $2::bigint) AS n
 CROSS JOIN event_store.heads AS one
 CROSS JOIN LATERAL (SELECT $3 + n * 10 + array_position($1, one.incarnation) AS number) AS its
 CROSS JOIN LATERAL jsonb_populate_record(one, jsonb_build_object(
       'head', its.number, 'incarnation', its.number, 'chain', its.number, 'root', its.number,
       'execution_id', one.execution_id || '-' || n, 'grant_hash', one.grant_hash || n
 )) AS copy
 WHERE one.incarnation = ANY ($1)
"""

COPY_EDGES = """
INSERT INTO event_store.edges OVERRIDING USER VALUE
SELECT copy.* FROM generate_series(1, $2::bigint) AS n
 CROSS JOIN event_store.edges AS one
 CROSS JOIN LATERAL (SELECT $3 + n * 10 + array_position($1, one.parent_incarnation) AS parent,
                            $3 + n * 10 + array_position($1, one.child_incarnation) AS child) AS its
 CROSS JOIN LATERAL jsonb_populate_record(one, jsonb_build_object(
       'parent_head', its.parent, 'parent_incarnation', its.parent,
       'child_incarnation', its.child, 'child_id', one.child_id || '-' || n
 )) AS copy
 WHERE one.parent_incarnation = ANY ($1)
"""


@dataclass
class CrowdedDatabase:
    """A database, a store on one connection, and the owner's connection."""

    harness: Harness
    store: PostgresEventStore
    owner: asyncpg.Connection
    copied: int = 10**9

    async def crowd(self, count: int, *family: Execution) -> None:
        """Copy the rows of these executions and their edges `count` times, with new names for each copy."""
        one = [int(execution.ref.incarnation) for execution in family]
        for copy in (COPY_HEADS, COPY_EDGES):
            await self.owner.execute(copy, one, count, self.copied, timeout=600)
        self.copied += 10**8

    async def settle(self) -> int:
        """Let statistics and sweeps catch up. Return how many pages the sweep for parents needed."""
        await self.owner.execute("SELECT setval(pg_get_serial_sequence('event_store.heads', 'head'), $1)", self.copied)
        self.copied += 10**6  # new rows begin there
        await self.owner.execute("VACUUM (ANALYZE) event_store.heads, event_store.edges", timeout=600)
        pages, cursor = 0, None
        while pages == 0 or cursor is not None:
            cursor = (await self.store.ask(c.ListDue(kind="satisfied", cursor=cursor))).cursor
            pages += 1
        await self.owner.execute("VACUUM (ANALYZE) event_store.edges", timeout=600)
        return pages

    async def measure(self, act: Callable[[], Awaitable[Any]]) -> Cost:
        """Run `act` TIMES times and return the average cost."""
        await act()
        before = await self._read()
        began_at = time.perf_counter()
        for _ in range(TIMES):
            await act()
        took_s = time.perf_counter() - began_at
        rows, buffers = (after - was for after, was in zip(await self._read(), before, strict=True))
        return Cost(rows / TIMES, buffers / TIMES, took_s * 1_000 / TIMES)

    async def _read(self) -> tuple[int, int]:
        await self.store._database.run(lambda connection: connection.execute("SELECT pg_stat_force_next_flush()"))
        await self.owner.execute("SELECT pg_stat_clear_snapshot()")
        (counts,) = await self.owner.fetch(READ)
        return counts[0], counts[1]


async def leave_work(harness: Harness) -> None:
    """Create something for every sweep to find."""
    for _ in range(AT_HAND):
        await harness.start_parked()
        parent = await harness.start_owned()
        kid = await parent.start_child("kid", queue=None)
        await parent.park(child("kid"))
        await kid.end()
        asked = await harness.start_owned()
        await asked.cancel(deadline_ms=0)
        await harness.start(timeout_ms=0)
        over = await harness.start_owned()
        await over.start_child("kid")
        await over.end()


async def create_ended_family(harness: Harness) -> tuple[Execution, Execution]:
    """Create an ended parent that has the outcome of its ended child."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await kid.end()
    await parent.append(NewEvent(kind="CHILD_OUTCOME", child_key="kid"))
    await parent.end()
    return parent, kid


async def measure_all(crowded: CrowdedDatabase) -> dict[str, Cost]:
    """Measure each call as the services make it."""
    harness, store = crowded.harness, crowded.store

    def poll(queue: str) -> Callable[[], Awaitable[Any]]:
        return lambda: store.ask(
            c.ClaimRunnable(
                namespace=harness.namespace,
                queue=queue,
                workflows=(f"{WORKFLOW}@0",),
                max=1,
                grant_secret=mint_grant_secret(),
                owner="bench",
                ttl_ms=DAY_MS,
            )
        )

    for _ in range(TIMES + 1):
        await harness.start()
    costs = {"claim": await crowded.measure(poll(harness.queue))}
    while (await poll(harness.queue)()).items:
        pass
    costs["check of a held poll"] = await crowded.measure(poll(harness.queue))
    for about in SWEEPS:
        costs[f"sweep: {about}"] = await crowded.measure(partial(store.ask, c.ListDue(kind=about)))
    return costs


async def join(crowded: CrowdedDatabase, size: int) -> dict[str, Callable[[], Awaitable[None]]]:
    """Return functions that add the crowds, in order."""
    harness = crowded.harness

    async def add_delayed_starts() -> None:
        await crowded.crowd(size, await harness.start(delay_ms=7 * DAY_MS))

    async def add_live_leases() -> None:
        await crowded.crowd(size, await harness.start_owned(DAY_MS))

    async def add_half_finished_parents() -> None:
        parent = await harness.start_owned()
        kids = [await parent.start_child(key) for key in ("a", "b")]
        await kids[0].end()
        await kids[1].claim()
        await kids[1].park(message("go on"))
        await parent.park(group("a", "b"))
        await crowded.crowd(size, parent, *kids)

    async def add_sleepers() -> None:
        await crowded.crowd(size, await harness.start_parked(timer(7 * DAY_MS)))

    return {
        "delayed starts": add_delayed_starts,
        "live leases": add_live_leases,
        "half-finished parents": add_half_finished_parents,
        "sleepers": add_sleepers,
    }


def judge(found: dict[str, dict[str, Cost]]) -> list[str]:
    """Print the table, and return calls that cost too much beside all crowds."""
    stages = list(found)
    first, last = found[stages[0]], found[stages[-1]]
    print(f"\n{'buffers read by':22}" + "".join(f"{stage:>24}" for stage in stages) + "   ratio | rows      | ms")
    failed = []
    for what, cost in first.items():
        ratio = last[what].buffers / max(cost.buffers, 1)
        if ratio > BOUND:
            failed.append(what)
        cells = "".join(f"{found[stage][what].buffers:24.0f}" for stage in stages)
        rows = f"{cost.rows:.0f} > {last[what].rows:.0f}"
        print(f"{what:22}{cells}   {ratio:5.2f} | {rows:9} | {cost.ms:.1f} > {last[what].ms:.1f}")
    return failed


async def run(size: int, *, marks: bool) -> bool:
    """Measure alone and beside each further crowd. Return True if every ratio is within the limit."""
    with running_postgres() as server:
        async with migrated_database(server) as database:
            store = await PostgresEventStore.open(database.application, size=1)
            if not marks:
                store.judge = forget
            owner = await asyncpg.connect(database.owner)
            crowded = CrowdedDatabase(Harness(Subject(name="postgres", store=store), "crowds"), store, owner)
            try:
                await leave_work(crowded.harness)
                await crowded.crowd(2 * size, *await create_ended_family(crowded.harness))
                await crowded.settle()
                found = {"no crowd": await measure_all(crowded)}
                for name, arrive in (await join(crowded, size)).items():
                    await arrive()
                    pages = await crowded.settle()
                    print(f"added {size:,} {name}; the sweep for parents read {pages} pages", flush=True)
                    found[f"+ {name}"] = await measure_all(crowded)
            finally:
                await owner.close()
                await store.close()
    failed = judge(found)
    print(
        "crowds: "
        + (f"too many buffers are read by {', '.join(failed)}" if failed else f"every ratio is within {BOUND}")
    )
    return not failed


async def forget(unmet: tuple[Unmet, ...]) -> None:
    """Mark nothing."""
