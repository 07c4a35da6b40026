"""The ground of the drill: a stack with two event stores, its workers, and reads of the store's tables."""

from __future__ import annotations

import asyncio
import os
import secrets
import time
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import asyncpg

from tests.fixtures.paths import ROOT
from tests.fixtures.replicas import Process
from tests.fixtures.stack import Stack
from tools.drills.holds import Hold
from tools.drills.limits.peaks import Span
from tools.drills.limits.worker import HOLD, SIDE_FILE
from tools.drills.schedules.tables import Tables, read_tables

NAMESPACE = "default"
WORKERS = 3
PATIENCE_S = 120

RECORD_PERMITS = """
CREATE TABLE public.permits (at bigint NOT NULL);
CREATE FUNCTION public.record_permit() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$
BEGIN
    IF NEW.last_us IS DISTINCT FROM OLD.last_us THEN
        INSERT INTO public.permits VALUES (NEW.last_us / 1000);
    END IF;
    RETURN NULL;
END
$$;
CREATE TRIGGER record_permit AFTER INSERT OR UPDATE ON event_store.rates
    FOR EACH ROW EXECUTE FUNCTION public.record_permit();
"""
"""Keeps the time of every permit, also of those whose worker dies before it hears of them."""


@dataclass(slots=True, kw_only=True)
class Worker(Process):
    """A worker process that uses the event store at `url`."""

    url: str
    lease_ms: int = 0

    def start(self) -> None:
        name = f"{self.name}-{secrets.token_hex(4)}"  # a new name, or it would end its old leases early
        words = ["-m", "tools.drills.limits.worker", self.url, str(self.log.parent), name, str(self.lease_ms)]
        self.run(words, {**os.environ, "PYTHONPATH": str(ROOT)})


class Ground:
    """The workers, divided among the event stores, and a connection as the database's owner."""

    def __init__(self, stack: Stack, connection: asyncpg.Connection[asyncpg.Record]) -> None:
        self.stack = stack
        self.connection = connection
        self.event_stores = stack.of("event-store")
        self.workers = [
            Worker(name=f"worker-{nth}", log=stack.folder / f"worker-{nth}.log", url=self.event_stores[nth % 2].url)
            for nth in range(WORKERS)
        ]
        self._killed_at: dict[int, int] = {}  # by process id

    def start_workers(self, lease_ms: int) -> None:
        """Replace the workers by new ones."""
        self.kill(*self.workers)
        for worker in self.workers:
            worker.lease_ms = lease_ms
            worker.start()

    def kill(self, *workers: Worker) -> None:
        """Kill the workers, and remember when."""
        for worker in workers:
            if worker.runs:
                pid = worker.pid
                worker.kill()
                self._killed_at[pid] = time.monotonic_ns()

    async def read_tables(self) -> Tables:
        """Return all rows, from one snapshot."""
        async with self.connection.transaction(isolation="repeatable_read"):
            return (await read_tables(self.connection, [NAMESPACE]))[NAMESPACE]

    async def wait_for(self, query: str, *args: Any) -> Any:
        """Return the value of the query once it is true, or its last value after PATIENCE_S."""
        until = time.monotonic() + PATIENCE_S
        while not (value := await self.connection.fetchval(query, *args)) and time.monotonic() < until:  # noqa: ASYNC110
            await asyncio.sleep(0.1)
        return value

    def hold_steps(self) -> Hold:
        """Keep the steps of jobs and probes from ending."""
        return Hold(self.stack.folder / HOLD)

    async def wait_for_held(self, hold: Hold) -> Worker:
        """Return one of the workers in which a step waits. Raises TimeoutError after PATIENCE_S."""
        async with asyncio.timeout(PATIENCE_S):
            while not (held := [worker for worker in self.workers if hold.holds(worker.pid)]):  # noqa: ASYNC110
                await asyncio.sleep(0.05)
        return secrets.choice(held)

    async def wait_for_ends(self) -> bool:
        """Return whether all executions end in time."""
        return bool(await self.wait_for("SELECT NOT EXISTS (SELECT FROM event_store.heads WHERE ended_at IS NULL)"))

    def list_attempts(self) -> Iterator[Span]:
        """Yield the attempts in the side file. One without an end has lasted until its worker was killed."""
        spans: dict[str, Span] = {}
        for line in (self.stack.folder / SIDE_FILE).read_text().splitlines():
            attempt, group, pid, at = line.split()
            begun = spans.get(attempt)
            until = int(at) if begun else self._killed_at.get(int(pid), int(at))
            spans[attempt] = Span(group, begun.since if begun else int(at), until)
        yield from spans.values()
