"""The program of the scene of wakes. The rules of `scene/workflows.py` apply, and it needs Loom 0.10.0 or later.

Its steps write to the ledger of the scene of effects.
"""

import asyncio
from datetime import UTC, datetime, timedelta

import loom
from tests.compatibility.scene.effects.workflows import note

REMINDERS = "reminders"
DECADES = timedelta(days=25 * 365)  # Loom would take over 30 years for a timestamp, and warn
PAST = datetime(2020, 1, 31, 9, tzinfo=UTC)
FUTURE = datetime(2090, 1, 31, 9, tzinfo=UTC)


@loom.job
async def reminds(story):
    """Wait for a worker of the queue of its start, which only runs after the upgrade."""
    return await note(story, "reminded")


@loom.step
async def charge(story):
    """Take a payment."""
    return await note(story, "charged")


@loom.step
async def ship(story):
    """Send a parcel."""
    return await note(story, "shipped")


@loom.workflow
async def oversleeps(ctx, story):
    """Sleep and wait for so long that only an operator can end either."""
    await ctx.sleep(DECADES)
    await charge(story)
    try:
        await ctx.receive("express", timeout=DECADES)
    except loom.MessageTimeout:
        await ctx.receive("packed")
    return await ship(story)


@loom.workflow
async def loses_a_request(ctx, story):
    """Let a wait lose its race, so that it takes the first of two requests."""
    await ctx.wait([ctx.request("item"), charge(story)], return_when=asyncio.FIRST_COMPLETED)
    request = await ctx.request("item")
    await request.reply(await ship(story))
    return request.payload
