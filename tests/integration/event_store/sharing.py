"""Programs for other processes that share a store with a test."""

from __future__ import annotations

import asyncio
import multiprocessing
import os
from multiprocessing.connection import Connection
from pathlib import Path
from threading import Barrier

from loom.ids import ExecutionId, GrantSecret, Namespace
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom_event_store.sqlite.store import SqliteEventStore

NAMESPACE = Namespace("default")


def claim_all(path: Path, gate: Barrier, claims: multiprocessing.Queue[list[str]]) -> None:
    """Claim two executions at a time until none is left, then send their ids."""
    store = SqliteEventStore.open(path)
    gate.wait()
    claims.put(asyncio.run(_claim_all(store)))
    store.close()


async def _claim_all(store: SqliteEventStore) -> list[str]:
    mine: list[str] = []
    while True:
        call = c.ClaimRunnable(
            namespace=NAMESPACE,
            queue="default",
            workflows=("w@0",),
            max=2,
            grant_secret=GrantSecret(f"{os.getpid()}-{len(mine):032}"),
            owner="a process",
            ttl_ms=60_000,
        )
        claims = await store.ask(call)
        if not claims.items:
            return mine
        mine += [claimed.credential.execution_id for claimed in claims.items]


def append_forever(path: Path, acknowledged: Connection) -> None:
    """Append to one execution in unfenced mode. Report each sequence once the store has acknowledged it."""
    store = SqliteEventStore.open(path)
    asyncio.run(_append_forever(store, acknowledged))


async def _append_forever(store: SqliteEventStore, acknowledged: Connection) -> None:
    id = ExecutionId("a")
    await store.ask(c.Start(namespace=NAMESPACE, execution_id=id, batch_id="start", workflow="w"))
    number = 0
    while True:
        number += 1
        call = c.Append(
            namespace=NAMESPACE,
            execution_id=id,
            incarnation="*",
            batch_id=f"batch {number}",
            events=(NewEvent(kind="note"),),
        )
        acknowledged.send((await store.ask(call)).last_seq)
