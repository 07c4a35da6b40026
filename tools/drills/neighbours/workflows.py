"""The workflows of the drill: healthy ones, and some that harm every execution on the same worker."""

from __future__ import annotations

import asyncio
import os
import signal
import sys
import time
from pathlib import Path

import loom
from loom.worker.run import exits

HEALTHY_S = 4.0
CRASH_S = 2.0
"""A healthy step is still running when a culprit ends the process."""

if "NEIGHBOURS_TOGETHER" in os.environ:
    exits.SUSPECT_AFTER = sys.maxsize  # no step is suspected of anything


@loom.step
def work(name: str) -> None:
    """Note that the step has begun, then take a while."""
    with Path(os.environ["NEIGHBOURS_BEGUN"]).open("a") as begun:
        begun.write(f"{name}\n")
    time.sleep(HEALTHY_S)


@loom.step
async def look() -> None:
    """Do nothing."""


@loom.step
async def die() -> None:
    """End the process, and everything that runs in it."""
    await asyncio.sleep(CRASH_S)
    os.kill(os.getpid(), signal.SIGKILL)


@loom.step
async def spin() -> None:
    """Block the worker's loop forever."""
    while True:
        pass


@loom.workflow
async def healthy(ctx: loom.Context) -> None:
    """Run one step."""
    await work(ctx.execution_id)


@loom.workflow
async def parent(ctx: loom.Context) -> None:
    """Run short steps while a child works."""
    child = asyncio.ensure_future(ctx.run_child(healthy))
    while not child.done():
        await look()
        await ctx.sleep(0.5)
    await child


@loom.workflow
async def killer(ctx: loom.Context) -> None:
    """Kill the worker."""
    await die()


@loom.workflow
async def busy_killer(ctx: loom.Context) -> None:
    """Kill the worker while other steps complete."""
    death = asyncio.ensure_future(die())
    while not death.done():
        await look()
        await ctx.sleep(0.5)


@loom.workflow
async def blocker(ctx: loom.Context) -> None:
    """Block the worker."""
    await spin()


@loom.workflow
async def unreadable(ctx: loom.Context) -> None:
    """Do nothing. The execution's log gets damaged."""
