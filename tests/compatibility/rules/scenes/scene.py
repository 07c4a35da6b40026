"""A scene: a program, what an earlier release did with it, and how it must end. Earlier releases import this file."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import loom

ID = "order"
SETTLE_S = 30  # the recording lets so much time pass after a start and after a cancel
LATER_S = 100  # a wait of this length is still open in the recording, and ends before the deadline of a cancel

LEDGER = []
"""The effects in their order. A log's file has those from before the recording."""

DOWN = set()
"""The effects that fail for now. A recording ends with the backoff of their steps."""


@loom.step
async def act(effect):
    await asyncio.sleep(1)
    LEDGER.append(effect)
    return effect


@loom.workflow
async def parcel(ctx, number, delay_s=0):
    if delay_s:
        await ctx.sleep(delay_s)
    await act(f"ship {number}")


async def start(env, workflow):
    await env.client.start(workflow.options(id=ID))


async def start_and_cancel(env, workflow):
    await start(env, workflow)
    await asyncio.sleep(SETTLE_S)
    await env.client.cancel(ID)


async def send_go(env):
    await env.client.send(ID, "go")


async def let_time_pass(env):
    pass


@dataclass(frozen=True, kw_only=True)
class Scene:
    """The story of one stored log. `begin` has run on the earlier release, and `go_on` runs on today's code."""

    workflow: Any
    children: tuple[Any, ...] = (parcel,)
    down: tuple[str, ...] = ()
    begin: Callable[..., Any] = start
    go_on: Callable[..., Any] = send_go
    status: str = "completed"
    result: Any = None
    ledger: list[str]
