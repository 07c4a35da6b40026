"""The workflows in the image of the chart's workers: the demo's, and those that outlast a pod or a split."""

from __future__ import annotations

import asyncio
import socket
from pathlib import Path

from audit import audit, audit_one  # type: ignore[import-not-found]  # the image has it beside this file

import loom

__all__ = ["audit", "audit_one", "relay", "slow"]

STEP_S = 15  # less than the chart's drain time
DELETED = Path("/tmp/deleted")  # the drill creates this file once it has deleted the pod


@loom.step
async def name_pod() -> str:
    """Return the name of the pod that ran this step to its end."""
    print("the slow step has begun")
    await asyncio.sleep(STEP_S)
    while not await asyncio.to_thread(DELETED.exists):  # noqa: ASYNC110 - in another process
        await asyncio.sleep(0.1)
    return socket.gethostname()


@loom.workflow
async def slow(ctx: loom.Context) -> str:
    """Run the slow step."""
    return await name_pod()


@loom.workflow
async def relay(ctx: loom.Context) -> str:
    """Return a message after a sleep, which needs the timers of the execution's shard."""
    word: str = await ctx.receive("word")
    await ctx.sleep(2)
    return word
