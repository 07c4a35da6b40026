"""Workflows for the test of the documented scopes: they need every service."""

import loom


@loom.step
async def price(to: str) -> int:
    """A step, so that the worker has something to record."""
    return 100 + len(to)


@loom.workflow
async def quote(ctx: loom.Context, to: str) -> int:
    """Return the price from a step."""
    return await price(to)


@loom.workflow
async def trip(ctx: loom.Context, to: str) -> str:
    """Park three times. Each time another service has to resume the workflow."""
    costs = await ctx.run_child(quote, to)
    await ctx.sleep(0.1)
    await ctx.receive("approved")
    return f"{to} for {costs}"
