"""The storm of schedules: timers and event stores are killed and frozen while the database's clock jumps.

It has a stack of its own, because the checks of leases in the main storm need a steady clock.
"""

from __future__ import annotations

import asyncio
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import suppress
from itertools import product
from math import inf
from random import Random
from typing import Any, get_args

import asyncpg

import loom
from loom.errors import Contended
from loom.kernel import calls as c
from loom.kernel.schedules.rows import WriteSchedule, firing_id
from loom_servicekit.database.connecting import FAULTS
from tests.fixtures.stack import Stack, running_stack
from tools.drills.interleavings.tables import Tables
from tools.drills.storm.faults import REPLICAS, Lane, faults_of
from tools.drills.storm.gauges import Gauges
from tools.drills.storm.injector import FaultInjector
from tools.drills.storm.quorum import Progress

EVERY_MS = 3_000
LANES = (Lane("timers", 4, 2, 4.0), Lane("event-store", 2, 1, 4.0), Lane("postgres", 1, 0, 0))
JUMPS_S = (20, -8, 100, -15, 25)  # they end ahead, so that no schedule waits for the clock in the end
CALM_S = 90

SKEWED_CLOCK = """
CREATE TABLE event_store.skew AS SELECT 0::bigint AS ms;
GRANT SELECT ON event_store.skew TO PUBLIC;
CREATE OR REPLACE FUNCTION event_store.instant() RETURNS bigint LANGUAGE sql VOLATILE AS $$
    SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint + ms FROM event_store.skew
$$;
"""
OVERLAPPING = """
SELECT split_part(execution_id, '~', 1) FROM event_store.heads
 WHERE status IN ('pending', 'running', 'parked') AND execution_id NOT LIKE 'allow-%' GROUP BY 1 HAVING count(*) > 1
"""


@loom.workflow(name="storm.tick")
async def tick(ctx: loom.Context) -> None:
    """Take longer than the interval now and then."""
    if ctx.random().random() < 0.15:
        await ctx.sleep(4)


def storm_schedules(seed: int, length_s: float, say: Callable[[str], None]) -> bool:
    """Run the storm, print its findings, and return whether every promise was kept."""
    with running_stack(replicas=REPLICAS, environ={"LOOM_KAFKA_SESSION_MS": "6000"}) as stack:
        return asyncio.run(_Storm(stack, seed, length_s).run(say))


class _Storm:
    def __init__(self, stack: Stack, seed: int, length_s: float) -> None:
        self._stack = stack
        self._seed = seed
        self._length_s = length_s
        self._over = asyncio.Event()
        self._progress = Progress()
        self._injector = FaultInjector(stack, stack.replicas, self._progress, self._over)
        self._overlapping: set[str] = set()

    async def run(self, say: Callable[[str], None]) -> bool:
        await self._stack.postgres.execute(SKEWED_CLOCK, self._stack.database)
        async with loom.Client(self._stack.url) as client, asyncio.TaskGroup() as tasks:
            worker = loom.Worker(client, [tick], ttl_ms=5_000, drain_ms=1_000, poll_wait_ms=1_000)
            tasks.create_task(worker.run())
            firsts = await _set_schedules(client)
            await self._run_faults()
            has_caught_up = await self._await_calm(client)
            worker.stop()
            for name in firsts:
                await client.store.ask(c.PauseSchedule(namespace=client.namespace, name=name))
        tables = await Gauges(self._stack).read_tables()
        violations = [*check_firings(tables, firsts), *(f"{name} overlapped" for name in self._overlapping)]
        outcomes = Counter(firing.outcome for each in tables.schedules for firing in each.firings)
        faults = ", ".join(f"{role} {act} {times}" for (role, act), times in sorted(self._progress.done.items()))
        say(f"  faults: {faults}; the clock jumped by {', '.join(map(str, JUMPS_S))} s")
        say(f"  {len(firsts)} schedules: {dict(outcomes)}; firing again after the storm: {has_caught_up}")
        say("\n".join([f"  {'BROKEN' if violations else 'holds '}  each time has one fate", *violations[:10]]))
        return not violations and has_caught_up and self._progress.done["timers", "kill"] > 0

    async def _run_faults(self) -> None:
        async with asyncio.TaskGroup() as tasks:
            for lane in LANES:
                tasks.create_task(self._injector.do_all(faults_of(self._seed, lane, self._length_s)))
            for total_s in (sum(JUMPS_S[:count]) for count in range(len(JUMPS_S) + 1)):
                while await self._query(f"UPDATE event_store.skew SET ms = {total_s * 1000}") is None:
                    await self._watch(0.3)
                await self._watch(self._length_s / (len(JUMPS_S) + 1))
            self._over.set()

    async def _watch(self, seconds: float) -> None:
        """Look for overlaps. A snapshot shows them whatever the clock says."""
        until = time.monotonic() + seconds
        while time.monotonic() < until:
            self._injector.restart_dead()
            self._overlapping.update(row[0] for row in await self._query(OVERLAPPING) or ())
            await asyncio.sleep(0.3)

    async def _query(self, text: str) -> list[Any] | None:
        """Return the rows, or None while Postgres is down."""
        with suppress(*FAULTS):
            connection = await asyncpg.connect(self._stack.owner_url, timeout=5, command_timeout=10)
            try:
                return await connection.fetch(text)
            finally:
                connection.terminate()
        return None

    async def _await_calm(self, client: loom.Client) -> bool:
        """Return whether all schedules that never wait have reached the present."""
        for _ in range(CALM_S):
            await self._watch(1)
            with suppress(Contended):
                page = await client.store.ask(c.ListSchedules(namespace=client.namespace, prefix="allow-"))
                if all(each.upcoming[0] > each.now for each in page.items):
                    return True
        return False


async def _set_schedules(client: loom.Client) -> dict[str, int]:
    """Set a schedule for each pair of policies. Return their first times."""
    firsts = {}
    for overlap, catch_up in product(get_args(c.Overlap), get_args(c.CatchUp)):
        timing = c.Timing(
            every_ms=EVERY_MS, overlap=overlap, catch_up=catch_up, spread_ms=Random(overlap).randrange(999)
        )
        start, name = c.StartIfAbsent(workflow=tick.name, queue="default"), f"{overlap}-{catch_up}"
        shown = await client.store.ask(c.SetSchedule(namespace=client.namespace, name=name, timing=timing, start=start))
        firsts[name] = shown.schedule.next_at or 0
    return firsts


def check_firings(tables: Tables, firsts: dict[str, int]) -> Iterator[str]:
    """Yield what breaks I70. From its first time on, each time has one fate, and an execution if it has started."""
    for each in tables.schedules:
        name, timing = each.schedule.name, each.schedule.timing
        times = _list_times(each)
        if not times or times != list(range(firsts[name], times[-1] + 1, EVERY_MS)):
            yield f"{name} has lost or repeated a time"
        started = [firing_id(name, firing.time) for firing in each.firings if firing.outcome == "started"]
        if started != sorted(id for head in tables.heads.values() if (id := head.execution_id).startswith(f"{name}~")):
            yield f"the executions of {name} aren't those of its firings"
        paused_from = min((firing.time for firing in each.firings if firing.found == "paused"), default=inf)
        due = [at for at in times if at < paused_from]  # the pause at the end records those that still wait as missed
        if timing.catch_up == "all" and timing.overlap in ("allow", "wait") and len(started) != len(due):
            yield f"{name} has started {len(started)} of {len(due)} times"


def _list_times(each: WriteSchedule) -> list[int]:
    return [at for firing in each.firings for at in range(firing.time, (firing.last_time or firing.time) + 1, EVERY_MS)]
