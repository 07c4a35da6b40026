"""Local functions that the function of a `ctx.step` calls. They keep the values of the call, as that function does."""
# ruff: noqa: D103, B023 - workflows are named by what they do, and loop variables in functions are the subject

import asyncio
from functools import partial, update_wrapper, wraps
from itertools import product

import pytest

from loom.worker.mistakes import findings
from tests.unit.sdk.worker.commands.test_captures import SHOPS, WORLD, after, pay, play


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
}


def pay_through(*routes, waits):
    async def payout(ctx):
        calls = []
        for name in SHOPS:
            shop = name

            def pay_shop():
                return pay(shop)

            def pay_later():
                return after(5, pay_shop)

            function = pay_later
            for route in routes:
                function = ROUTES[route](function)
            calls.append(ctx.step("pay", function))
            if waits:
                await ctx.sleep(1)
        await asyncio.gather(*calls)

    return payout


@pytest.mark.parametrize("waits", [False, True])
@pytest.mark.parametrize("routes", [(), *product(ROUTES, repeat=2)], ids=", ".join)
def test_each_shop_is_paid_once_however_the_step_reaches_the_function(routes, waits):
    assert play(pay_through(*routes, waits=waits), flaky=["berlin"]) == ("completed", SHOPS)


def test_an_execution_of_the_last_release_still_shares_those_variables():
    assert play(pay_through(waits=True), rules=13) == ("completed", ["rome"] * 4)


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


async def swaps_a_function(ctx):
    first, second = "old", "new"

    def read():
        return first

    def swap():
        nonlocal read

        def read():
            return second

    await ctx.step("pay", lambda: swap() or pay(read()))


async def sets_attributes(ctx):
    token = "new"

    def read():
        return token

    bound = update_wrapper(partial(read), read)
    await ctx.step("note", lambda: vars(read).update(name=bound.__name__))
    await ctx.step("pay", lambda: pay(read() if read.name == read.__name__ else None))


@pytest.mark.parametrize(
    "function",
    [
        refreshes_through_a_function,
        reads_through_a_function,
        does_both_through_functions,
        swaps_a_function,
        sets_attributes,
    ],
)
def test_a_step_sees_what_it_has_assigned_itself(function):
    assert play(function) == ("completed", ["new"])


def test_a_variable_from_outside_the_workflow_stays_shared():
    """A test ends the outage of its fake between two attempts."""
    is_down = True

    async def charge():
        if is_down:
            WORLD.recover()
            raise OSError
        await pay("ada")

    def recover():
        nonlocal is_down
        is_down = False

    async def payout(ctx):
        await ctx.step("charge", lambda: after(1, charge))

    WORLD.recover = recover

    assert play(payout) == ("completed", ["ada"])


def stream(*, binds):
    async def payout(ctx):
        stop = False

        def note():
            return pay(stop)

        def note_bound(stop=stop):
            return pay(stop)

        chosen = note_bound if binds else note
        step = ctx.step("stream", lambda: after(500, chosen))
        await ctx.sleep(1)
        stop = True
        await step

    return payout


def test_a_stop_flag_that_an_inner_function_reads_blocks_until_that_function_binds_it():
    assert play(stream(binds=False)) == ("blocked", [])
    assert play(stream(binds=True)) == ("completed", [False])


def test_the_warning_about_a_stop_flag_points_at_the_function_that_reads_it(caplog, monkeypatch):
    monkeypatch.setattr(findings, "_warned", {})

    play(stream(binds=False), strict=False)

    assert "the workflow has changed `stop` while step 'stream' is open" in caplog.text
    assert "note" in caplog.text


async def settles_in_a_for_loop(ctx):
    def settle():
        return pay(is_approved)

    calls = []
    for is_approved in (False, True):  # noqa: B007 - `settle` reads it
        await ctx.sleep(1)
        calls.append(ctx.step("settle", lambda: after(5, settle)))
    await asyncio.gather(*calls)


async def settles_after_an_assignment(ctx):
    def settle():
        return pay(is_approved)

    calls = []
    for row in (False, True):
        is_approved = row
        calls.append(ctx.step("settle", lambda: after(5, settle)))
        await ctx.sleep(1)
    await asyncio.gather(*calls)


@pytest.mark.parametrize("function", [settles_in_a_for_loop, settles_after_an_assignment])
def test_the_bool_of_an_item_may_change(function):
    assert play(function) == ("completed", [False, True])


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
