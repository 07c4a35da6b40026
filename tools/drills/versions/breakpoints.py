"""Orders with a real, forgotten `breakpoint()`. Run this without a terminal, in the Python that is to be tried.

The last line has the status and the ledger for each place of the breakpoint, before and after a resume.
"""

from __future__ import annotations

import asyncio
import json
import logging
import pdb
from functools import partial

import loom
from loom.testing import Loom, run_virtually

PLACES = ("workflow", "saga", "map", "gather", "task group", "step", "sync step", "task of a step")

ledger: list[str] = []
forgotten: set[str] = set()


def stop_at(place: str) -> None:
    """Reach the breakpoint if it is in this place. Before Python 3.13, pdb stops at the next line."""
    if place in forgotten:
        breakpoint()
    ledger.extend(())


async def stop_later(place: str) -> None:
    """Do the same in a coroutine."""
    stop_at(place)


@loom.step
async def refund() -> None:
    """Reverse the charge."""
    ledger.append("refund")


@loom.step
async def charge() -> None:
    """Have an effect."""
    ledger.append("charge")
    stop_at("step")
    await asyncio.gather(stop_later("task of a step"))


@loom.step
def ship() -> None:
    """Have an effect in a thread."""
    ledger.append("ship")
    stop_at("sync step")


@loom.workflow
async def order(ctx: loom.Context, place: str) -> None:
    """Charge in this kind of place, and ship."""

    async def pay(_: object = None) -> None:
        await charge.options(undo=refund)()
        stop_at(place if "step" not in place else "")

    if place == "saga":
        async with ctx.saga():
            await pay()
    elif place == "map":
        await ctx.map(pay, [0], on_error="collect")
    elif place == "gather":
        await asyncio.gather(pay())
    elif place == "task group":
        async with asyncio.TaskGroup() as group:
            group.create_task(pay())
    else:
        await pay()
    await ship()


async def play(place: str) -> list[str]:
    """Return the status and the ledger after the stop, and the status after the fix."""
    # On Python 3.15, a pdb that has quit ignores all later breakpoints. Each place stands for a new worker.
    pdb.Pdb._last_pdb_instance = None  # type: ignore[attr-defined]
    ledger.clear()
    forgotten.add(place)
    async with Loom() as env:
        env.work(order)
        await env.client.start(order.options(id="o"), place)
        stopped = [(await env.until("o", "blocked", "failed", "completed")).display_status, *ledger]
        forgotten.clear()
        if stopped[0] == "blocked":
            await env.client.resume("o")
        return [*stopped, (await env.until("o", "blocked", "failed", "completed")).display_status]


if __name__ == "__main__":
    logging.disable()
    print("\n" + json.dumps({place: run_virtually(partial(play, place)) for place in PLACES}))
