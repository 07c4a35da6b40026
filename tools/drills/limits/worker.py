"""A worker of the drill: `python -m tools.drills.limits.worker URL FOLDER NAME LEASE_MS`. It writes to the folder."""

from __future__ import annotations

import asyncio
import os
import secrets
import sys
import time
from pathlib import Path

import loom

CONCURRENCY = 40
STEP_S = 0.15
RATE = 100
SIDE_FILE, GATE_FILE = "side", "gate"


def _write(*words: object) -> None:
    with Path(sys.argv[2], SIDE_FILE).open("a") as file:
        file.write(" ".join(map(str, (*words, os.getpid(), time.monotonic_ns()))) + "\n")


@loom.step
async def toil(group: str) -> None:
    """Take some time, and note when."""
    attempt = secrets.token_hex(8)
    _write(attempt, group)
    await asyncio.sleep(STEP_S)
    _write(attempt, group)


@loom.workflow
async def job(ctx: loom.Context, group: str) -> None:
    """Take a slot twice, with a park in between."""
    await toil(group)
    await ctx.sleep(0.1)
    await toil(group)


@loom.step
async def wait_at_gate() -> None:
    """Return when the drill has created its file."""
    while not await asyncio.to_thread(Path(sys.argv[2], GATE_FILE).exists):  # noqa: ASYNC110 - in another process
        await asyncio.sleep(0.1)


@loom.workflow
async def probe(ctx: loom.Context) -> None:
    """Keep a slot until the drill has seen it."""
    await wait_at_gate()


@loom.workflow
async def trifle(ctx: loom.Context) -> None:
    """End at once."""


@loom.step(rate=loom.Rate("drill", RATE))
async def call() -> None:
    """Need a permit."""


@loom.workflow
async def caller(ctx: loom.Context, calls: int) -> None:
    """Ask for several permits at once."""
    await asyncio.gather(*(call() for _ in range(calls)))


if __name__ == "__main__":
    loom.run_worker(
        sys.argv[1], [job, probe, trifle, caller], name=sys.argv[3], ttl_ms=int(sys.argv[4]), concurrency=CONCURRENCY
    )
