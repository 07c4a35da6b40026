"""The program of the scene of batches. The rules of `scene/workflows.py` apply, and it needs Loom 0.5.0 or later.

Its steps write to the ledger of the scene of effects.
"""

import asyncio
from contextlib import suppress

import loom
from tests.compatibility.scene.debts.workflows import mail, pay, refund
from tests.compatibility.scene.effects.workflows import SIDE, note


@loom.step(retry=None)
async def convert(story, item):
    """Fail for one item, but only before the upgrade."""
    if (item, SIDE) == ("bad", "before"):
        raise ValueError("unreadable")
    return await note(story, item)


@loom.workflow
async def part(ctx, story):
    """Collect a failed item."""
    results = await ctx.map(lambda item: convert(story, item), ["good", "bad"], on_error="collect")
    return [each for each in results if isinstance(each, str)]


@loom.workflow
async def batch(ctx, story):
    """Have the failed item in a completed child."""
    return await ctx.run_child(part, story)


@loom.workflow
async def keeps(ctx, story):
    """Return after a cancel, with the payment."""
    await pay(story, "hotel")
    with suppress(asyncio.CancelledError):
        await ctx.receive("never")


@loom.workflow
async def books(ctx, story, item):
    """Have an effect that only the parent can undo."""
    return await mail(story, item)


@loom.workflow
async def travels(ctx, story):
    """Owe the undo of a child."""
    await ctx.run_child(books.options(undo=refund), story, "hotel")
    await ctx.receive("never")


@loom.workflow
async def crowds(ctx, story):
    """On a worker with one place, the second payment only waits."""
    await ctx.gather(pay(story, "slow"), pay(story, "flight"))


@loom.workflow
async def counts(ctx, story, total=0):
    """Read one number in each run, until that is 0."""
    if number := await ctx.receive("add"):
        ctx.continue_as_new(story, total + number)
    return total


@loom.workflow
async def asks(ctx, story):
    """Wait for a group, without one of its members."""
    return await ctx.approval("pay", groups=["finance"], not_by=["requester"])


@loom.workflow(name="priced", version="1")
async def old_price(ctx):
    """The version that the operator chooses."""
    return 1


@loom.workflow(name="priced", version="2")
async def new_price(ctx):
    """The version that starts by name would get otherwise."""
    return 2
