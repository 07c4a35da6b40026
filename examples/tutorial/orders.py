"""An order: charge the card, wait for the warehouse, and ship or refund."""

from datetime import timedelta

import bank
from pydantic import BaseModel, PositiveInt
from tables import OrderRow, Session

import loom

CARRIERS = {"DE": "DHL", "US": "UPS"}


class Cart(BaseModel):
    id: str
    cents: PositiveInt
    country: str


class SoldOut(Exception):
    pass


@loom.step
def save(order_id: str, state: str) -> None:
    with Session.begin() as session:
        session.merge(OrderRow(id=order_id, state=state))


@loom.step(raises=[bank.CardDeclined])
def charge(cart: Cart) -> None:
    bank.book(cart.id, cart.cents, key=loom.this_step().idempotency_key)


@loom.step
def refund(cart: Cart) -> None:
    bank.book(cart.id, -cart.cents, key=loom.this_step().idempotency_key)
    save.plain(cart.id, "refunded")


@loom.step
def choose_carrier(country: str) -> str:
    return CARRIERS[country]


@loom.workflow
async def order(ctx: loom.Context, cart: Cart) -> None:
    try:
        async with ctx.saga():
            await charge.options(undo=refund)(cart)
            await save(cart.id, "paid")
            if not await ctx.receive("packed", type=bool, timeout=timedelta(days=3)):
                raise SoldOut
    except bank.CardDeclined:
        return await save(cart.id, "declined")
    except SoldOut:
        return None
    carrier = await choose_carrier(cart.country)
    return await save(cart.id, f"shipped with {carrier}")
