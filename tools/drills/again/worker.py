"""A worker of the drill: `python -m tools.drills.again.worker URL`."""

from __future__ import annotations

import asyncio
import sys
from contextlib import suppress

import loom

LEASE_MS = 5_000  # a shorter one makes workers on a busy machine lose their executions again and again


@loom.step
async def handle(numbers: list[int]) -> None:
    """Take long enough for further messages to come during the run."""
    await asyncio.sleep(0.02 * len(numbers))


@loom.workflow
async def mailbox(ctx: loom.Context, has_continued: bool = False) -> None:
    """Read a few messages, and end in some way."""
    numbers: list[int] = []
    with suppress(TimeoutError):
        async with ctx.timeout(1 if has_continued else None):
            if ctx.random().random() < 0.5:
                numbers.append(await ctx.receive("number", type=int))
            else:
                numbers += await ctx.receive_many("number", most=4, within=0.1, type=int)
    await handle(numbers)
    await ctx.emit("handled", numbers)
    luck = ctx.random().random()
    if luck < 0.04:
        raise loom.Fatal("bad luck")
    if luck < 0.12:
        ctx.continue_as_new(True)


if __name__ == "__main__":
    asyncio.run(loom.Worker(sys.argv[1], [mailbox], ttl_ms=LEASE_MS).run(owns_process=True))
