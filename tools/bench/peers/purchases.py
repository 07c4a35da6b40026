"""The value of the shape `order`: nested models with times, Decimals, an enum and an optional field."""

from __future__ import annotations

from datetime import UTC, date, datetime
from decimal import Decimal
from enum import Enum
from uuid import UUID

from pydantic import BaseModel

LINES = 16  # about 2 KB of JSON


class State(Enum):
    """The state of a line."""

    OPEN = "open"
    PAID = "paid"


class Line(BaseModel):
    """An article in an order. Every seventh has a note."""

    sku: str
    quantity: int
    price: Decimal
    state: State
    due: datetime
    note: str | None = None


class Customer(BaseModel):
    """The buyer."""

    id: UUID
    name: str
    since: date


class Purchase(BaseModel):
    """A customer's order."""

    id: str
    customer: Customer
    lines: list[Line]
    total: Decimal
    at: datetime


def make_purchase(workflow: str) -> Purchase:
    """Return an order that no other workflow has."""
    at = datetime(2026, 1, 1, 12, tzinfo=UTC)
    lines = []
    for number in range(LINES):
        state = State.PAID if number % 2 else State.OPEN
        line = Line(sku=f"sku-{number:08}", quantity=number, price=Decimal(f"{number}.50"), state=state, due=at)
        if number % 7 == 0:
            line.note = "gift"
        lines.append(line)
    customer = Customer(id=UUID(int=7), name="Ada", since=at.date())
    return Purchase(id=workflow, customer=customer, lines=lines, total=Decimal("99.00"), at=at)


def count_paid(purchase: Purchase) -> int:
    """Return the number of paid lines. Raises AttributeError if a system has passed plain JSON instead of models."""
    return sum(line.state is State.PAID for line in purchase.lines)
