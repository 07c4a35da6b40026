"""The garbage collector may run the finalizers of other code in the middle of a workflow function."""

import asyncio
import gc

import loom
from tests.fixtures.sdk.virtually import virtually


class Forgotten:
    """Garbage in a cycle that closes itself in a task, as the clients of OpenAI and Anthropic do."""

    def __init__(self, finalized):
        self.cycle, self.finalized = self, finalized

    def __del__(self):
        asyncio.get_running_loop().create_task(asyncio.sleep(0))
        self.finalized.append(True)


@virtually
async def test_task_of_a_collected_object_is_no_branch(env):
    """It would shift the ids of all later branches, and a replay without this collection would block."""
    finalized, payments = [], []

    @loom.step
    async def pay() -> str:
        payments.append("paid")
        return "paid"

    async def branch():
        return await pay()

    @loom.workflow
    async def job(ctx: loom.Context) -> str:
        if not finalized:
            Forgotten(finalized)
            gc.collect()
        receipt = await asyncio.create_task(branch())
        await ctx.sleep(3600)
        return receipt

    env.work(job)
    execution = await env.client.start(job)

    assert await execution.result(timeout=7200) == "paid"
    assert (finalized, payments) == ([True], ["paid"])
