"""The program of the scene of deploys. The rules of `scene/workflows.py` apply, and it needs Loom 0.8.0 or later.

Its steps write to the ledger of the scene of effects.
"""

import asyncio

import loom
from tests.compatibility.scene.effects.workflows import FAR_S, SIDE, note

MAIL = "mail"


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
