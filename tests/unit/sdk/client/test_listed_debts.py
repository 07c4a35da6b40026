"""The lists of debts that real workers have recorded, compared with the bank's entries (I76)."""

import asyncio
from contextlib import suppress

import pytest

import loom
from loom.kernel import calls as c
from tests.fixtures.sdk.bank import HOUR, MINUTE, Bank, End, do, pay, play, sold_out


async def list_needs(env):
    """Return the code of each need."""
    return [need.code for need in (await env.client.store.ask(c.ListNeeds())).items]


def test_a_late_refund_is_listed_until_it_has_run():
    """Then `why` names it, and the shipment that the cancel has interrupted."""

    async def order(ctx):
        await pay()
        await do("ship", HOUR)

    async def script(env):
        await asyncio.sleep(5)
        await env.client.cancel("w")
        await asyncio.sleep(25 * MINUTE)
        assert await list_needs(env) == ["undo-late", "retrying"]
        await env.until("w", "cancelled")
        assert await list_needs(env) == []
        sentence = (await env.client.why("w")).sentence
        assert "has run 1 undo: refund." in sentence
        assert sentence.endswith("and have no undo: do.")

    assert play(order, script=script, down={"refund a": 30 * MINUTE}) == End("cancelled", ["charge a", "refund a"])


def test_debts_have_the_keys_that_the_bank_saw_and_a_dismissed_one_is_not_undone():
    """The second payment has no result when the order is terminated."""

    async def order(ctx):
        await pay("a")
        await pay("b", MINUTE)

    async def script(env):
        await asyncio.sleep(10)
        await env.client.terminate("w")
        assert [each.key for each in await env.client.debts()] == list(Bank.current.entries)
        await env.client.dismiss("w", step="0/charge/0", reason="paid back in cash")
        await env.client.undo("w")

    assert play(order, script=script) == End("cancelled", ["charge a", "charge b", "refund b"])


@pytest.mark.parametrize("after_s", [30, 30 * MINUTE], ids=["running", "parked"])
def test_a_worker_goes_on_after_a_dismissal(after_s):
    """The log gets an event that its owner hasn't written."""

    async def order(ctx):
        with suppress(loom.StepFailed):
            await pay.options(retry=None)("a")
        await pay("b", MINUTE)
        await ctx.sleep(HOUR)
        await sold_out()

    async def script(env):
        await asyncio.sleep(after_s)
        assert len(await env.client.dismiss(step="charge", error="TimeoutError", reason="paid back")) == 1

    assert play(order, script=script, lost={"charge a": 1}) == End("failed", ["charge a", "charge b", "refund b"])


def test_a_blocked_child_is_listed_with_the_refund_that_it_holds_up():
    """The refund follows the child's end."""

    @loom.workflow
    async def parcel(ctx):
        try:
            await ctx.sleep(HOUR)
        except asyncio.CancelledError:
            raise KeyError("a bug") from None

    async def order(ctx):
        await pay()
        with ctx.unchecked():
            await ctx.start_child(parcel)
        await sold_out()

    async def script(env):
        await asyncio.sleep(MINUTE)
        assert await list_needs(env) == ["undo-held", "blocked"]
        await env.client.terminate((await env.client.why("w")).culprit.execution_id)

    assert play(order, parcel, script=script) == End("failed", ["charge a", "refund a"])
