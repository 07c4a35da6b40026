"""The program of the scene of incidents. The rules of `scene/workflows.py` apply, and it needs Loom 0.7.0 or later.

Its steps write to the ledger of the scene of effects.
"""

import asyncio
import logging

import loom
from loom.errors import RetryAfter
from tests.compatibility.scene.effects.workflows import FAR_S, SIDE, note

OCR = "ocr"

log = logging.getLogger("scene")


@loom.step
async def pack(story):
    """Have an effect and a log line."""
    log.warning("packed %s", SIDE)
    return await note(story, "packed")


@loom.step
async def ship(story):
    """Have an effect, unless a pause holds this step."""
    return await note(story, "shipped")


@loom.workflow
async def parcel(ctx, story):
    """Have one step before the paused one."""
    await pack(story)
    return await ship(story)


@loom.workflow
async def packer(ctx, story):
    """Have a step that only the pause of an ancestor holds."""
    return await pack(story)


@loom.workflow
async def delegates(ctx, story):
    """Wait for a child, which has the same tags."""
    return await ctx.run_child(packer.options(inherit_tags=True), story)


@loom.step
async def bill(story, name, at):
    """Have an effect. A replay compares the time."""
    return await note(story, name)


@loom.workflow
async def backlog(ctx, story):
    """Bill three messages with their times. The second is an early input."""
    for _ in range(3):
        billed = await bill(story, await ctx.receive("bill"), ctx.now())
    return billed


@loom.job(process=True, retry=loom.Retry(3))
def converts(story):
    """Wait for decades for a retry, but only before the upgrade.

    The recorded traceback of an async function in a process would name the folder of this machine's Python.
    """
    if SIDE == "before":
        raise RetryAfter(FAR_S)
    return asyncio.run(note(story, "converted"))


@loom.job(process=True, queue=OCR)
async def recognises(story):
    """Wait for a worker of its queue, which only runs after the upgrade."""
    return await note(story, "recognised")


@loom.job
async def mails(story):
    """Wait for any worker."""
    return await note(story, "mailed")
