"""Scenes whose logs have the rules 8."""
# ruff: noqa: D103 - workflows and steps are named by what they do

from collections.abc import Iterable
from itertools import islice

import pandas as pd

import loom
from loom.agents.seams import own_branch
from tests.compatibility.rules.scenes.scene import ID, LEDGER, Scene, act


@loom.workflow
async def transfer(ctx, source, target):
    await act(f"reserve at {source}")
    await ctx.receive("go")
    await act(f"pay from {source} to {target}")


async def start_with_other_names(env, workflow):
    """A newer client has stored the names of the parameters, which the first owner didn't follow."""

    @loom.workflow(name="transfer")
    async def transfer_of_client(ctx, target, source): ...

    await env.client.start(transfer_of_client.options(id=ID), "A", "B")


@loom.step
async def note_delivery(delivered_at):
    LEDGER.append("note")


@loom.workflow
async def note_missing_time(ctx):
    """The digest of the step's arguments has `NaT` as a date."""
    await note_delivery(pd.NaT)
    await ctx.receive("go")


@loom.step
async def list_customers() -> Iterable[int]:
    return [1, 2, 3, 4]


@loom.workflow
async def mail_in_chunks(ctx):
    """The result has arrived as an iterator, so the second chunk follows the first."""
    customers = await list_customers()
    await act(f"mail {list(islice(customers, 2))}")
    await ctx.receive("go")
    await act(f"mail {list(islice(customers, 2))}")


@loom.workflow
async def run_agent(ctx):
    """The agent's run has taken no branch in the id of its step."""
    with own_branch():
        await act("call tool")
    await ctx.receive("go")


SCENES = {
    "follows_names": Scene(workflow=transfer, begin=start_with_other_names, ledger=["reserve at A", "pay from A to B"]),
    "converts_libraries": Scene(workflow=note_missing_time, ledger=["note"]),
    "lists_iterables": Scene(workflow=mail_in_chunks, ledger=["mail [1, 2]", "mail [3, 4]"]),
    "numbers_agents": Scene(workflow=run_agent, ledger=["call tool"]),
}
