"""Scenes of messages and values under rules without `is_safe_by_default`."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import enum

import loom
from tests.compatibility.rules.scenes.scene import ID, LATER_S, Scene, act, start

FLAG = "is_safe_by_default"


@loom.workflow
async def drops_a_loser(ctx):
    """The loser has taken the first message, and the next wait must not get it."""
    await ctx.wait([ctx.receive("go")], timeout=1)
    await ctx.sleep(LATER_S)
    await act(f"go {await ctx.receive('go')}")


async def start_and_send(env, workflow):
    await start(env, workflow)
    await asyncio.sleep(5)
    await env.client.send(ID, "go", 1)


async def send_another(env):
    await env.client.send(ID, "go", 2)


class Verdict(enum.Enum):
    FRAUD = "fraud"


@loom.step
async def check():
    return Verdict.FRAUD


@loom.workflow
async def compares_with_a_value(ctx):
    is_fraud = await check() == "fraud"
    await ctx.receive("go")
    await act("refuse" if is_fraud else "ship")


@loom.workflow(name="renamed")
async def before_rename(ctx, order):
    await ctx.receive("go")


@loom.workflow(name="renamed")
async def after_rename(ctx, order_id):
    await ctx.receive("go")
    await act(f"ship {order_id}")


async def start_before_rename(env, _):
    await env.client.start(before_rename.options(id=ID), 7)


SCENES = {
    "a-loser-with-a-message": Scene(workflow=drops_a_loser, begin=start_and_send, go_on=send_another, ledger=["go 2"]),
    "an-enum-as-its-value": Scene(workflow=compares_with_a_value, ledger=["refuse"]),
    "a-renamed-parameter": Scene(workflow=after_rename, begin=start_before_rename, ledger=["ship 7"]),
}
