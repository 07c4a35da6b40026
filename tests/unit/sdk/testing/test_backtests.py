"""`backtest` turns a recorded execution into a regression test. It must never pass on calls that it can't follow."""
# ruff: noqa: D103 - workflows and steps are named by what they do

from decimal import Decimal

import pytest

import loom
from loom.testing import Loom, backtest, backtests, replay, run_virtually
from loom.worker.replay.differences import Comparison
from tests.fixtures.cli.in_process import run_command
from tests.fixtures.mutants.rewriting import rewrite, rewrite_in_place
from tests.fixtures.sdk.codecs import Compressed

effects = []


@loom.step
async def refund(cents: int) -> None:
    effects.append("refund")


@loom.step
async def charge(cents: int) -> str:
    effects.append("charge")
    return "receipt"


@loom.step
async def ship(lines: list[Decimal], receipt: str) -> None:
    effects.append("ship")


async def cuts_cents(ctx):
    receipt = await charge.options(undo=refund)(int(await ctx.receive("net") * 1.19))
    await ship([Decimal("1.50")], receipt)


async def rounds(ctx):
    receipt = await charge.options(undo=refund)(round(await ctx.receive("net") * 1.19))
    lines = [Decimal("1.50")]
    await ship(lines, receipt)
    lines.clear()
    return "another result"


def as_order(function, **options):
    return loom.workflow(name="order", **options)(function)


@pytest.fixture
def record(tmp_path):
    """Return a function that runs an order until it has a status, and returns the path of its recording."""

    def run(function, status="completed", codec=None):
        async def scenario():
            async with Loom(codec=codec) as env:
                env.work(order := as_order(function))
                await (await env.client.start(order.options(id="o"))).send("net", 1003)
                await env.until("o", status)
                return await run_command(env.memory, "show", "o", "--all", "--json")

        (tmp_path / "o.json").write_text(run_virtually(scenario))
        effects.clear()
        return tmp_path / "o.json"

    return run


@pytest.mark.parametrize("codec", [None, Compressed()], ids=["plain", "coded"])
def test_the_calls_have_the_arguments_of_todays_code(record, codec):
    """They are Python values, as they were at the call."""
    path = record(cuts_cents, codec=codec)

    before = backtest(path, as_order(cuts_cents), codec=codec)
    charged, shipped = backtest(path, as_order(rounds), codec=codec)

    assert before[0].arguments == {"cents": 1193}
    assert charged == backtests.Call(name="charge", arguments={"cents": 1194})
    assert shipped.arguments == {"lines": [Decimal("1.50")], "receipt": "receipt"}
    assert effects == []


def test_the_fix_may_be_in_a_patch_of_a_newer_version(record):
    async def patched(ctx):
        await (rounds if ctx.patched("rounding") else cuts_cents)(ctx)

    calls = backtest(record(cuts_cents), as_order(cuts_cents), as_order(patched, version="2"))

    assert calls[0].arguments == {"cents": 1194}


async def charges_twice(ctx):
    await cuts_cents(ctx)
    await charge(1)


async def charges_twice_at_once(ctx):
    charge(1)
    await cuts_cents(ctx)


async def does_not_ship(ctx):
    await charge.options(undo=refund)(await ctx.receive("net"))


async def raises(ctx):
    await cuts_cents(ctx)
    raise ValueError("sold out")


async def waits(ctx):
    await cuts_cents(ctx)
    await ctx.receive("delivered")


CHANGES = {
    charges_twice: "would add step charge",
    charges_twice_at_once: "would (add|reach) step charge",
    does_not_ship: "would leave out step ship",
    raises: "would raise ValueError",
    waits: "would add message delivered",
}


@pytest.mark.parametrize("function", CHANGES)
def test_another_call_or_a_new_exception_raises(record, function):
    """Otherwise "charged once" would pass while the code charges twice."""
    with pytest.raises(AssertionError, match=CHANGES[function]):
        backtest(record(cuts_cents), as_order(function))


def test_a_recorded_failure_is_no_new_exception_and_has_its_undos(record):
    calls = backtest(record(raises, "failed"), as_order(raises))

    assert [call.name for call in calls] == ["charge", "ship", "undo refund"]
    assert calls[-1].arguments == {"cents": 1193}


async def has_a_bug(ctx):
    await cuts_cents(ctx)
    return {}["seat"]


def test_a_blocked_execution_fails_the_test_until_the_bug_is_fixed(record):
    path = record(has_a_bug, "blocked")

    with pytest.raises(AssertionError, match="would raise KeyError") as failure:
        backtest(path, as_order(has_a_bug))

    assert isinstance(failure.value.__cause__, KeyError)
    assert len(backtest(path, as_order(rounds))) == 2


def test_an_open_execution_shows_the_calls_up_to_its_wait_and_warns(record, caplog):
    path = record(waits, "parked")

    assert len(backtest(path, as_order(waits))) == 2
    assert "lacks the calls after its wait" in caplog.text
    with pytest.raises(AssertionError, match="step charge"):
        backtest(path, as_order(charges_twice))


def test_the_recording_of_another_workflow_is_refused(record):
    with pytest.raises(ValueError, match="is an event log of order: pass this workflow"):
        backtest(record(cuts_cents), loom.workflow(cuts_cents))


async def test_recordings_work_in_an_async_test(record):
    """The fixture uses `run_virtually`. The test's own loop goes on afterwards, as a notebook's must."""
    path = record(cuts_cents)

    replay(path, as_order(cuts_cents))

    assert len(backtest(path, as_order(rounds))) == 2


def test_without_copies_a_later_change_would_show(record):
    with rewrite(backtests, "_follow", "Snapshot((), arguments, shared=None).kwargs", "arguments"):
        _, shipped = backtest(record(cuts_cents), as_order(rounds))

    assert shipped.arguments["lines"] != [Decimal("1.50")]


def test_without_the_look_for_added_calls_a_second_charge_would_be_misnamed(record):
    mutant = rewrite_in_place(Comparison.conclude, "self._locate_added(self._end) or ", "")
    with mutant, pytest.raises(AssertionError, match="would still wait"):
        backtest(record(cuts_cents), as_order(charges_twice))
