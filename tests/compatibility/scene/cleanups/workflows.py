"""The program of the scene of cleanups. The rules of `scene/workflows.py` apply, and it needs Loom 0.9.0 or later.

Its steps write to the ledger of the scene of effects.
"""

import asyncio

import loom
from tests.compatibility.scene.effects.workflows import SIDE, note

CARDS = ["a", "b"]
OUTAGES = []  # of this worker


@loom.step
async def refund(story, result):
    """Reverse `charge`."""
    return await note(story, "refunded")


@loom.step
async def charge(story):
    """Take a payment."""
    return await note(story, "charged")


@loom.step(retry=None)
async def ship(story):
    """Send a parcel. The first parcel of the item `a` fails."""
    if story == "a" and SIDE == "before" and not OUTAGES:
        OUTAGES.append(story)
        raise OSError("the carrier is down")
    return await note(story, "shipped")


@loom.workflow
async def parcel(ctx):
    """Wait for a message that never comes."""
    await ctx.receive("packed")


@loom.workflow
async def takes_back(ctx):
    """After a cancel, each of two tasks begins its cleanup with a map, whose item waits for the returned goods."""

    async def take_back(story):
        await ctx.receive(story)
        await refund(story, None)

    async def sell(story):
        try:
            await ctx.run_child(parcel)
        except asyncio.CancelledError:
            await ctx.map(take_back, [story])
            raise

    first, second = (asyncio.create_task(sell(story)) for story in ("first", "second"))
    await first
    await second


@loom.workflow
async def sells_twice(ctx):
    """Fail to ship the item `a`, and sell that item again in a second pass."""

    async def sell(card):
        async with ctx.saga():
            await charge.options(undo=refund)(card)
            await ship(card)

    ends = await ctx.map(sell, CARDS, on_error="collect")
    await ctx.map(sell, [card for card, end in zip(CARDS, ends, strict=True) if end is not None])


@loom.workflow
async def abandons_a_wait(ctx):
    """Let a wait lose its race, so that it takes the first of two messages."""
    await ctx.wait([ctx.receive("item"), ship("reminder")], return_when=asyncio.FIRST_COMPLETED)
    return await ctx.receive("item")
