"""A worker whose steps insert a row. For some rows it kills or freezes itself, once, at a point around the commit."""

from __future__ import annotations

import asyncio
import itertools
import os
import signal
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from pathlib import Path
from typing import Any

import asyncpg
import psycopg

import loom

LEASE_MS = 4_000
POLL_WAIT_MS = 500  # less than a lease, or the poll of a frozen worker would claim its own executions again
CONCURRENCY = 4
FAULT_EVERY = 21  # rows; an odd number, so that both drivers get faults
POINTS = ("before the receipt", "before the commit", "after the commit")
FAULTS = [*itertools.product(POINTS[::-1], ("killed", "killed", "frozen", "frozen"))]
RETRY = loom.Retry(20, cap=1)  # Postgres ends the transactions of a worker that is frozen

_number: ContextVar[int | None] = ContextVar("number", default=None)
_pool: asyncpg.Pool[Any]


def pass_point(point: str) -> None:
    """Send this process its signal, if the row that it writes has a fault here. A file notes each fault."""
    if (number := _number.get()) is None or number % FAULT_EVERY:
        return
    at, fate = FAULTS[number // FAULT_EVERY % len(FAULTS)]
    note = Path(sys.argv[3], f"{fate} {at}.{number}")
    if at == point and not note.exists():
        note.touch()
        os.kill(os.getpid(), signal.SIGKILL if fate == "killed" else signal.SIGSTOP)


class AsyncConnection(asyncpg.Connection):  # type: ignore[type-arg]
    """Passes the points around each commit."""

    async def execute(self, query: str, *args: Any, **kwargs: Any) -> str:
        """Run a statement, which may be the commit."""
        if query != "COMMIT;":
            return await super().execute(query, *args, **kwargs)
        pass_point("before the commit")
        status = await super().execute(query)
        pass_point("after the commit")
        return status


class SyncConnection(psycopg.Connection[Any]):
    """Passes the points around each commit."""

    @contextmanager
    def transaction(self, *args: Any, **kwargs: Any) -> Iterator[psycopg.Transaction]:
        """Commit after the block."""
        with super().transaction(*args, **kwargs) as transaction:
            yield transaction
            pass_point("before the commit")
        pass_point("after the commit")


async def insert_async(connection: Any, number: int) -> int:
    """Insert a row through asyncpg, and return its id."""
    _number.set(number)
    id: int = await connection.fetchval("INSERT INTO entries (number) VALUES ($1) RETURNING id", number)
    pass_point("before the receipt")
    return id


def insert_sync(connection: Any, number: int) -> int:
    """Insert a row through psycopg, and return its id."""
    _number.set(number)
    id: int = connection.execute("INSERT INTO entries (number) VALUES (%s) RETURNING id", [number]).fetchone()[0]
    pass_point("before the receipt")
    return id


WITH_RECEIPTS = (
    loom.step(transaction=lambda: _pool, retry=RETRY)(insert_async),
    loom.step(transaction=lambda: SyncConnection.connect(sys.argv[2]), retry=RETRY)(insert_sync),
)


@loom.step(retry=RETRY)
async def insert_without_receipt(number: int) -> int:
    """Make the same transaction in an ordinary step: the negative control."""
    async with _pool.acquire() as connection, connection.transaction():
        return await insert_async(connection, number)


@loom.workflow
async def book(ctx: loom.Context, number: int, has_receipt: bool) -> int:
    """Return the id of the row."""
    return await (WITH_RECEIPTS[number % 2](number) if has_receipt else insert_without_receipt(number))


async def main(url: str, database: str) -> None:
    """Work until the process is killed."""
    global _pool
    _pool = await asyncpg.create_pool(database, min_size=0, max_size=CONCURRENCY + 1, connection_class=AsyncConnection)
    await loom.Worker(url, [book], ttl_ms=LEASE_MS, concurrency=CONCURRENCY, poll_wait_ms=POLL_WAIT_MS).run()


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:3]))
