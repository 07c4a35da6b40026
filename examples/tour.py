"""An order that waits for its invoice, for the tour of the services in docs/operate/tour.md.

loom dev examples/tour.py
loom start order --id order-1
"""

import loom


@loom.step
async def ship(cents: int) -> str:
    """Send the parcel."""
    return f"shipped for {cents} cents"


@loom.workflow
async def invoice(ctx: loom.Context) -> int:
    """Wait for the payment."""
    return await ctx.receive("paid", type=int)


@loom.workflow
async def order(ctx: loom.Context) -> str:
    """Park until the child has ended. The supervisor then resumes the order."""
    return await ship(await ctx.run_child(invoice))
