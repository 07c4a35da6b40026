"""The workflows of the drill. Their workers run in the drill's process, so their steps write to a ledger in memory."""

from __future__ import annotations

import asyncio
import time
from collections import defaultdict
from dataclasses import dataclass, field

import loom
from tools.drills.limits.peaks import Span

STEP_S = 0.4


@dataclass(slots=True)
class Ledger:
    """The effects in one namespace. `spans`: the attempts whose results were recorded, so they kept their slot."""

    attempts: int = 0
    spans: set[Span] = field(default_factory=set)
    delivered: set[str] = field(default_factory=set)
    runs_by_time: defaultdict[float, set[str]] = field(default_factory=lambda: defaultdict(set))


LEDGERS: dict[str, Ledger] = {}


@loom.step
async def pack(namespace: str) -> tuple[float, float]:
    """Take some time, and return its beginning and end."""
    LEDGERS[namespace].attempts += 1
    since = time.monotonic()
    await asyncio.sleep(STEP_S)
    return since, time.monotonic()


@loom.step
async def deliver(namespace: str, order_id: str, packed: tuple[float, float]) -> None:
    """Enter an order into the ledger."""
    LEDGERS[namespace].spans.add(Span(namespace, *packed))
    LEDGERS[namespace].delivered.add(order_id)


@loom.workflow
async def label(ctx: loom.Context, order_id: str) -> None:
    """Sleep, and send the parent a message."""
    await ctx.sleep(0.5)
    await ctx.send(order_id, "label")


@loom.workflow
async def order(ctx: loom.Context, namespace: str) -> None:
    """Need a slot, the timers, the supervisor, and a message from outside with the order's id."""
    packed = await pack(namespace)
    await ctx.run_child(label, ctx.execution_id)
    await ctx.receive("label")
    await deliver(namespace, await ctx.receive("paid"), packed)


@loom.step
async def note_time(namespace: str, at: float) -> None:
    """Enter a scheduled time into the ledger. The step's key differs for each run, even of the same id."""
    LEDGERS[namespace].runs_by_time[at].add(loom.this_step().idempotency_key)


@loom.workflow
async def tick(ctx: loom.Context, namespace: str) -> None:
    """Record the scheduled time."""
    assert ctx.scheduled_at is not None
    await note_time(namespace, ctx.scheduled_at.timestamp())
