"""Scenes of fixes that also reach the logs of earlier rules. Each log was written without its fix."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import sys
from contextlib import suppress

import loom
from loom.agents.options import Options
from loom.agents.tool_calls import as_tool
from loom.kernel.model.conversations import ToolCall
from loom.kernel.model.questions import locate_question
from tests.compatibility.rules.scenes.scene import (
    DOWN,
    ID,
    LATER_S,
    LEDGER,
    SETTLE_S,
    Scene,
    act,
    let_time_pass,
    start,
)


@loom.workflow
async def collect(ctx, month):
    await reach(f"collect {month}")


@loom.step(retry=None)
async def reach(effect):
    if effect in DOWN:
        raise OSError("down")
    LEDGER.append(effect)


@loom.workflow
async def subscription(ctx):
    """A rerun has added the first month's parcel. The answer "repeat" has also repeated the second month's."""
    for month in (1, 2, 3):
        with suppress(loom.ChildFailed):
            await ctx.run_child(collect, month)
            await act(f"ship {month}")
        if month == 2:
            await ctx.sleep(3 * LATER_S)


async def answer_questions(env):
    """Repeat the parcels, and keep the other calls."""
    await asyncio.sleep(SETTLE_S)
    while name := locate_question((await env.client.get(ID)).waits):
        await env.client.resume(ID, **{"repeat" if name == "act" else "keep": [name]})
        await asyncio.sleep(SETTLE_S)


async def rerun_first_month(env, workflow):
    await start(env, workflow)
    await env.client.result(ID)
    DOWN.clear()
    failed = await anext(env.client.list(statuses=["failed"]))
    await env.client.rerun(failed.execution_id, with_parent=True)
    await answer_questions(env)


async def answer_later_questions(env):
    await asyncio.sleep(3 * LATER_S)
    await answer_questions(env)


@loom.workflow
async def mail_all(ctx):
    """The map is under way."""

    async def mail(number):
        await act(f"mail {number}")
        await ctx.sleep(LATER_S)

    await ctx.map(mail, range(3), limit=1)


@loom.step
async def pay_out():
    if "pay out" in DOWN:
        raise OSError("down")
    LEDGER.append("pay out")


@loom.workflow
async def call_approved_tool(ctx):
    """The tool doesn't read its key, and has got a retry anyway, which is still due."""
    call = ToolCall(id="1", name="pay_out", arguments={})
    await as_tool(pay_out, Options(), agent="clerk", call=call)()


async def stop_in_backoff(env, workflow):
    await start(env, workflow)
    while "STEP_RETRIED" not in await env.kinds(ID):
        await env.memory.wait_for_change()
    await env.stop(*env._beside)


@loom.step(retry=None)
async def run_script():
    LEDGER.append("run script")
    sys.exit(0)


@loom.workflow
async def survive_exit(ctx):
    """The exit has failed the step, and the function has gone on."""
    with suppress(loom.StepFailed):
        await run_script()
    await ctx.receive("go")
    await act("report")


SCENES = {
    "a-repeat-of-all-calls": Scene(
        workflow=subscription,
        children=(collect,),
        down=("collect 1",),
        begin=rerun_first_month,
        go_on=answer_later_questions,
        ledger=["collect 2", "ship 2", "collect 3", "ship 3", "collect 1", "ship 1", "ship 2", "ship 3"],
    ),
    "a-begun-map": Scene(workflow=mail_all, go_on=let_time_pass, ledger=["mail 0", "mail 1", "mail 2"]),
    "a-retry-of-an-approved-tool": Scene(
        workflow=call_approved_tool, down=("pay out",), begin=stop_in_backoff, go_on=let_time_pass, ledger=["pay out"]
    ),
    "an-exit-as-a-failure": Scene(workflow=survive_exit, ledger=["run script", "report"]),
}
