"""A scene whose log has the rules 12, and mistakes that now block."""

import asyncio
import time

from pydantic import PositiveInt

import loom
from tests.compatibility.rules.scenes.scene import ID, Scene, act


@loom.workflow
async def be_careless(ctx, cents: PositiveInt):
    """The argument has broken its constraint, and the step of a cancelled task has run. More mistakes lie ahead."""
    asyncio.create_task(act("mail")).cancel()
    await ctx.receive("go")
    time.time()
    await act(f"charge {cents}")
    asyncio.create_task(ctx.step("late", asyncio.sleep, 2 * 24 * 3600))  # noqa: RUF006 - the return cancels it


async def start_with_zero(env, workflow):
    """Start with an argument that isn't positive."""
    await env.client.start(workflow.options(id=ID), 0)


SCENES = {"a-careless-workflow": Scene(workflow=be_careless, begin=start_with_zero, ledger=["mail", "charge 0"])}
