"""Scenes whose logs have the rules 1 to 3."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from decimal import Decimal

import loom
from tests.compatibility.rules.scenes.scene import Scene, act, parcel, start_and_cancel


@loom.workflow
async def ship_twice(ctx):
    """The first child's key has no `@1`."""
    await ctx.run_child(parcel, 1)
    await ctx.receive("go")
    await ctx.run_child(parcel, 2)


@loom.workflow
async def release_after_cancel(ctx):
    """The cleanup has begun, but the log has no CANCEL_HEARD."""
    await act("reserve")
    try:
        await ctx.receive("paid")
    except asyncio.CancelledError:
        await act("release")
        await ctx.receive("go")
        await act("mail")
        raise


@loom.workflow
async def book_the_first(ctx):
    """Both members end before the gather wakes. The first in the list has won, although it has ended second."""

    async def lead():
        await act("quote")
        return "leader"

    async def follow():
        await leader
        return "follower"

    leader = asyncio.create_task(lead())
    winner = await ctx.gather(follow(), leader, policy="any")
    await act(f"book {winner}")
    await ctx.receive("go")
    return winner


@loom.step
async def read_price():
    return Decimal(10)


@loom.workflow
async def compare_prices(ctx):
    """The log has the first price as a text, so the second must be one, too."""
    offered = await read_price()
    await ctx.receive("go")
    await act("charge" if await read_price() == offered else "reject")


SCENES = {
    "numbers_child_keys": Scene(workflow=ship_twice, ledger=["ship 1", "ship 2"]),
    "hears_cancels": Scene(
        workflow=release_after_cancel, begin=start_and_cancel, status="cancelled", ledger=["reserve", "release", "mail"]
    ),
    "gathers_one_by_one": Scene(workflow=book_the_first, result="follower", ledger=["quote", "book follower"]),
    "keeps_types": Scene(workflow=compare_prices, ledger=["charge"]),
}
