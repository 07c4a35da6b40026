# ruff: noqa: D103
import loom


@loom.step(retry=loom.Retry(max_attempts=5), timeout=30)
async def charge(order: str, cents: int) -> str:
    return "receipt"  # the page left this body out


@loom.workflow
async def order(ctx: loom.Context, order_id: str, cents: int) -> str:
    receipt = await ctx.step(charge, order_id, cents)
    await ctx.sleep(60 * 60)
    return receipt
