"""Scenes whose logs have the rules 10 or 11."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from contextlib import suppress

import loom
from tests.compatibility.rules.scenes.bank import charge
from tests.compatibility.rules.scenes.scene import ID, LATER_S, Scene, act, let_time_pass, parcel, start_and_cancel


@loom.workflow
async def stamp_late(ctx):
    """The function hasn't noticed the delay of its start. A worker of 0.10.0 would ignore a later time in this log."""
    await act(f"stamp {ctx.now():%H:%M}")


async def start_later(env, workflow):
    await env.client.start(workflow.options(id=ID, delay=LATER_S))


@loom.workflow
async def ship_after_timeout(ctx):
    """After the timeout, the new task has counted as a cleanup. So the cancel hasn't stopped its child."""

    async def ship():
        await ctx.run_child(parcel, 1, LATER_S)

    await charge()
    with suppress(TimeoutError):
        async with ctx.timeout(10), ctx.saga():
            await ctx.receive("express")
    try:
        await ctx.gather(ship())
    finally:
        await act("close")
        await ctx.receive("go")
        await ctx.sleep(2 * LATER_S)


@loom.workflow
async def release_in_tasks(ctx):
    """The end of the run has cancelled the second task's cleanup, and the undo has begun."""

    async def release(number):
        if number == 2:
            await ctx.sleep(10)
        await act(f"release {number}")

    async def sell(number):
        try:
            await ctx.run_child(parcel, number, LATER_S)
        except asyncio.CancelledError:
            await ctx.gather(release(number))
            raise

    await charge()
    first = asyncio.create_task(sell(1))
    second = asyncio.create_task(sell(2))
    await first
    await second


SCENES = {
    "reads_late_time": Scene(workflow=stamp_late, begin=start_later, go_on=let_time_pass, ledger=["stamp 22:30"]),
    "forgets_cancels": Scene(
        workflow=ship_after_timeout,
        begin=start_and_cancel,
        status="cancelled",
        ledger=["charge", "close", "ship 1", "refund"],
    ),
    "marks_cleanup_tasks": Scene(
        workflow=release_in_tasks,
        down=("refund",),
        begin=start_and_cancel,
        go_on=let_time_pass,
        status="cancelled",
        ledger=["charge", "release 1", "refund"],
    ),
}
