"""The cost of many workers for a Postgres with default limits. Postgres counts, so a busy machine changes little."""

from __future__ import annotations

import asyncio
import subprocess
import sys
import time
from collections.abc import AsyncIterator, Iterator
from contextlib import ExitStack, asynccontextmanager, contextmanager
from dataclasses import dataclass
from pathlib import Path
from statistics import mean
from tempfile import TemporaryDirectory

import asyncpg

import loom
from loom.errors import Contended
from tests.fixtures.cli.processes import environ
from tests.fixtures.postgres import FAST, Postgres, running_postgres
from tools.drills.waiting import wait_for

PROGRAM = Path(__file__).with_name("jobs.py")
WORKERS = 30
WAKING = 20  # of them run while the claims are counted
START_S = 120
SETTLE_S = 15  # longer than an unused connection stays open
WATCH_S = 30  # twice the rest of a row of `polls`
JOBS = 100
JOBS_PER_S = 5
CALLS = 300
WORKFLOWS = 100

_ROLES = """
CREATE ROLE leader LOGIN; CREATE ROLE follower LOGIN IN ROLE leader; CREATE ROLE cramped LOGIN IN ROLE leader;
ALTER ROLE cramped CONNECTION LIMIT 2; ALTER DATABASE "{}" OWNER TO leader; CREATE EXTENSION pg_stat_statements
"""
_SESSIONS = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'follower'"
_STATEMENTS = "SELECT coalesce(sum(calls), 0) FROM pg_stat_statements WHERE userid = 'follower'::regrole"
_CLAIMS = "SELECT coalesce(sum(calls), 0) FROM pg_stat_statements WHERE query LIKE '%event_store.claims_v%'"
_POLLS = "SELECT coalesce(sum(rows), 0) FROM pg_stat_statements WHERE query LIKE '%INSERT INTO event_store.polls%'"
_POLLERS = "SELECT count(DISTINCT worker) FROM event_store.polls"


@dataclass(frozen=True, slots=True)
class Count:
    """A measured number, and the greatest that meets its goal."""

    name: str
    found: float
    goal: float

    def __str__(self) -> str:
        return f"{self.name:80} {self.found:8,.1f} {self.goal:8,g}"


def main() -> list[str]:
    """Print each count beside its goal. Return a sentence for each goal that is missed."""
    settings = FAST | {"shared_preload_libraries": "pg_stat_statements"}
    print(f"{'count':80} {'found':>8} {'goal':>8}")
    with running_postgres(settings) as server, TemporaryDirectory() as folder:
        return asyncio.run(_print_counts(server, Path(folder)))


async def _print_counts(server: Postgres, folder: Path) -> list[str]:
    database = await server.create_database()
    await server.execute(_ROLES.format(database), database)
    site = _Site(server, database, await asyncpg.connect(server.database_url(database)), folder)
    misses = []
    try:
        for counts in (site.count_processes(), site.count_failures(), site.count_polls(50), site.count_polls(200)):
            async for count in counts:
                print(count, flush=True)
                if count.found > count.goal:
                    misses.append(f"{count.name}: {count.found:,.1f} is above the goal of {count.goal:,g}")
    finally:
        await site.watcher.close()
    return misses


@dataclass(frozen=True, slots=True)
class _Site:
    """A database with a role for each kind of process. `watcher` is the superuser's connection."""

    server: Postgres
    database: str
    watcher: asyncpg.Connection[asyncpg.Record]
    folder: Path

    async def count_processes(self) -> AsyncIterator[Count]:
        """Count what `loom run` costs: idle, for each job, and when a whole fleet starts."""
        with ExitStack() as running:
            processes = [running.enter_context(self._run_worker("leader"))]
            await self._await_workers(processes)
            await asyncio.sleep(SETTLE_S)  # so that this process has all leader leases
            processes.append(running.enter_context(self._run_worker("follower", FLEET_HAS_RARE="1")))
            await self._await_workers(processes)
            await asyncio.sleep(SETTLE_S)
            before, sessions = await self._read(_STATEMENTS), []
            for _ in range(WATCH_S):
                sessions.append(await self._read(_SESSIONS))
                await asyncio.sleep(1)
            yield Count("Connections of an idle `loom run` that doesn't lead", mean(sessions), 2.5)
            yield Count("Its statements a second", (await self._read(_STATEMENTS) - before) / WATCH_S, 7)

            processes += [running.enter_context(self._run_worker("leader")) for _ in range(WAKING - 2)]
            await self._await_workers(processes)
            yield Count(f"Claims for a job that all of {WAKING} workers know", await self._count_claims("common"), 25)
            yield Count("Claims for a job that one of them knows", await self._count_claims("rare"), 6)

        await self.watcher.execute("DELETE FROM event_store.polls")
        with ExitStack() as running:
            processes = [running.enter_context(self._run_worker("leader")) for _ in range(WORKERS)]
            await self._await_workers(processes)
            yield Count(f"Workers that don't start, of {WORKERS} at once", WORKERS - await self._read(_POLLERS), 0)

    async def count_failures(self) -> AsyncIterator[Count]:
        """Make many calls at once, through a role that may open fewer connections than the pool."""
        async with loom.embedded(self._url("cramped")) as client:
            starts = (client.start(loom.workflow_ref("unserved")) for _ in range(CALLS))
            ends = await asyncio.gather(*starts, return_exceptions=True)
        assert all(isinstance(end, Contended) for end in ends if isinstance(end, BaseException)), ends
        yield Count(f"Failed calls at a full server, of {CALLS}", sum(isinstance(end, Contended) for end in ends), 0)

    async def count_polls(self, workers: int) -> AsyncIterator[Count]:
        """Count the rows that idle workers write. The goal is 10 a second for each worker."""
        async with loom.embedded(self._url("leader")) as client, _run_idle_workers(client, workers):
            await asyncio.sleep(SETTLE_S)
            before = await self._read(_POLLS)
            await asyncio.sleep(WATCH_S)
            rows = await self._read(_POLLS) - before
        assert rows, "no statement has written polls: adapt _POLLS"
        name = f"Rows of `polls` rewritten a second by {workers} idle workers with {WORKFLOWS} workflows"
        yield Count(name, rows / WATCH_S, 10 * workers)

    async def _count_claims(self, job: str) -> float:
        """Return the claims for each job, with those that the workers make anyway."""
        async with loom.Client(self._url("leader")) as client:
            before, began_at = await self._read(_CLAIMS), time.monotonic()
            for number in range(JOBS):
                await asyncio.sleep(began_at + number / JOBS_PER_S - time.monotonic())
                execution = await client.start(loom.workflow_ref(f"{job}@0"))
            await execution.result(timeout=START_S)
            claims = await self._read(_CLAIMS) - before
        assert claims >= JOBS, "no statement has claimed the jobs: adapt _CLAIMS"
        return claims / JOBS

    async def _await_workers(self, processes: list[subprocess.Popen[bytes]]) -> None:
        """Wait until each process has polled or has exited."""

        async def have_all_begun() -> bool:
            is_migrated = await self.watcher.fetchval("SELECT to_regclass('event_store.polls')")
            return bool(is_migrated) and await self._read(_POLLERS) >= sum(each.poll() is None for each in processes)

        await wait_for(have_all_begun, START_S, every_s=0.5)

    @contextmanager
    def _run_worker(self, role: str, **variables: str) -> Iterator[subprocess.Popen[bytes]]:
        words = [sys.executable, "-m", "loom_cli", "run", str(PROGRAM)]
        given = environ(LOOM_URL=self._url(role), **variables)
        with subprocess.Popen(
            words, env=given, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
        ) as worker:
            try:
                yield worker
            finally:
                worker.kill()

    def _url(self, role: str) -> str:
        return self.server.database_url(self.database, role)

    async def _read(self, query: str) -> float:
        return float(await self.watcher.fetchval(query))


@asynccontextmanager
async def _run_idle_workers(client: loom.Client, count: int) -> AsyncIterator[None]:
    async def nothing(ctx: loom.Context) -> None:
        """Never run."""

    workflows = [loom.workflow(name=f"idle-{number}")(nothing) for number in range(WORKFLOWS)]
    workers = [loom.Worker(client, workflows, name=f"idler-{number}") for number in range(count)]
    async with asyncio.TaskGroup() as tasks:
        for worker in workers:
            tasks.create_task(worker.run())
        try:
            yield
        finally:
            for worker in workers:
                worker.stop()
