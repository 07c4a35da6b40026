"""The shop's code: take a price, charge it, ship each item and confirm. The traits of a story say how it is written."""

from __future__ import annotations

import asyncio
import inspect
import time
from collections.abc import Awaitable, Callable, Sequence
from contextlib import nullcontext, suppress
from contextvars import ContextVar
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

import loom
from tools.drills.shop.ledger import Request
from tools.drills.shop.outside import Declined
from tools.drills.shop.stories import PATIENT_S, SECOND_PASS, SERVICES, SPREAD, TIMEOUT_S, Story
from tools.drills.shop.threads import Threads

MONTH_S = 30 * 24 * 3600
MONTHS = 3
PAUSE_S = 300
BETWEEN_PASSES_S = 1500  # longer than an outage
RENAMED = "_v2"
OPTIONS = {
    "once": {"once": True},
    "unretried": {"retry": None},
    "blocks": {"retry": loom.Retry(3, then="block")},
    "patient": {"retry": loom.Retry(duration=PATIENT_S, initial=5, cap=300)},
    "timeout": {"timeout": TIMEOUT_S},
}
UNTIRING = loom.Retry(duration=PATIENT_S, initial=5, cap=300, then="block")
Work = Callable[[], Awaitable[Any]]


@dataclass(frozen=True)
class Sale:
    order: int
    name: str
    items: int


@dataclass(frozen=True)
class Release:
    """The parts of the code that a deploy changes. If it `renames` steps, the `old_calls` keep the old names."""

    has_undo: bool = True
    has_bug: bool = False
    renames: bool = False
    old_calls: frozenset[tuple[str, str, int]] = frozenset()


class TooSlow(Exception):
    """A step has lost its race."""


class Dropped(Exception):
    """The program has given up a payment."""


ERRORS = (loom.StepFailed, loom.ChildFailed, TimeoutError, TooSlow, ExceptionGroup)
FAILURES = (*ERRORS, asyncio.CancelledError)


_shielded: ContextVar[list[asyncio.Future[Any]]] = ContextVar("shielded")
"""The sale's shielded work. As the manual says, a refund by hand must wait for that work."""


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
        if release.renames:
            self._steps |= {each.__name__ + RENAMED: self._make_step(each, RENAMED) for each in (charge, ship)}
        self.workflows = {each.__name__: self._make_workflow(each) for each in self._list_functions()}

    def _make_workflow(self, function: Callable[..., Any]) -> Any:
        if self._has("order hasty"):
            return loom.workflow(retry=loom.Retry())(function)
        return loom.workflow(**(OPTIONS["patient"] if self._has("order patient") else {}))(function)

    def _list_functions(self) -> list[Callable[..., Any]]:
        async def order(ctx: loom.Context, number: int, items: int, month: int) -> None:
            with suppress(asyncio.CancelledError) if self._has("order quits") else nullcontext():
                # Such a subscription means to refund all months, and would block without saying so.
                is_whole = self._has("order monthly") and not self._has("order saga", "order child", "order continues")
                async with ctx.saga() if is_whole else nullcontext():
                    await self._order(ctx, number, items, month)

        async def sale(ctx: loom.Context, sale: Sale) -> None:
            await self._sell(ctx, sale)

        async def payment(ctx: loom.Context, sale: Sale, cents: int, card: int) -> int:
            return await self._begin(ctx, "charge", "refund", sale, cents, card)

        async def parcel(ctx: loom.Context, sale: Sale, receipt: int, item: int) -> int:
            return await self._begin(ctx, "ship", "recall", sale, receipt, item)

        async def confirmation(ctx: loom.Context, sale: Sale, receipt: int) -> None:
            await self._steps["mail"](sale, receipt)

        return [order, sale, payment, parcel, confirmation]

    async def _order(self, ctx: loom.Context, number: int, items: int, first: int) -> None:
        sell = partial(ctx.run_child, "sale@0") if self._has("order child") else partial(self._sell, ctx)
        handled = ERRORS if self._has("order saga", "order child") else (loom.StepFailed, loom.ChildFailed)
        sell = partial(_go_on_after, handled, sell) if self._has("order lenient") else sell
        months = MONTHS if self._has("order monthly") else 1
        for month in range(first, months):
            name = f"order {number}" + f", month {month + 1}" * (months > 1)
            if month:
                await ctx.sleep(MONTH_S)
            sales = [Sale(number, f"{name}, item {item + 1}", 1) for item in range(items)]
            if self._has(SPREAD):
                await _await_in_turn([asyncio.create_task(self._oversee(ctx, sale)) for sale in sales])
            elif self._has("order split"):
                ends = await ctx.map(sell, sales, on_error="collect" if self._has("order collects") else "raise")
                failed = [sale for sale, end in zip(sales, ends, strict=True) if end is not None]
                if failed and self._has(SECOND_PASS):
                    await ctx.sleep(BETWEEN_PASSES_S)
                    await ctx.map(sell, failed, on_error="collect")
            else:
                await sell(Sale(number, name, items))
            if self._has("order continues"):
                ctx.continue_as_new(number, items, month + 1)

    async def _oversee(self, ctx: loom.Context, sale: Sale) -> None:
        """Let a child sell, and reverse the sale by hand if the child doesn't complete."""

        async def reverse(name: str) -> None:
            await self._steps[name].options(retry=UNTIRING)(sale, None)

        try:
            await ctx.run_child("sale@0", sale)
        except loom.ChildFailed:
            await asyncio.shield(ctx.map(reverse, ["recall", "refund"], limit=1))  # a cancel may still come
        except asyncio.CancelledError:
            await ctx.map(reverse, ["recall", "refund"], limit=1)
            raise

    async def _sell(self, ctx: loom.Context, sale: Sale) -> None:
        with suppress(Dropped):
            async with ctx.saga() if self._has("order saga") else nullcontext():
                await self._sell_or_reverse(ctx, sale)
            if self._has("order saga"):
                await self._steps["close"](sale)

    async def _sell_or_reverse(self, ctx: loom.Context, sale: Sale) -> None:
        _shielded.set([])
        try:
            await self._sell_with_notices(ctx, sale)
        except FAILURES:
            if self._has("order hand") and not self._has(SPREAD):
                await self._reverse_by_hand(ctx, sale)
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
        receipt = await self._pay(ctx, sale, await self._steps["quote"](sale))
        if self._has("order pause"):
            await ctx.sleep(PAUSE_S)
        if self._has("order offers"):
            await _offer_express(ctx)
        if self._has("order surveys"):
            await _await_review(ctx, _fail_in_finally)
        if self._has("order polls"):
            await _await_review(ctx, _fail_in_group)
        if self._release.has_bug and sale.items > 1:
            time.time()  # `strict` blocks here
        elif self._release.has_bug:
            raise KeyError("address")
        if self._has("ship batch"):  # other arguments after an undo give new keys
            receipt = await self._add_undo(self._steps["reserve"], "recall")(sale)
        await self._call(ctx, sale, "ship", lambda: self._ship(ctx, sale, receipt))
        await self._call(ctx, sale, "mail", lambda: self._confirm(ctx, sale, receipt))

    def _confirm(self, ctx: loom.Context, sale: Sale, receipt: int) -> Awaitable[Any]:
        async def confirm_in_child() -> None:
            child = await ctx.start_child(self.workflows["confirmation"], sale, receipt)
            await self._steps["check"](sale)
            await child

        return confirm_in_child() if self._has("mail started") else self._steps["mail"](sale, receipt)

    async def _pay(self, ctx: loom.Context, sale: Sale, cents: int) -> int:
        charge = partial(self._begin, ctx, "charge", "refund" if self._release.has_undo else None)
        if self._has("charge child"):
            charge = partial(ctx.run_child, self._add_undo(self.workflows["payment"], "refund"))
        pay, other = (partial(charge, sale, cents, card) for card in range(2))
        return await self._call(ctx, sale, "charge", pay, other)

    def _ship(self, ctx: loom.Context, sale: Sale, receipt: int) -> Any:
        items = list(range(sale.items))
        ship = partial(self._begin, ctx, "ship", "recall")
        if self._has("ship unawaited"):  # nothing would see a failure
            return [ship(sale, receipt, item, retry=UNTIRING) for item in items]
        if self._has("ship child", "ship children"):
            ship = partial(ctx.run_child, self._add_undo(self.workflows["parcel"], "recall"))
        if self._has("ship children"):
            return _await_in_turn([asyncio.ensure_future(ship(sale, receipt, item)) for item in items])
        if self._has("ship batch"):
            return ctx.step("parcels", self._ship_batch, sale, receipt)
        return self._ship_each(ctx, ship, sale, receipt, items)

    def _ship_each(self, ctx: loom.Context, ship: Any, sale: Sale, receipt: int, items: list[int]) -> Awaitable[Any]:
        async def ship_one(item: int) -> int:
            return await ship(sale, receipt, item)

        return ship(sale, receipt, items[0]) if len(items) == 1 else ctx.map(ship_one, items)

    async def _ship_batch(self, sale: Sale, receipt: int) -> None:
        checkpoint = loom.this_step().checkpoint
        for item in range(int(await checkpoint.get() or 0), sale.items):
            await self._steps["ship"].options(key=f"item-{item}")(sale, receipt, item)
            await checkpoint.put(b"%d" % (item + 1))

    def _begin(
        self, ctx: loom.Context, name: str, undo: str | None, sale: Sale, amount: int, item: int, **options: Any
    ) -> Any:
        """Call the charge or the shipping by the name that this release has for it."""
        if self._release.renames and ctx.patched(name) and (name, sale.name, item) not in self._release.old_calls:
            name += RENAMED
        step = self._steps[name].options(**options)
        if undo:
            step = self._add_undo(step, undo)
        return step(sale, amount, item)

    def _add_undo(self, work: Any, undo: str) -> Any:
        return work if self._has("order hand") else work.options(undo=self._steps[undo])

    async def _reverse_by_hand(self, ctx: loom.Context, sale: Sale) -> None:
        while under_way := [work for work in _shielded.get() if not work.done()]:
            with suppress(asyncio.CancelledError):
                await ctx.wait(under_way)
        with suppress(loom.StepFailed, asyncio.CancelledError):
            await self._steps["notice"](sale)
        for name in ("recall", "refund"):
            await self._insist(name, sale)

    async def _insist(self, name: str, sale: Sale) -> None:
        """Run a step of a cleanup. A cancel interrupts that, so the step is shielded, or else called again."""
        call = partial(self._steps[name].options(retry=UNTIRING), sale, None)
        try:
            await (asyncio.shield(call()) if self._has(f"{name} shielded") else call())
        except asyncio.CancelledError:
            if not self._has(f"{name} shielded"):
                await self._insist(name, sale)

    def _call(self, ctx: loom.Context, sale: Sale, step: str, work: Work, other: Work | None = None) -> Awaitable[Any]:
        """Do the work of a step inside each form that the program has for it."""
        forms = Forms(ctx, lambda: self._steps["check"](sale), other or work)
        for name in Forms.INNERMOST_FIRST:
            if self._has(f"{step} {name}"):
                work = partial(getattr(forms, name), work)
        return work()

    def _make_step(self, describe: Callable[..., Request], suffix: str = "") -> Any:
        name = describe.__name__
        facts = {
            "is_abandoned": self._has(f"{name} dropped") or (name == "mail" and self._has("mail unawaited")),
            "is_keyless": SERVICES[name] == "mail server" or self._has(f"{name} once"),
            "is_renamed": bool(suffix),
            "has_undo": self._release.has_undo or name != "charge",
        }

        def prepare(*args: Any, **kwargs: Any) -> Callable[[], Awaitable[int]]:
            step = loom.this_step()
            request = replace(describe(*args, **kwargs), sender=step.execution_id, **facts)
            return partial(self._send, request, step.idempotency_key)

        async def on_loop(*args: Any, **kwargs: Any) -> int:
            return await prepare(*args, **kwargs)()

        def in_thread(*args: Any, **kwargs: Any) -> int:
            return self._threads.wait_for(prepare(*args, **kwargs))

        async def to_thread(*args: Any, **kwargs: Any) -> int:
            return await self._threads.to_thread(self._threads.wait_for, prepare(*args, **kwargs))

        async def nested(*args: Any, **kwargs: Any) -> int:
            return await inner(*args, **kwargs)

        inner = loom.step(name=f"request_{name}")(_imitate(describe, on_loop))
        bodies = {"thread": in_thread, "to_thread": to_thread, "nested": nested}
        body = next((each for trait, each in bodies.items() if self._has(f"{name} {trait}")), on_loop)
        options = {"rate": loom.Rate(name, 1, per=20)} if self._has(f"{name} rate") else {}
        for trait, more in OPTIONS.items():
            options |= more if self._has(f"{name} {trait}") else {}
        return loom.step(name=name + suffix, raises=[Declined], **options)(_imitate(describe, body))


def _imitate(describe: Callable[..., Request], body: Callable[..., Any]) -> Callable[..., Any]:
    """Give the body the name and the parameters of a request, by which Loom finds the arguments of an undo."""
    body.__name__ = describe.__name__
    body.__signature__ = inspect.signature(describe, eval_str=True).replace(return_annotation=int)
    body.__annotations__ = {**inspect.get_annotations(describe, eval_str=True), "return": int}
    return body


class Forms:
    """The ways to call a step, which `CALL_TRAITS` describes. `check` checks the stock, and `other` is a substitute."""

    INNERMOST_FIRST = (
        "task",
        "shielded",
        "early",
        "beside",
        "grouped",
        "raced",
        "limited",
        "dropped",
        "replaced",
        "doubled",
        "optional",
        "unawaited",
    )

    def __init__(self, ctx: loom.Context, check: Work, other: Work) -> None:
        self._ctx = ctx
        self._check = check
        self._other = other

    async def task(self, work: Work) -> Any:
        return await asyncio.create_task(_help(work))

    async def shielded(self, work: Work) -> Any:
        _shielded.get().append(begun := asyncio.ensure_future(work()))
        return await asyncio.shield(begun)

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

    async def replaced(self, work: Work) -> Any:
        try:
            return await self.limited(work)
        except TimeoutError:
            return await self._other()

    async def doubled(self, work: Work) -> Any:
        async def check_first() -> Any:
            await self._check()
            return await self._other()

        tasks = [asyncio.create_task(each) for each in (_help(work), check_first())]
        done, _ = await self._ctx.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        return next(task for task in tasks if task in done).result()

    async def optional(self, work: Work) -> None:
        with suppress(loom.StepFailed):
            await work()

    async def unawaited(self, work: Work) -> None:
        with self._ctx.unchecked():
            work()


async def _offer_express(ctx: loom.Context) -> None:
    with suppress(TimeoutError):
        async with ctx.timeout(TIMEOUT_S), ctx.saga():
            await ctx.receive("express")


async def _await_review(ctx: loom.Context, invite: Callable[[loom.Context], Awaitable[None]]) -> None:
    with suppress(TimeoutError):
        async with ctx.timeout(TIMEOUT_S):
            with suppress(loom.StepFailed, ExceptionGroup):
                await invite(ctx)
            await ctx.receive("review")


async def _fail_in_finally(ctx: loom.Context) -> None:
    async with ctx.timeout(1):
        try:
            await ctx.receive("survey")
        finally:
            await ctx.step("survey", _refuse)


async def _fail_in_group(ctx: loom.Context) -> None:
    async with asyncio.TaskGroup() as group:
        group.create_task(ctx.step("survey", _refuse))


async def _refuse() -> None:
    raise loom.Fatal("the survey is closed")


async def _await_in_turn(children: Sequence[asyncio.Future[Any]]) -> None:
    for child in children:
        await child


async def _go_on_after(
    errors: tuple[type[Exception], ...], sell: Callable[[Sale], Awaitable[None]], sale: Sale
) -> None:
    with suppress(*errors):
        await sell(sale)


async def _help(work: Work) -> Any:
    return await work()


# The steps, as the requests that they send.


def quote(sale: Sale) -> Request:
    """Look up the price, which differs each time."""
    return Request(step="quote", order=sale.order, sale=sale.name)


def check(sale: Sale) -> Request:
    """Check the stock."""
    return Request(step="check", order=sale.order, sale=sale.name)


def reserve(sale: Sale) -> Request:
    """Note the sale, so that an undo can recall the parcels of a batch that has stopped halfway."""
    return Request(step="reserve", order=sale.order, sale=sale.name)


def close(sale: Sale) -> Request:
    """Enter the finished sale in the books."""
    return Request(step="close", order=sale.order, sale=sale.name)


def charge(sale: Sale, cents: int, card: int) -> Request:
    """Take the money."""
    return Request(step="charge", order=sale.order, sale=sale.name, item=card)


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


REQUESTS = (quote, check, reserve, close, charge, refund, ship, recall, mail, notice)
