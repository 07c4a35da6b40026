"""Workflows with the types, names and texts that generators find hard."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from decimal import Decimal
from enum import Enum, IntEnum
from typing import Annotated, Any, Literal
from uuid import UUID

from pydantic import BaseModel, Field, JsonValue, RootModel

import loom


class Size(Enum):
    SMALL = "small"
    LARGE = "large"


class Line(BaseModel):
    item: str
    price: Decimal
    size: Size | None = None
    extras: list[Line] = []


class Card(BaseModel):
    kind: Literal["card"]
    number: str


class Invoice(BaseModel):
    kind: Literal["invoice"]
    days: int


class Receipt(BaseModel):
    total: Decimal
    due: datetime
    text: str


Payment = Annotated[Card | Invoice, Field(discriminator="kind")]


@loom.workflow
async def order(
    ctx: loom.Context,
    customer: int,
    line: Line,
    payment: Payment,
    due: datetime,
    wrap: str | None = "paper",
    notes: tuple[str, ...] = ("fragile",),
    gift: Any = "card",
) -> Receipt:
    """Wait for an address and an approval. The receipt shows whether a client has replaced a default."""
    address = await ctx.receive("address", type=str)
    is_approved = await ctx.approval("pay")
    text = " ".join(map(str, (customer, line.size, payment.kind, wrap, *notes, gift, address, is_approved)))
    return Receipt(total=line.price + line.extras[0].price, due=due.replace(tzinfo=None), text=text)


class Level(IntEnum):
    LOW = 1
    HIGH = 2


class Result(BaseModel):
    """A name that Loom's models also have. */ C:\\users `."""

    parent: Result | None
    kind: str = Field(alias="class", description='*/ "\\u \r\ufeff ${x} {{y}}')
    id: int = Field(alias="_id")
    second: bool = Field(alias="2fa")
    media: str = Field(alias="content-type")


class Twins(BaseModel):
    user_id: int
    other: int = Field(alias="userId")
    quoted: int = Field(alias='a"`b')


class Nest(RootModel["int | list[Nest]"]):
    pass


class Client(BaseModel, extra="allow"):
    result: Result
    twins: Twins
    nest: Nest
    level: Level
    role: Literal["client", "server", "4k", "text/plain"]
    roles: list[Literal["new", "default"]] | None
    sign: Literal["<", ">", "", "a-b", "a_b"]
    mixed: Literal[1, "one"] | None
    either: int | str
    wide: int | list[int] | dict[str, Line]
    payment: Payment | None
    payments: dict[str, list[Card | Invoice]]
    pair: tuple[int, str]
    days: set[date]
    ids: dict[int, UUID | None]
    grid: list[list[float | None]]
    lines: list[Line | None]
    tip: Decimal | None
    wait: timedelta
    data: bytes
    anything: JsonValue


@loom.workflow
async def api(ctx: loom.Context, client: Client, untyped=None, **more: int) -> list[Client] | None:  # type: ignore[no-untyped-def]
    """Take everything. */ C:\\users\\ada `quoted` "twice" %s ${x} {{y}} <b> Grüße 🧵 \ufeff\r\u2028 end."""
    return [client]


@loom.workflow
async def add(ctx: loom.Context, first: int, /, *others: int) -> int:
    """Take a list of arguments."""
    return first + sum(others)


@loom.workflow
async def api_line(ctx: loom.Context, line: Line) -> Size | None:
    """Have the name that a model of `api` would get."""
    return line.size


def _make_namesake(name: str) -> Any:
    async def return_name(ctx: loom.Context) -> str:
        return name

    return loom.workflow(name=name)(return_name)


NAMES = ("send_mail", "send-mail", "SendMail", "workflow", "größe", "注文", "3d", "billing.v2:run", 'a "b" 100%')
ALL = [order, api, add, api_line, *map(_make_namesake, NAMES)]
