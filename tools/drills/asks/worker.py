"""A worker of the drill: `python -m tools.drills.asks.worker URL`."""

from __future__ import annotations

import asyncio
import os
import signal
import sys
from typing import Any, TypeVar

import loom
from loom.client.event_store import HttpEventStore
from loom.kernel import calls as c
from loom.kernel.model.events import EventKind
from loom.worker.approvals import Decided

A = TypeVar("A")

LEASE_MS = 2_000
PER_RUN = 40
FREEZES_AFTER = 25  # replies


@loom.workflow
async def tally(ctx: loom.Context, count: int = 0) -> None:
    """Number the requests. Each reply also names the process that made it, which differs between replays."""
    for number in range(count + 1, count + PER_RUN + 1):
        request = await ctx.request("count", type=int)
        await request.reply({"asked": request.payload, "number": number, "pid": os.getpid()})
    ctx.continue_as_new(count + PER_RUN)


@loom.workflow
async def race(ctx: loom.Context, timeout_s: float) -> str | None:
    """Return the name of the decider, or None after the timeout."""
    try:
        return (await ctx.approval("go", type=Decided[bool], timeout=timeout_s)).by
    except loom.MessageTimeout:
        return None


class FreezingStore:
    """Stops this process just before it sends one of its replies. The drill continues it after its lease has ended."""

    def __init__(self, store: HttpEventStore) -> None:
        self._store = store
        self._replies = 0
        self.clone = store.clone

    async def ask(self, call: c.Call[A]) -> A:
        events: Any = getattr(call, "events", ())
        if any(event.kind == EventKind.EXECUTION_MESSAGE_REPLIED for event in events):
            self._replies += 1
            if self._replies == FREEZES_AFTER:
                os.kill(os.getpid(), signal.SIGSTOP)
                return await asyncio.shield(self._store.ask(call))  # or the worker may notice its loss and send nothing
        return await self._store.ask(call)


async def work(url: str) -> None:
    """Run a worker until it is killed."""
    worker = loom.Worker(FreezingStore(HttpEventStore(url)), [tally, race], name=f"pid{os.getpid()}", ttl_ms=LEASE_MS)
    await worker.run()


if __name__ == "__main__":
    asyncio.run(work(sys.argv[1]))
