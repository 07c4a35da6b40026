"""Local functions that the function of a `ctx.step` calls. None of them gets the item of another call."""
# ruff: noqa: D103, B023 - workflows are named by what they do, and loop variables in functions are the subject

import asyncio
from functools import cache, partial, wraps
from itertools import product

import pytest

import loom
from loom.testing import Loom, run_virtually
from loom.worker.mistakes import findings
from tests.fixtures.sdk.payouts import SHOPS, WORLD, after, pay, play


def decorate(function):
    @wraps(function)
    def logged():
        return function()

    return logged


def recurse(function):
    def descend(depth=2):
        return descend(depth - 1) if depth else function()

    return descend


def call(function):
    return function()


ROUTES = {
    "closure": lambda function: lambda: function(),
    "default": lambda function: lambda act=function: act(),
    "keyword default": lambda function: lambda *, act=function: act(),
    "partial": partial,
    "argument of a partial": lambda function: partial(call, function),
    "keyword of a partial": lambda function: partial(call, function=function),
    "decorator": decorate,
    "recursion": recurse,
    "cache": lambda function: partial(call, cache(function)),
}


def pay_through(*routes, waits, binds=False, shops=SHOPS):
    async def payout(ctx):
        calls = []
        for name in shops:
            shop = name

            def pay_shop():
                return pay(shop)

            def pay_later():
                return after(5, pay_shop)

            def pay_bound(shop=shop):
                return after(5, lambda: pay(shop))

            function = pay_bound if binds else pay_later
            for route in routes:
                function = ROUTES[route](function)
            calls.append(ctx.step("pay", function))
            if waits:
                await ctx.sleep(1)
        await asyncio.gather(*calls)

    return payout


@pytest.mark.parametrize(("waits", "paid"), [(False, []), (True, ["berlin"])])
@pytest.mark.parametrize("routes", [(), *product(ROUTES, repeat=2)], ids=", ".join)
def test_a_loop_blocks_before_a_wrong_payment_however_the_step_reaches_the_function(routes, waits, paid):
    assert play(pay_through(*routes, waits=waits)) == ("blocked", paid)


@pytest.mark.parametrize("waits", [False, True])
@pytest.mark.parametrize("route", ROUTES)
def test_a_function_that_binds_its_item_pays_each_shop(route, waits):
    assert play(pay_through(route, waits=waits, binds=True)) == ("completed", SHOPS)


def test_the_advised_fix_lets_the_blocked_execution_pay_each_shop_once():
    vars(WORLD).update(paid=[], flaky=set())
    wrong, right = (loom.workflow(pay_through(waits=True, binds=binds)) for binds in (False, True))

    async def run():
        async with Loom() as env:
            worker = env.work(wrong)
            await env.client.start(wrong.options(id="x"))
            await env.until("x", "blocked")
            await env.stop(worker)
            env.work(right)
            await env.client.resume("x")
            await env.until("x", "completed")

    run_virtually(run)

    assert WORLD.paid == SHOPS


def test_a_loop_blocks_even_if_its_last_item_equals_its_first():
    assert play(pay_through(waits=False, shops=["oslo", "rome", "oslo"])) == ("blocked", [])


def test_without_strict_the_loop_only_gets_a_warning_and_keeps_its_variable(caplog, monkeypatch):
    monkeypatch.setattr(findings, "_warned", {})

    assert play(pay_through(waits=True), strict=False) == ("completed", ["rome"] * 4)
    assert "the workflow has changed `shop` while step 'pay' is open, so the function 'pay_shop'" in caplog.text


def test_an_execution_of_the_last_release_does_not_block():
    assert play(pay_through(waits=True), rules=13) == ("completed", ["rome"] * 4)


async def moves_on_before_the_step_begins(ctx):
    def pay_shop():
        return pay(shop)

    for shop in SHOPS:  # noqa: B007 - `pay_shop` reads it
        await ctx.step("look", asyncio.sleep, 60)
        ctx.step("pay", lambda: after(0, pay_shop))


async def passes_a_recursive_function(ctx):
    async def descend(depth=1):
        await (descend(depth - 1) if depth else pay(shop))

    calls = []
    for shop in SHOPS:  # noqa: B007 - `descend` reads it
        calls.append(ctx.step("pay", descend))
    await asyncio.gather(*calls)


async def binds_the_item_one_level_down(ctx):
    calls = []
    for shop in SHOPS:

        def pay_shop(shop=shop):
            return pay(shop)

        def pay_later():
            return after(5, pay_shop)

        calls.append(ctx.step("pay", lambda: after(1, pay_later)))
    await asyncio.gather(*calls)


@pytest.mark.parametrize(
    "function", [moves_on_before_the_step_begins, passes_a_recursive_function, binds_the_item_one_level_down]
)
def test_other_wrong_loops_block_as_well(function):
    assert play(function) == ("blocked", [])


async def awaits_each_step(ctx):
    def pay_shop():
        return pay(shop)

    for shop in SHOPS:  # noqa: B007 - `pay_shop` reads it
        await ctx.step("pay", lambda: after(1, pay_shop))


async def cancels_each_first_step(ctx):
    def pay_shop():
        return pay(shop)

    late = None
    for shop in SHOPS:  # noqa: B007 - `pay_shop` reads it
        await ctx.step("pay", lambda: after(1, pay_shop))
        late = ctx.step("late", lambda: after(60, pay_shop))
        await ctx.sleep(1)
        late.cancel()


async def makes_the_same_values_in_each_pass(ctx):
    calls = []
    for shop in SHOPS:
        prefix = "-".join(["a", "b"])

        def strip(text):
            return text.removeprefix(prefix)

        def pay_text(text):
            return pay(strip(text))

        calls.append(ctx.step("pay", lambda: after(5, partial(pay_text, prefix + shop))))
    await asyncio.gather(*calls)


async def counts_in_a_map(ctx):
    done = 0

    def pay_and_log(shop):
        return after(1 + SHOPS.index(shop) + done, partial(pay, shop))

    async def handle(shop):
        nonlocal done
        await ctx.step("pay", lambda: pay_and_log(shop))
        done += 1

    await ctx.map(handle, SHOPS, limit=2)


async def reads_the_item_in_two_functions(ctx):
    def read():
        return shop

    def pay_shop():
        return pay(shop and read())

    for shop in SHOPS:  # noqa: B007 - both functions read it
        await ctx.step("pay", lambda: after(1, pay_shop))


async def cancels_a_step_at_once(ctx):
    def pay_shop():
        return pay(shop)

    for shop in SHOPS:  # noqa: B007 - `pay_shop` reads it
        await ctx.step("pay", lambda: after(1, pay_shop))
        ctx.step("late", lambda: after(60, pay_shop)).cancel()
    shop = None
    await ctx.sleep(1)


@pytest.mark.parametrize(
    "function",
    [
        awaits_each_step,
        cancels_each_first_step,
        cancels_a_step_at_once,
        makes_the_same_values_in_each_pass,
        counts_in_a_map,
        reads_the_item_in_two_functions,
    ],
)
def test_a_right_loop_completes(function, caplog):
    assert play(function) == ("completed", SHOPS)
    assert "Traceback" not in caplog.text


async def refreshes_through_a_function(ctx):
    token = "old"

    def refresh():
        nonlocal token
        token = "new"

    await ctx.step("pay", lambda: refresh() or pay(token))


async def reads_through_a_function(ctx):
    token = "old"

    def read():
        return token

    async def refresh_and_pay():
        nonlocal token
        token = "new"
        await pay(read())

    await ctx.step("pay", refresh_and_pay)


async def does_both_through_functions(ctx):
    token = "old"

    def refresh():
        nonlocal token
        token = "new"

    def read():
        return token

    await ctx.step("pay", lambda: refresh() or pay(read()))


async def refreshes_through_a_callback(ctx):
    token = "old"

    def refresh():
        nonlocal token
        token = "new"

    def read():
        return token

    callbacks = [refresh]
    await ctx.step("pay", lambda: callbacks[0]() or pay(read()))


async def refreshes_in_the_workflow(ctx):
    token = "old"

    def pay_token():
        return pay(token)

    step = ctx.step("pay", lambda: after(5, pay_token))
    await ctx.sleep(1)
    token = "new"
    await step


@pytest.mark.parametrize(
    "function",
    [
        refreshes_through_a_function,
        reads_through_a_function,
        does_both_through_functions,
        refreshes_through_a_callback,
        refreshes_in_the_workflow,
    ],
)
def test_a_step_sees_a_refreshed_token(function):
    assert play(function) == ("completed", ["new"])


def test_a_counter_that_the_steps_assign_may_change():
    async def payout(ctx):
        count = 0

        async def pay_next():
            nonlocal count
            count += 1
            await pay(SHOPS[count - 1])
            await asyncio.sleep(60)

        calls = []
        for _ in SHOPS:
            calls.append(ctx.step("pay", lambda: after(0, pay_next)))
            await ctx.sleep(1)
        await asyncio.gather(*calls)

    assert play(payout) == ("completed", SHOPS)


def test_a_variable_from_outside_the_workflow_may_change():
    """A test ends the outage of its fake while a step is open."""
    is_down = True

    async def charge():
        if is_down:
            WORLD.recover()
            await asyncio.sleep(10)
        await pay("ada")

    def recover():
        nonlocal is_down
        is_down = False

    async def payout(ctx):
        first = ctx.step("charge", lambda: after(0, charge))
        await ctx.step("look", asyncio.sleep, 1)
        await asyncio.gather(first, ctx.step("charge", lambda: after(0, charge)))

    WORLD.recover = recover

    assert play(payout) == ("completed", ["ada", "ada"])


def test_a_lazy_object_is_not_loaded():
    """Django's lazy objects run a query when they are asked for their class."""
    loads = []

    class Lazy:
        @property
        def __class__(self):
            loads.append(1)
            return Lazy

    async def payout(ctx):
        user = Lazy()

        def read():
            return user and "ada"

        await ctx.step("pay", lambda: pay(read()))

    assert play(payout) == ("completed", ["ada"])
    assert not loads
