"""The program of the scene of debts. The rules of `scene/workflows.py` apply, and it needs Loom 0.4.0 or later.

Its steps write to the ledger of the scene of effects.
"""

import asyncio

import loom
from tests.compatibility.scene.effects.workflows import SIDE, hang_before, note


class CardDeclined(Exception):
    """An error with an attribute, which the event log must keep."""

    def __init__(self, bank):
        super().__init__(f"declined by {bank}")
        self.bank = bank


@loom.step
async def refund(story, item, result):
    """Reverse `charge`. Before the upgrade, the refund of one item is stuck."""
    await note(story, f"refund ({result})")
    if item == "stuck":
        await hang_before()


async def request(story, item):
    """Have an effect. Some items are declined, lose their response, or get none before the upgrade."""
    done = await note(story, item)
    if item == "declined":
        raise CardDeclined(f"the bank {SIDE}")
    if item == "lost":
        raise ConnectionResetError("no response")
    if item == "slow":
        await hang_before()
    return done


@loom.step(retry=None, raises=[CardDeclined])
async def charge(story, item):
    """Make a request that may be declined."""
    return await request(story, item)


pay = charge.options(undo=refund)


@loom.step(once=True)
async def sms(story, item):
    """Make a request that must not repeat."""
    return await request(story, item)


@loom.step
async def mail(story, item):
    """Make a request without any option."""
    return await request(story, item)


@loom.workflow
async def orders(ctx, story, items):
    """Charge for the items, and wait for an operator."""
    for item in items:
        await pay(story, item)
    await ctx.receive("never")


@loom.workflow
async def subscribes(ctx, story, item):
    """Fail in the second of two blocks, and then as a whole. The first block stays final."""
    await pay(story, "deposit")
    async with ctx.saga():
        await pay(story, "january")
    try:
        async with ctx.saga():
            await pay(story, "february")
            await pay(story, item)
            await ctx.receive("go")
            raise ValueError("sold out")
    except ValueError:
        await mail(story, "sorry")
        raise


@loom.workflow
async def notifies(ctx, story, item):
    """Run two steps with `once`."""
    return [await sms(story, "first"), await sms(story, item)]


@loom.workflow(strict=True)
async def checks_out(ctx, story):
    """Wait in the clause that has caught a declared error."""
    try:
        return await pay(story, "declined")
    except CardDeclined as error:
        await ctx.receive("go")
        return [error.bank, await mail(story, "sorry")]


@loom.workflow
async def returns_early(ctx, story):
    """Return while a step runs that nothing awaits. The run waits for that step."""
    asyncio.ensure_future(mail(story, "slow"))  # noqa: RUF006 - nothing awaits it
    await ctx.receive("go")
    return "returned"
