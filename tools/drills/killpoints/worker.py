"""A worker that kills itself just before or just after its nth write, and notes what its steps have paid for."""

from __future__ import annotations

import os
import signal
import sys
from pathlib import Path
from typing import Any

import loom
from loom.client.event_store import HttpEventStore
from loom.kernel import calls as c

OWNERSHIP = (c.ClaimRunnable, c.Renew, c.RenewBatch, c.Release, c.Query, c.DescribeWorkflows, c.DeclareLimits)
"""Calls that write nothing of the workflow."""

EFFECTS, LAST_WRITE = "effects", "last-write"  # files in the worker's folder


def pay(what: str) -> None:
    """Note an effect outside of Loom."""
    with Path(sys.argv[3], EFFECTS).open("a") as file:
        file.write(f"{what}\n")


@loom.step
async def reserve(order: str) -> int:
    """Pay once."""
    pay("reserve")
    return len(order)


@loom.step
async def build(parts: int) -> list[int]:
    """Pay for each part, and continue after the last one that was saved."""
    checkpoint = loom.this_step().checkpoint
    built = len(await checkpoint.get() or b"")
    for number in range(built, parts):
        pay(f"part {number}")
        await checkpoint.put(b"x" * (number + 1))
    return list(range(parts))


@loom.workflow
async def order(ctx: loom.Context, name: str) -> list[int]:
    """Reserve, wait, build and end."""
    ctx.set_status("reserves")
    size = await reserve(name)
    await ctx.sleep(0.2)
    ctx.set_status("builds")
    return await build(size)


class Dying(HttpEventStore):
    """A store that kills this process at the nth write, `before` or `after` it."""

    def __init__(self, url: str, nth: int, side: str) -> None:
        super().__init__(url)
        self._left, self._side = nth, side

    async def ask(self, call: c.Call[Any]) -> Any:
        """Make the call, if this process lives."""
        if isinstance(call, OWNERSHIP):
            return await super().ask(call)
        self._left -= 1
        if self._left == 0 and self._side == "before":
            _die(call)
        answer = await super().ask(call)
        if self._left == 0:
            _die(call)
        return answer

    def clone(self) -> HttpEventStore | None:
        """Renewals have a store of their own, which never dies."""
        return None


def _die(call: c.Call[Any]) -> None:
    kinds = "+".join(event.kind for event in getattr(call, "events", ()))
    Path(sys.argv[3], LAST_WRITE).write_text(f"{type(call).__name__} {kinds}".strip())
    os.kill(os.getpid(), signal.SIGKILL)


if __name__ == "__main__":
    _, url, queue, _, nth, side = sys.argv
    loom.run_worker(Dying(url, int(nth), side), [order], queue=queue, ttl_ms=1_000, poll_wait_ms=500)
