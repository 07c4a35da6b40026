"""The drill's workflows. Each effect is a line in the file `ledger`, with the idempotency key of its step."""

from __future__ import annotations

import asyncio
import logging
import random
import resource
import time
from pathlib import Path

import loom

MAILS_PER_S = 5
BUDGET = 5
LARGE_BYTES = 20 << 20


def note(effect: str, id: str) -> None:
    """Have an effect."""
    with open("ledger", "a") as ledger:
        ledger.write(f"{effect} {id} {loom.this_step().idempotency_key}\n")


@loom.step
def charge(id: str) -> None:
    """Take the money."""
    note("charge", id)


@loom.step
def refund(id: str) -> None:
    """Give the money back."""
    note("refund", id)


@loom.step
def ship(id: str) -> None:
    """Print after the effect, where an error would repeat it."""
    note("ship", id)
    print("shipped", id, flush=True)


@loom.workflow
async def parcel(ctx: loom.Context, id: str) -> None:
    """Ship as a child."""
    await ship(id)


@loom.workflow
async def order(ctx: loom.Context, id: str, sleep_s: float) -> None:
    """Charge, sleep and ship."""
    await charge.options(undo=refund)(id)
    await ctx.sleep(sleep_s)
    await ctx.run_child(parcel, id)


@loom.job(process=True)
def in_process(id: str) -> None:
    """Have an effect in a step's process."""
    note("in_process", id)
    print("done", id, flush=True)


@loom.job
async def in_executor(id: str) -> None:
    """Have an effect in a thread of asyncio."""
    await asyncio.to_thread(note, "in_executor", id)


@loom.job
async def linger(id: str, seconds: float) -> None:
    """Have an effect, and then need the lease for a long time."""
    note("linger", id)
    await asyncio.sleep(seconds)


@loom.job(rate=loom.Rate("mail", MAILS_PER_S))
def mail(id: str) -> None:
    """Have an effect within a rate."""
    note("mail", id)
    with open("mail-times", "a") as times:
        times.write(f"{time.monotonic()}\n")


@loom.step(reserve={"usd": 1})
async def buy(id: str) -> None:
    """Spend the whole reservation."""
    note("buy", id)


@loom.workflow
async def purchase(ctx: loom.Context, id: str) -> None:
    """Spend from a budget that all purchases share."""
    ctx.budget(BUDGET, "usd", name="shop")
    await buy(id)


@loom.step
async def count_tick(scheduled_at: str) -> None:
    """Have the effect of a schedule's run."""
    note("tick", scheduled_at)


@loom.workflow
async def tick(ctx: loom.Context) -> None:
    """Run on a schedule."""
    await count_tick(str(ctx.scheduled_at.timestamp()))


def make_large_value() -> bytes:
    """Return bytes that are too many for the store."""
    return random.Random(0).randbytes(LARGE_BYTES)


@loom.job
def render() -> bytes:
    """Return a value that goes to the folder of large values."""
    return make_large_value()


# Faults that only the worker can cause itself.


@loom.job
async def limit_processes(most: int | None) -> None:
    """Set this worker's limit on threads and processes, or lift it."""
    _, hard = resource.getrlimit(resource.RLIMIT_NPROC)
    resource.setrlimit(resource.RLIMIT_NPROC, (most or hard, hard))


@loom.job
async def flood() -> None:
    """Log more than a pipe holds, in the first attempt."""
    if not Path("flooded").exists():  # noqa: ASYNC240 - this job is meant to block
        Path("flooded").touch()  # noqa: ASYNC240
        logging.getLogger(__name__).warning("x" * 1_000_000)
