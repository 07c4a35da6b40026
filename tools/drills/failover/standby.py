"""A primary and its asynchronous streaming standby, as two real servers."""

from __future__ import annotations

import asyncio
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from signal import SIGINT, SIGQUIT
from typing import Any

import asyncpg

from tests.fixtures.postgres import (
    DURABLE,
    Postgres,
    account_options,
    initialised_folder,
    locate,
    make_server_folder,
    start_postgres,
    started_postgres,
    stop_postgres,
)


@dataclass(frozen=True, slots=True)
class Pair:
    """A primary and its standby."""

    primary: Postgres
    standby: Postgres

    async def await_shipped(self) -> None:
        """Wait until the standby has replayed everything that the primary has written."""
        written = await fetch(self.primary, "SELECT pg_current_wal_lsn()::text")
        while not await fetch(self.standby, f"SELECT pg_last_wal_replay_lsn() >= '{written}'::pg_lsn"):  # noqa: ASYNC110 - another process has no event
            await asyncio.sleep(0.02)

    async def disconnect(self) -> None:
        """Disconnect the standby. The primary still acknowledges writes, since replication is asynchronous."""
        await self.standby.execute("ALTER SYSTEM SET primary_conninfo = ''")
        await self.standby.execute("SELECT pg_reload_conf()")
        while await fetch(self.primary, "SELECT count(*) FROM pg_stat_replication"):  # noqa: ASYNC110 - another process has no event
            await asyncio.sleep(0.02)

    def kill_primary(self) -> None:
        """Kill the primary without a shutdown."""
        stop_postgres(self.primary, SIGQUIT)

    async def promote(self) -> None:
        """Promote the standby, and return when it accepts writes."""
        assert await fetch(self.standby, "SELECT pg_promote(true, 30)")


async def fetch(server: Postgres, query: str) -> object:
    """Return the only column of the only row."""
    connection = await asyncpg.connect(server.url)
    try:
        return await connection.fetchval(query)
    finally:
        await connection.close()


@contextmanager
def streaming_pair() -> Iterator[Pair]:
    """Start both servers, and stop them at the end in any case."""
    with (
        initialised_folder() as template,
        started_postgres(template, DURABLE) as primary,
        streaming_standby(primary, DURABLE) as standby,
    ):
        yield Pair(primary, standby)


@contextmanager
def streaming_standby(primary: Postgres, settings: Mapping[str, str]) -> Iterator[Postgres]:
    """Start an asynchronous standby from a base backup, and stop it at the end in any case."""
    with make_server_folder() as folder:
        copy: list[Any] = ["-D", folder / "data", "-h", "127.0.0.1", "-p", str(primary.port), "-U", "postgres"]
        options = ["-R", "-X", "stream", "-c", "fast", "--no-sync"]
        subprocess.run([locate("pg_basebackup"), *copy, *options], check=True, cwd=folder, **account_options())
        standby = start_postgres(folder, settings)
        try:
            yield standby
        finally:
            stop_postgres(standby, SIGINT)
