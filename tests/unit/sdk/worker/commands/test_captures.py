"""Functions of `ctx.step` with captured values. Wrong programs pay nobody twice, and right ones still complete."""
# ruff: noqa: D103, B023 - workflows are named by what they do, and loop variables in lambdas are the subject

import asyncio
import threading
from dataclasses import dataclass
from functools import partial

import pytest

import loom
from loom.kernel.model.replay_rules import REPLAY
from loom.testing import Loom, run_virtually
from loom.worker.commands.captures import Captures
from loom.worker.mistakes import findings
from loom.worker.replay.instance import WorkflowInstance
from tests.fixtures.cli.shell import Shell
from tests.fixtures.mutants.rewriting import rewrite
from tests.fixtures.sdk.payouts import SHOPS, WORLD, after, pay, play


@dataclass(slots=True)
class Shop:
    """An item that is an object."""

    name: str


def in_loop(call):
    """Return a workflow function that makes this call for each shop, with ten minutes in between."""

    async def payout(ctx):
        for shop in WORLD.shops:
            await call(ctx, shop)
            await ctx.sleep(600)

    return payout


def pay_row(ctx, shop):
    row = {"name": shop}
    return ctx.step("pay", lambda: pay(row["name"]))


def pay_object(ctx, shop):
    item = Shop(shop)
    return ctx.step("pay", lambda: pay(item.name))


CALLS = {
    "closure": lambda ctx, shop: ctx.step("pay", lambda: pay(shop)),
    "default": lambda ctx, shop: ctx.step("pay", lambda shop=shop: pay(shop)),
    "partial": lambda ctx, shop: ctx.step("pay", partial(pay, shop)),
    "dict": pay_row,
    "dataclass": pay_object,
}


@pytest.mark.parametrize("form", CALLS)
@pytest.mark.parametrize("shops", [["rome", "paris", "oslo", "berlin"], ["oslo", "berlin", "paris", "rome"]])
def test_a_value_that_has_moved_to_another_call_blocks_before_a_second_payment(form, shops):
    assert play(in_loop(CALLS[form]), shops=shops) == ("blocked", ["berlin", "oslo"])


def test_without_strict_a_changed_value_only_causes_a_warning(caplog, monkeypatch):
    monkeypatch.setattr(findings, "_warned", {})

    status, _ = play(in_loop(CALLS["closure"]), strict=False, shops=SHOPS[::-1])

    assert status == "completed"
    assert "step pay has another `shop` than in the log" in caplog.text


async def gathers(ctx):
    await asyncio.gather(*[ctx.step("pay", lambda: pay(shop)) for shop in SHOPS])


async def pops(ctx):
    left, calls = list(SHOPS), []
    while left:
        shop = left.pop()
        calls.append(ctx.step("pay", lambda: pay(shop)))
    await asyncio.gather(*calls)


async def looks_up_between(ctx):
    calls = []
    for each in SHOPS:
        shop = each
        await ctx.step("look", asyncio.sleep, 0)
        calls.append(ctx.step("pay", lambda: pay(shop)))
    await asyncio.gather(*calls)


async def moves_on_during_a_retry(ctx):
    calls = []
    for each in SHOPS:
        shop = each

        async def pay_shop():
            if loom.this_step().attempt == 1:
                raise loom.errors.RetryAfter(60)
            await pay(shop)

        calls.append(ctx.step(f"pay {shop}", pay_shop))
        await ctx.sleep(0.01)
    await asyncio.gather(*calls)


async def moves_on_during_an_attempt(ctx):
    calls = []
    for _, (shop, delay) in enumerate(zip(SHOPS, [4, 3, 2, 1], strict=True)):

        async def pay_slowly():
            await asyncio.sleep(delay)
            await pay(shop)

        await ctx.sleep(0.01)
        calls.append(ctx.step(f"pay {shop}", pay_slowly))
        await ctx.sleep(0.01)
    await asyncio.gather(*calls)


async def skips_columns(ctx):
    calls = []
    for _, _, shop in [(0, 1, shop) for shop in SHOPS]:
        calls.append(ctx.step("pay", lambda: after(1, lambda: pay(shop))))
        await ctx.sleep(0.01)
    await asyncio.gather(*calls)


@pytest.mark.parametrize(
    "function", [gathers, pops, looks_up_between, moves_on_during_a_retry, moves_on_during_an_attempt, skips_columns]
)
@pytest.mark.parametrize("rules", [12, REPLAY])
def test_a_step_keeps_the_value_that_a_variable_had_at_the_call(function, rules):
    assert play(function, flaky=["berlin"], rules=rules) == ("completed", SHOPS)


async def assigns_in_the_body(ctx):
    calls = []
    for name in SHOPS:
        shop = name.lower()
        calls.append(ctx.step("pay", lambda: after(1, lambda: pay(shop))))
        await ctx.sleep(0.01)
    await asyncio.gather(*calls)


async def assigns_in_the_condition(ctx):
    left, calls = iter(SHOPS[:1]), []
    while shop := next(left, ""):
        calls.append(ctx.step("pay", lambda: after(1, lambda: pay(shop))))
        await ctx.sleep(0.01)
    await asyncio.gather(*calls)


async def iterates_with_waits(ctx):
    async def list_shops():
        for each in SHOPS:
            await ctx.sleep(0.01)
            yield each

    calls = []
    async for shop in list_shops():
        calls.append(ctx.step("pay", lambda: after(1, lambda: pay(shop))))
    await asyncio.gather(*calls)


@pytest.mark.parametrize(
    ("function", "shops"),
    [(assigns_in_the_body, SHOPS), (assigns_in_the_condition, SHOPS[:1]), (iterates_with_waits, SHOPS)],
)
def test_a_variable_that_changes_under_an_open_step_is_copied(function, shops):
    assert play(function) == ("completed", shops)


async def uses_the_latest_key(ctx):
    key = "old"
    call = ctx.step("pay", lambda: after(1, lambda: pay(key)))
    await ctx.sleep(0.01)
    key = "new"
    await call


def test_a_step_that_wants_the_latest_value_only_gets_it_under_earlier_rules():
    assert play(uses_the_latest_key) == ("completed", ["old"])
    assert play(uses_the_latest_key, rules=12) == ("completed", ["new"])


async def rotates_a_key(ctx):
    for shop in SHOPS:
        key = WORLD.key
        text = f"{key} {shop}"
        await ctx.step("pay", lambda: key and text and pay(shop))
        await ctx.sleep(600)


async def counts_in_a_variable(ctx):
    count = 0

    async def pay_and_count():
        nonlocal count
        count += 1
        await pay(shop)

    for shop in SHOPS:
        await ctx.step("pay", pay_and_count)
        await ctx.sleep(1200 if shop == "oslo" else 0)


async def counts_in_a_dict(ctx):
    counts = {"sent": 0}
    for shop in SHOPS:
        await ctx.step("pay", lambda: counts.update(sent=counts["sent"] + 1) or pay(shop))
        await ctx.sleep(1200 if shop == "oslo" else 0)


async def gets_results_by_nonlocal(ctx):
    for shop in SHOPS:
        found = None

        async def look():
            nonlocal found
            found = shop

        await ctx.step("look", look)
        await ctx.step("pay", lambda: pay(found))


async def stops_by_a_flag(ctx):
    """Each task's step is retried after its flag is set, and after the next task has made its call."""

    async def watch(shop):
        stop = False

        async def pay_once_stopped():
            if not stop:
                raise OSError
            await pay(shop)

        await ctx.sleep(2 * SHOPS.index(shop) + 1)
        call = ctx.step("watch", pay_once_stopped)
        await ctx.sleep(0.001)
        stop = True
        await ctx.step("other", asyncio.sleep, 0)
        await call

    await asyncio.gather(*map(watch, SHOPS))


@pytest.mark.parametrize("function", [rotates_a_key, counts_in_a_variable, counts_in_a_dict, gets_results_by_nonlocal])
def test_a_right_program_with_shared_or_changed_values_completes(function):
    assert play(function, key="k2") == ("completed", SHOPS)


def test_a_step_of_the_last_release_assigns_a_variable_of_its_workflow():
    assert play(gets_results_by_nonlocal, rules=13) == ("completed", SHOPS)


def settle_rows(*rows, waits_before_the_call=False, by_argument=False):
    async def settle_all(ctx):
        calls = []
        for row in rows:
            is_approved = row
            if waits_before_the_call:
                await ctx.sleep(1)
            if by_argument:
                calls.append(ctx.step("settle", lambda is_approved: after(5, lambda: pay(is_approved)), is_approved))
            else:
                calls.append(ctx.step("settle", lambda: after(5, lambda: pay(is_approved))))
            await ctx.sleep(1)
        await asyncio.gather(*calls)

    return settle_all


async def settles_in_a_for_loop(ctx):
    calls = []
    for is_approved in (False, True):
        await ctx.sleep(1)
        calls.append(ctx.step("settle", lambda: after(5, lambda: pay(is_approved))))
        await ctx.sleep(1)
    await asyncio.gather(*calls)


async def changes_before_and_after_the_step(ctx):
    is_approved = False
    call = ctx.step("settle", lambda: after(5, lambda: pay(is_approved)))
    is_approved = True
    await call
    await ctx.step("settle", lambda: pay(is_approved))
    is_approved = False
    await ctx.sleep(1)


@pytest.mark.parametrize(
    "function",
    [
        settle_rows(False, True),
        settle_rows(False, True, waits_before_the_call=True, by_argument=True),
        settles_in_a_for_loop,
        changes_before_and_after_the_step,
    ],
)
def test_a_refused_payout_is_not_settled_as_approved(function):
    assert play(function) == ("completed", [False, True])


def test_a_step_keeps_none_as_well():
    assert play(settle_rows(None, "x")) == ("completed", [None, "x"])


async def changes_before_a_retry(ctx):
    is_dry = True
    call = ctx.step("pay", lambda: pay(is_dry))
    await ctx.sleep(0.01)
    is_dry = False
    await call


@pytest.mark.parametrize(
    ("function", "paid"),
    [
        (stops_by_a_flag, []),
        (changes_before_a_retry, []),
        (settle_rows(False, True, waits_before_the_call=True), [False]),
    ],
)
def test_a_bool_that_changes_under_an_open_step_blocks(function, paid):
    assert play(function, flaky=[True]) == ("blocked", paid)


def test_without_strict_a_changed_bool_warns_with_both_fixes(caplog, monkeypatch):
    monkeypatch.setattr(findings, "_warned", {})

    assert play(changes_before_a_retry, flaky=[True], strict=False) == ("completed", [True])
    assert "use a threading.Event instead, and otherwise give the step's function the parameter" in caplog.text


def make_stream(way):
    async def stream(ctx):
        stop, event = False, threading.Event()
        functions = {
            "flag": lambda: after(500, lambda: pay(stop)),
            "event": lambda: after(500, lambda: pay(event.is_set())),
            "default": lambda stop=stop: after(500, lambda: pay(stop)),
        }
        call = ctx.step("stream", functions[way])
        await ctx.sleep(1)
        stop = True
        event.set()
        await call

    return loom.workflow(stream)


@pytest.mark.parametrize(("fix", "seen"), [("event", True), ("default", False)])
def test_each_advised_fix_lets_the_blocked_execution_complete(fix, seen):
    vars(WORLD).update(paid=[], flaky=set())

    async def run():
        async with Loom() as env:
            worker = env.work(make_stream("flag"))
            await env.client.start(make_stream("flag").options(id="x"))
            await env.until("x", "blocked")
            await env.stop(worker)
            env.work(make_stream(fix))
            await env.client.resume("x")
            await env.until("x", "completed")

    run_virtually(run)

    assert WORLD.paid == [seen]


def test_a_stop_flag_works_under_earlier_rules():
    assert play(stops_by_a_flag, rules=13) == ("completed", SHOPS)


@pytest.mark.parametrize(("is_async", "status"), [(False, "blocked"), (True, "completed")])
def test_a_flag_after_a_cancel_only_blocks_if_the_step_could_be_a_thread(is_async, status):
    async def gives_up(ctx):
        stop = False

        async def watch():
            await after(500, lambda: pay(stop))

        call = ctx.step("watch", watch if is_async else lambda: after(500, lambda: pay(stop)))
        await ctx.sleep(1)
        call.cancel()
        stop = True
        await ctx.sleep(1)

    assert play(gives_up) == (status, [])


@pytest.mark.parametrize("kind", ["event", "dict"])
def test_an_event_or_a_dict_stops_a_step(kind):
    async def stops(ctx):
        event = threading.Event()
        shared = {"stop": False}

        async def watch():
            while not (event.is_set() if kind == "event" else shared["stop"]):  # noqa: ASYNC110 - as users poll
                await asyncio.sleep(1)
            await pay("stopped")

        call = ctx.step("watch", watch)
        await ctx.sleep(5)
        event.set()
        shared["stop"] = True
        await call

    assert play(stops) == ("completed", ["stopped"])


def test_loom_replay_finds_a_value_that_has_moved(tmp_path):
    program = tmp_path / "payouts.py"
    program.write_text(
        "import loom\n"
        "@loom.workflow(strict=True)\n"
        "async def payout(ctx):\n"
        "    for shop in ['oslo', 'berlin']:\n"
        "        await ctx.step('pay', lambda: shop)\n"
    )

    async def run():
        async with Loom() as env:
            vars(WORLD).update(shops=SHOPS, paid=[], flaky=set())
            workflow = loom.workflow(name="payout", strict=True)(old)
            env.work(workflow)
            await env.client.start(workflow.options(id="x"))
            await env.until("x", "parked")
            return env.memory

    async def old(ctx):
        for shop in SHOPS[:2]:
            await ctx.step("pay", lambda: pay(shop))
        await ctx.receive("never")

    shell = Shell()
    shell.store = run_virtually(run)
    result = asyncio.run(shell("replay", str(program)))

    assert "with the `shop` of another call" in " ".join(result.out.split())


MOVED = partial(test_a_value_that_has_moved_to_another_call_blocks_before_a_second_payment, "closure")
KEEPS = partial(test_a_step_keeps_the_value_that_a_variable_had_at_the_call, rules=12)
RIGHT = test_a_right_program_with_shared_or_changed_values_completes
MUTANTS = (
    (
        WorkflowInstance,
        "take_new_commands",
        "self.state.captures.check_new(taken)",
        "pass",
        partial(MOVED, SHOPS[::-1]),
    ),
    (
        WorkflowInstance,
        "run",
        "self.state.captures.track_wait(self.findings)",
        "pass",
        partial(KEEPS, looks_up_between),
    ),
    (Captures, "take", "if last is not None:", "if False:", partial(KEEPS, moves_on_during_a_retry)),
    (Captures, "take", "if call.cells:", "if False:", partial(KEEPS, moves_on_during_an_attempt)),
    (Captures, "take", "last.digests.get(name)", "_digest(value)", partial(RIGHT, counts_in_a_dict)),
)


@pytest.mark.parametrize(("owner", "name", "old", "new", "test"), MUTANTS, ids=[each[2] for each in MUTANTS])
def test_each_guard_is_needed(owner, name, old, new, test):
    with rewrite(owner, name, old, new), pytest.raises(AssertionError):
        test()
