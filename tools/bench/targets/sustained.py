"""A store that begins empty. Its statements are planned while its tables have no rows."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import asyncpg

from tests.fixtures.postgres import Postgres
from tools.bench.guards import postgres_store
from tools.bench.targets.appends import append_for, start_many
from tools.bench.targets.measurements import Bench, Round

WINDOWS = 5


@asynccontextmanager
async def fill_empty_store(bench: Bench) -> AsyncIterator[Round]:
    """Measure the first and the last of several windows, and how often Postgres flushes its log meanwhile."""

    async def run_round() -> None:
        async with postgres_store(bench.server) as store:
            owners = await start_many(store, 256)
            before = await read_flushes(bench.server)
            numbers = [len(await append_for(store, owners, 64, bench.seconds)) for _ in range(WINDOWS)]
        after = await read_flushes(bench.server)  # the connections are closed, because they count late
        bench.add("append, first seconds", numbers[0] / bench.seconds)
        bench.add("append, last seconds", numbers[-1] / bench.seconds)
        bench.add("flushes per append", (after - before) / sum(numbers))

    yield run_round


async def read_flushes(server: Postgres) -> int:
    """Return how often Postgres has flushed its log."""
    connection = await asyncpg.connect(server.url)
    try:
        return await connection.fetchval("SELECT wal_sync FROM pg_stat_wal")
    finally:
        await connection.close()
