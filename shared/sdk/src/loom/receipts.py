"""Receipts: the rows in your own database with which the steps that have a `transaction` commit their results."""

from __future__ import annotations

import asyncio
from datetime import timedelta
from importlib import import_module
from typing import Any, NamedTuple

from loom.client.executions import Client
from loom.clock import Duration, ms_left
from loom.kernel import calls as c
from loom.outbox.relay import Pool

KEEP = timedelta(days=7)  # a receipt also stops the late transaction of a worker that was frozen for up to so long
PAGE_RUNS = 50
CLOCK_JUMP_MS = 3_600_000  # by which the store's clock may have gone back between the starts of a debounced run

# `attempt` is a fence token and a count. No attempt up to that one can commit any more.
CREATE = """\
CREATE TABLE IF NOT EXISTS loom_receipts (
    namespace    text NOT NULL,
    execution_id text NOT NULL,
    started_ms   bigint NOT NULL,
    key          text NOT NULL,
    attempt      bigint[] NOT NULL,
    result       bytea,
    types        bytea,
    written_at   timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (namespace, execution_id, started_ms, key)
);
"""

_READ_RUNS = """
SELECT execution_id, started_ms, count(*), max(written_at) < now() - $4::bigint * interval '1 ms' FROM loom_receipts
 WHERE (namespace, execution_id, started_ms) > ($1, $2, $3) AND namespace = $1
 GROUP BY namespace, execution_id, started_ms ORDER BY namespace, execution_id, started_ms LIMIT $5
"""
_DELETE = "DELETE FROM loom_receipts WHERE (namespace, execution_id, started_ms) = ($1, $2, $3)"


class Pruned(NamedTuple):
    """The numbers of receipts that `prune` has deleted and kept."""

    deleted: int
    kept: int


def declare_table(metadata: Any) -> None:
    """Add the table of receipts to a `MetaData` of SQLAlchemy: `loom.receipts.declare_table(Base.metadata)`.

    Alembic and `create_all` then create the table. Without this call, Alembic proposes to drop the table.
    """
    sql = import_module("sqlalchemy")
    if "loom_receipts" in metadata.tables:
        return
    # Tests often create all tables on SQLite, which has no arrays.
    numbers = import_module("sqlalchemy.dialects.postgresql").ARRAY(sql.BigInteger).with_variant(sql.Text(), "sqlite")
    sql.Table(
        "loom_receipts",
        metadata,
        sql.Column("namespace", sql.Text, primary_key=True),
        sql.Column("execution_id", sql.Text, primary_key=True),
        sql.Column("started_ms", sql.BigInteger, primary_key=True),
        sql.Column("key", sql.Text, primary_key=True),
        sql.Column("attempt", numbers, nullable=False),
        sql.Column("result", sql.LargeBinary),
        sql.Column("types", sql.LargeBinary),
        sql.Column("written_at", sql.DateTime(timezone=True), nullable=False, server_default=sql.func.now()),
        schema=sql.BLANK_SCHEMA,  # Loom's statements name none
    )


async def prune(pool: Pool, client: Client, *, older_than: Duration = KEEP, dry_run: bool = False) -> Pruned:
    """Delete the receipts that no rerun can need: `await loom.receipts.prune(pool, client)`.

    A receipt is the row in your database in which a step with `transaction` has stored the result. A run's receipts are
    deleted if the run was deleted, has continued as new, or has lost the id to a new start. The run's newest receipt
    must also be older than `older_than`, in seconds or as a timedelta. The default is 7 days. Only the client's
    namespace is pruned. `pool` is a pool of asyncpg. With other drivers, run `loom receipts prune`. `dry_run` only
    counts.
    """
    deleted = kept = 0
    after: tuple[str, int] = ("", 0)
    async with pool.acquire() as connection:
        while runs := await connection.fetch(_READ_RUNS, client.namespace, *after, ms_left(older_than), PAGE_RUNS):
            old = [run for run in runs if run[3]]
            starts = await asyncio.gather(*(_read_start(client, run[0]) for run in old))
            spent = [run for run, started_ms in zip(old, starts, strict=True) if _is_spent(run[1], started_ms)]
            if not dry_run:
                await connection.executemany(_DELETE, [(client.namespace, run[0], run[1]) for run in spent])
            count = sum(run[2] for run in spent)
            deleted, kept, after = deleted + count, kept + sum(run[2] for run in runs) - count, runs[-1][:2]
    return Pruned(deleted, kept)


def _is_spent(started_ms: int, newest_ms: int | None) -> bool:
    """Return whether a run isn't the newest under its id. A debounced run counts from its last start, not its first."""
    return newest_ms is None or started_ms < newest_ms - CLOCK_JUMP_MS


async def _read_start(client: Client, execution_id: Any) -> int | None:
    """Return when the log of the run with this id begins. Only that run can be rerun, and its reruns copy the time."""
    log = await client.store.ask(c.ReadEvents(namespace=client.namespace, execution_id=execution_id, limit=1))
    return log.events[0].recorded_at if log.events else None


__all__ = ["Pruned", "declare_table", "prune"]
