"""The program of the scene of deploys. The rules of `scene/workflows.py` apply, and it needs Loom 0.8.0 or later.

Its steps write to the ledger of the scene of effects.
"""

import asyncio
from contextlib import suppress

import loom
from tests.compatibility.scene.effects.workflows import FAR_S, SIDE, note

MAIL = "mail"
ORDERS = "orders"


@loom.job
async def mails(story):
    """Wait for a worker of the queue of its start, which only runs after the upgrade."""
    return await note(story, "mailed")


@loom.job
async def reminds(story):
    """Start with a delay, on the same queue as `mails`."""
    return await note(story, "reminded")


@loom.job
async def exports(story):
    """Enqueue the same mail in each attempt, and outlast every worker before the upgrade."""
    id = await mails.options(queue=MAIL, key=loom.this_step().idempotency_key).aenqueue("enqueued")
    loom.this_step().report(id)
    if SIDE != "after":
        await asyncio.sleep(FAR_S)
    await note(story, "exported")
    return id


@loom.step
async def refund(story, result):
    """Reverse `charge`."""
    return await note(story, "refunded")


@loom.step
async def charge(story):
    """Take the payment of an order."""
    return await note(story, "charged")


@loom.step
async def ship(story):
    """Send a parcel."""
    return await note(story, "shipped")


@loom.workflow
async def parcel(ctx, story):
    """Ship when the parcel is packed."""
    await ctx.receive("packed")
    return await ship(story)


@loom.workflow
async def offers_express(ctx, story):
    """Catch a timeout around a `saga` block. Under the replay rules 11, the parcels then count as a cleanup."""
    await charge.options(undo=refund)(story)
    with suppress(TimeoutError):
        async with ctx.timeout(0.1), ctx.saga():
            await ctx.receive("express")
    return await ctx.map(parcel, [story, story])
