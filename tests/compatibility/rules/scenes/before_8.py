"""Scenes with the undos and the children of 0.3.0. Their logs have the rules 4 or 7."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio

import loom
from tests.compatibility.rules.scenes.bank import charge
from tests.compatibility.rules.scenes.scene import (
    ID,
    LATER_S,
    SETTLE_S,
    Scene,
    act,
    let_time_pass,
    parcel,
    start,
    start_and_cancel,
)


@loom.workflow
async def drop_cleanup(ctx):
    """The undo has begun without the cleanup of the task."""

    async def hold_seat():
        try:
            await ctx.receive("boarded")
        finally:
            await act("free seat")

    await charge()
    seat = asyncio.create_task(hold_seat())
    await ctx.receive("paid")
    await seat


@loom.workflow
async def sell(ctx):
    """A rerun has kept the payment. The log has no debt for it, but a cancel must refund it."""
    await act("reserve")
    await charge()
    await ctx.receive("go")


async def rerun_with_payment(env, workflow):
    await start(env, workflow)
    await asyncio.sleep(SETTLE_S)
    await env.client.terminate(ID)
    await env.client.rerun(ID, start_at="act", keep=["debit"])


async def cancel(env):
    await env.client.cancel(ID)


@loom.workflow
async def pay(ctx, /, cents=0, fee=0, *, memo=""):
    await act(f"pay {cents} and a fee of {fee}")


@loom.workflow
async def pay_twice(ctx):
    """The first child has got its amount as the fee. The second gets it right."""
    await ctx.run_child(pay, 900, memo="rent")
    await ctx.receive("go")
    await ctx.run_child(pay, 900, memo="rent")


@loom.workflow
async def send_back(ctx):
    """The undo has begun while the child of a cleanup was still running."""
    await charge()
    try:
        await ctx.receive("paid")
    except asyncio.CancelledError:
        await ctx.start_child(parcel, "back", 100 * LATER_S)
        raise


SCENES = {
    "finishes_cleanups": Scene(
        workflow=drop_cleanup,
        down=("refund",),
        begin=start_and_cancel,
        go_on=let_time_pass,
        status="cancelled",
        ledger=["charge", "refund"],
    ),
    "keeps_debts": Scene(
        workflow=sell,
        begin=rerun_with_payment,
        go_on=cancel,
        status="cancelled",
        ledger=["reserve", "charge", "reserve", "refund"],
    ),
    "binds_arguments": Scene(
        workflow=pay_twice, children=(pay,), ledger=["pay 0 and a fee of 900", "pay 900 and a fee of 0"]
    ),
    "ends_in_order": Scene(
        workflow=send_back,
        down=("refund",),
        begin=start_and_cancel,
        go_on=let_time_pass,
        status="cancelled",
        ledger=["charge", "refund"],
    ),
}
