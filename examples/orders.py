"""An order: reserve, charge, ship. If the order fails or is cancelled, the reservation and the charge are undone.

loom dev examples/orders.py
loom start order '{"id": "ord-17", "item": "loom", "cents": 1900}' --wait
"""

import random

from pydantic import BaseModel

import loom


class Order(BaseModel):
    """The workflow's input. The JSON from the command line is validated, and steps get an Order."""

    id: str
    item: str
    cents: int


class Unreachable(Exception):
    """The warehouse didn't respond. After this and every other unexpected exception, the step is tried again."""


class CardDeclined(Exception):
    """The payment service has refused the card. Another attempt would fail, too."""


@loom.step
async def reserve(order: Order) -> str:
    """Reserve the item. Fails sometimes, so that you can see retries."""
    if random.random() < 0.3:
        raise Unreachable("the warehouse didn't respond")
    return f"shelf-{order.item}"


@loom.step(timeout=10, raises=[CardDeclined])
async def charge(order: Order) -> str:
    """Charge the customer. The key is the same for every attempt, so the payment service charges only once."""
    if order.cents > 100_000:
        raise CardDeclined(f"{order.cents} cents is over the card's limit")
    return f"charged {order.cents} under {loom.this_step().idempotency_key}"


@loom.step
async def release(shelf: str) -> None:
    """Release the reservation."""


@loom.step
async def refund(receipt: str) -> None:
    """Pay the money back. A real step would send `loom.this_step().idempotency_key`, too."""


@loom.workflow
async def order(ctx: loom.Context, order: Order) -> str:
    """Process one order."""
    try:
        async with ctx.saga():
            shelf = await reserve.options(undo=release)(order)
            receipt = await charge.options(undo=refund)(order)
    except CardDeclined:  # an ordinary end, for which `loom needs` shouldn't call an operator
        return "declined"
    await ctx.emit("shipped", {"order": order.id, "from": shelf})
    return receipt
