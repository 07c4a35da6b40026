from datetime import timedelta

from mail.workflows import notify

import loom
from shop.models import Order


@loom.step
def set_status(order_id: int, status: str) -> str:
    order = Order.objects.get(id=order_id)
    order.status = status
    order.save()
    return order.email


@loom.workflow
async def fulfil(ctx: loom.Context, order_id: int) -> str:
    try:
        await ctx.receive("paid", timeout=timedelta(days=3))
        status = "paid"
    except loom.MessageTimeout:
        status = "expired"
    await ctx.run_child(notify, await set_status(order_id, status), f"Your order is {status}")
    return status
