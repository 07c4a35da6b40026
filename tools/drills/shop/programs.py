"""The shop's code: take a price, charge it, ship each item and confirm. The traits of a story say how it is written."""

from __future__ import annotations

import asyncio
import inspect
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

import loom
from tools.drills.shop.ledger import Request
from tools.drills.shop.stories import PATIENT_S, TIMEOUT_S, Story
from tools.drills.shop.threads import Threads

MONTH_S = 30 * 24 * 3600
MONTHS = 3
PAUSE_S = 300
OPTIONS = {
    "once": {"retry": None},
    "blocks": {"retry": loom.Retry(3, then="block")},
    "patient": {"retry": loom.Retry(duration=PATIENT_S, initial=5, cap=300)},
    "timeout": {"timeout": TIMEOUT_S},
}
Work = Callable[[], Awaitable[Any]]


@dataclass(frozen=True)
class Sale:
    order: int
    name: str
    items: int


@dataclass(frozen=True)
class Release:
    """The parts of the code that a deploy changes."""

    has_undo: bool = True
    has_bug: bool = False


class TooSlow(Exception):
    """A step has lost its race."""


class Dropped(Exception):
    """The program has given up a payment."""


FAILURES = (loom.StepFailed, loom.ChildFailed, TimeoutError, TooSlow, ExceptionGroup, asyncio.CancelledError)


class Program:
    """The code of one worker. Its steps `send` a request with a key."""

    def __init__(
        self, story: Story, release: Release, send: Callable[[Request, str], Awaitable[int]], threads: Threads
    ) -> None:
        self._has = story.has
        self._release = release
        self._send = send
        self._threads = threads
        self._steps = {describe.__name__: self._make_step(describe) for describe in REQUESTS}

    def list_workflows(self) -> list[Any]:
        async def order(ctx: loom.Context, number: int, items: int, month: int) -> None:
            await self._order(ctx, number, items, month)

        async def sale(ctx: loom.Context, sale: Sale) -> None:
            await self._sell(ctx, sale)

        async def parcels(ctx: loom.Context, sale: Sale, receipt: int) -> None:
            await self._ship_all(ctx, sale, receipt)

        return [loom.workflow(each) for each in (order, sale, parcels)]

    async def _order(self, ctx: loom.Context, number: int, items: int, first: int) -> None:
        sell = partial(ctx.run_child, "sale@0") if self._has("order child") else partial(self._sell, ctx)
        months = MONTHS if self._has("order monthly") else 1
        for month in range(first, months):
            name = f"order {number}" + f", month {month + 1}" * (months > 1)
            if month:
                await ctx.sleep(MONTH_S)
            if self._has("order split"):
                await ctx.map(sell, [Sale(number, f"{name}, item {item + 1}", 1) for item in range(items)])
            else:
                await sell(Sale(number, name, items))
            if self._has("order continues"):
                ctx.continue_as_new(number, items, month + 1)

    async def _sell(self, ctx: loom.Context, sale: Sale) -> None:
        try:
            await self._sell_with_notices(ctx, sale)
        except Dropped:
            return
        except FAILURES:
            await self._reverse_by_hand(sale)
            raise

    async def _sell_with_notices(self, ctx: loom.Context, sale: Sale) -> None:
        notify = partial(self._call, ctx, sale, "notice", lambda: self._steps["notice"](sale))
        try:
            await self._deliver(ctx, sale)
        except FAILURES:
            if self._has("order except"):
                await notify()
            raise
        finally:
            if self._has("order finally"):
                await notify()

    async def _deliver(self, ctx: loom.Context, sale: Sale) -> None:
        cents = await self._steps["quote"](sale)
        charge = self._add_undo("charge", "refund") if self._release.has_undo else self._steps["charge"]
        receipt = await self._call(ctx, sale, "charge", lambda: charge(sale, cents))
        if self._has("order pause"):
            await ctx.sleep(PAUSE_S)
        if self._release.has_bug:
            raise KeyError("address")
        if self._has("ship child"):
            await self._call(ctx, sale, "ship", lambda: ctx.run_child("parcels@0", sale, receipt))
        else:
            await self._call(ctx, sale, "ship", lambda: self._ship_all(ctx, sale, receipt))
        await self._call(ctx, sale, "mail", lambda: self._steps["mail"](sale, receipt))

    def _ship_all(self, ctx: loom.Context, sale: Sale, receipt: int) -> Awaitable[Any]:
        ship = partial(self._add_undo("ship", "recall"), sale, receipt)

        async def ship_one(item: int) -> int:
            return await ship(item)

        return ship(0) if sale.items == 1 else ctx.map(ship_one, range(sale.items))

    def _add_undo(self, step: str, undo: str) -> Any:
        return self._steps[step].options(undo=None if self._has("order hand") else self._steps[undo])

    async def _reverse_by_hand(self, sale: Sale) -> None:
        """Reverse whatever the sale has. A cancel interrupts a cleanup, so the step is then called again."""
        names = ("recall", "refund") if self._has("order hand") else ("recall",) * self._has("ship child")
        for name in names:
            while True:
                try:
                    await self._steps[name].options(**OPTIONS["blocks"])(sale, None)
                    break
                except asyncio.CancelledError:
                    continue

    def _call(self, ctx: loom.Context, sale: Sale, step: str, work: Work) -> Awaitable[Any]:
        """Do the work of a step inside each form that the program has for it."""
        forms = Forms(ctx, lambda: self._steps["check"](sale))
        for name in Forms.INNERMOST_FIRST:
            if self._has(f"{step} {name}"):
                work = partial(getattr(forms, name), work)
        return work()

    def _make_step(self, describe: Callable[..., Request]) -> Any:
        name = describe.__name__
        facts = {
            "is_abandoned": self._has(f"{name} unawaited", f"{name} dropped"),
            "has_undo": self._release.has_undo or name != "charge",
        }

        def prepare(*args: Any, **kwargs: Any) -> Callable[[], Awaitable[int]]:
            return partial(self._send, replace(describe(*args, **kwargs), **facts), loom.this_step().idempotency_key)

        async def on_loop(*args: Any, **kwargs: Any) -> int:
            return await prepare(*args, **kwargs)()

        def in_thread(*args: Any, **kwargs: Any) -> int:
            return self._threads.wait_for(prepare(*args, **kwargs))

        async def nested(*args: Any, **kwargs: Any) -> int:
            return await inner(*args, **kwargs)

        inner = loom.step(name=f"request_{name}")(_imitate(describe, on_loop))
        body = in_thread if self._has(f"{name} thread") else nested if self._has(f"{name} nested") else on_loop
        options = {"rate": loom.Rate(name, 1, per=20)} if self._has(f"{name} rate") else {}
        for trait, more in OPTIONS.items():
            options |= more if self._has(f"{name} {trait}") else {}
        return loom.step(**options)(_imitate(describe, body))


def _imitate(describe: Callable[..., Request], body: Callable[..., Any]) -> Callable[..., Any]:
    """Give the body the name and the parameters of a request, by which Loom finds the arguments of an undo."""
    body.__name__ = describe.__name__
    body.__signature__ = inspect.signature(describe, eval_str=True).replace(return_annotation=int)
    body.__annotations__ = {**inspect.get_annotations(describe, eval_str=True), "return": int}
    return body


class Forms:
    """The ways to call a step, which `CALL_TRAITS` describes. `check` calls the step that checks the stock."""

    INNERMOST_FIRST = ("task", "shielded", "early", "beside", "grouped", "raced", "limited", "dropped", "unawaited")

    def __init__(self, ctx: loom.Context, check: Work) -> None:
        self._ctx = ctx
        self._check = check

    async def task(self, work: Work) -> Any:
        return await asyncio.create_task(_help(work))

    async def shielded(self, work: Work) -> Any:
        return await asyncio.shield(work())

    async def early(self, work: Work) -> Any:
        begun = work()
        await self._check()
        return await begun

    async def beside(self, work: Work) -> Any:
        return (await self._ctx.gather(work(), self._check()))[0]

    async def grouped(self, work: Work) -> Any:
        async with asyncio.TaskGroup() as group:
            task = group.create_task(_help(work))
            group.create_task(_help(self._check))
        return task.result()

    async def raced(self, work: Work) -> Any:
        task = asyncio.create_task(_help(work))
        done, _ = await self._ctx.wait([task], timeout=TIMEOUT_S)
        if not done:
            task.cancel()
            raise TooSlow
        return task.result()

    async def limited(self, work: Work) -> Any:
        async with self._ctx.timeout(TIMEOUT_S):
            return await work()

    async def dropped(self, work: Work) -> Any:
        try:
            return await self.limited(work)
        except TimeoutError:
            raise Dropped from None

    async def unawaited(self, work: Work) -> None:
        work()


async def _help(work: Work) -> Any:
    return await work()


# The steps, as the requests that they send.


def quote(sale: Sale) -> Request:
    """Look up the price, which differs each time."""
    return Request(step="quote", order=sale.order, sale=sale.name)


def check(sale: Sale) -> Request:
    """Check the stock."""
    return Request(step="check", order=sale.order, sale=sale.name)


def charge(sale: Sale, cents: int) -> Request:
    """Take the money."""
    return Request(step="charge", order=sale.order, sale=sale.name)


def refund(sale: Sale, payment: int | None) -> Request:
    """Return this payment, or else all that the sale holds."""
    return Request(step="refund", order=sale.order, sale=sale.name, of=payment)


def ship(sale: Sale, receipt: int, item: int) -> Request:
    """Send one parcel."""
    return Request(step="ship", order=sale.order, sale=sale.name, item=item)


def recall(sale: Sale, parcel: int | None) -> Request:
    """Get this parcel back, or else all of the sale."""
    return Request(step="recall", order=sale.order, sale=sale.name, of=parcel)


def mail(sale: Sale, receipt: int) -> Request:
    """Confirm the sale."""
    return Request(step="mail", order=sale.order, sale=sale.name)


def notice(sale: Sale) -> Request:
    """Write to the customer."""
    return Request(step="notice", order=sale.order, sale=sale.name)


REQUESTS = (quote, check, charge, refund, ship, recall, mail, notice)
