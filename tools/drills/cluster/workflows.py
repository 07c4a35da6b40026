"""The workflows in the image of the chart's workers: the demo's, and those that outlast a pod, a pause or a split."""

from __future__ import annotations

import asyncio
import os
import signal
import socket
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.request import urlopen

from audit import audit, audit_one  # type: ignore[import-not-found]  # the image has it beside this file

import loom

__all__ = ["audit", "audit_one", "convert", "order", "relay", "slow"]

STEP_S = 15  # less than the chart's drain time
DELETED = Path("/tmp/deleted")  # the drill creates this file once it has deleted the pod
BURST = Path("/tmp/burst")  # outlives the container, so that the job kills only one
MENDED = Path("/tmp/mended")  # the drill creates this file once the job that outruns every worker is blocked
NEEDED_MIB = 1024  # twice the pod's limit, and bounded because a cluster may not enforce limits
LEAK_S = 0.025  # for each MiB, which leaves a busy worker over a second to notice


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


@loom.step
def pack() -> None:
    """Do the work before the paused step."""
    _call_vendor("pack")


@loom.step
def ship() -> int:
    """Return the number of the attempt. The drill pauses this step."""
    _call_vendor("ship")
    return loom.this_step().attempt


@loom.workflow
async def order(ctx: loom.Context, is_collected: bool = False) -> int | None:
    """Pack a parcel, and ship it unless the customer collects it."""
    await pack()
    if is_collected:
        return None
    return await ship()


@loom.job(process=True, retry=loom.Retry(2))
def convert(document: str) -> int:
    """Return the number of the attempt. Three documents need too much memory, and others wait for their file."""
    _call_vendor("begin")
    if document == "burst" and not BURST.exists():
        BURST.touch()
        with _frozen_worker():
            _allocate(pause_s=0)
    elif document == "bomb":
        if not MENDED.exists():
            with _frozen_worker():
                _allocate(pause_s=0)
    elif document in ("leak", "burst"):
        _allocate(pause_s=LEAK_S)
    else:
        while not Path("/tmp", document).exists():
            time.sleep(0.2)
    _call_vendor("store")
    return loom.this_step().attempt


def _allocate(*, pause_s: float) -> None:
    kept = []
    for _ in range(NEEDED_MIB):
        kept.append(b"x" * (1 << 20))
        time.sleep(pause_s)


@contextmanager
def _frozen_worker() -> Iterator[None]:
    """Keep the worker from reading the memory, so that the job wins the race to the limit on every machine."""
    keeper = Path(f"/proc/{os.getppid()}/stat").read_text()
    worker = int(keeper.rpartition(")")[2].split()[1])
    os.kill(worker, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(worker, signal.SIGCONT)


def _call_vendor(action: str) -> None:
    urlopen(f"http://vendor:8000/?{action},{loom.this_step().execution_id},{socket.gethostname()}", timeout=60).close()
