"""Groups, priorities and limits as a program uses them."""

from __future__ import annotations

import asyncio
from collections import Counter

import pytest

import loom
from loom.flow import Limit
from loom.kernel import calls as c
from loom.testing import Loom, run_virtually
from tests.fixtures.sdk.virtually import virtually


@loom.workflow(limits=[Limit(running=1)])
async def limited(ctx: loom.Context) -> None:
    """Do nothing."""


def test_limits_in_code_hold_for_parents_and_their_children():
    """A parent that waits gives its slot to its children, which inherit its group."""
    running, most = Counter(), Counter()

    @loom.step
    async def call(tenant: str) -> None:
        running[tenant] += 1
        most[tenant] = max(most[tenant], running[tenant])
        await asyncio.sleep(5)
        running[tenant] -= 1

    @loom.workflow
    async def part(ctx: loom.Context, tenant: str) -> None:
        await call(tenant)

    @loom.workflow(limits=[Limit(running=1), Limit("gold", running=3)])
    async def whole(ctx: loom.Context, tenant: str) -> None:
        for child in [await ctx.start_child(part, tenant) for _ in range(5)]:
            await child

    async def main():
        async with Loom() as env:
            env.work(whole, part)
            for each in [await env.client.start(whole.options(group=name), name) for name in ("gold", "plain")]:
                await each.result()

    run_virtually(main)

    assert most == {"gold": 3, "plain": 1}


def test_options_reach_a_child_and_the_start_of_a_message():
    """A child keeps the option that it doesn't name."""

    @loom.workflow(strict=False)
    async def parent(ctx: loom.Context) -> None:
        await ctx.start_child(limited.options(priority=-2))

    async def main():
        async with Loom() as env:
            env.work(parent, limited)
            await env.client.send("p", "go", start=parent.options(group="acme", priority=5))
            await env.until("p", "completed")
            heads = (await env.memory.ask(c.ListExecutions(namespace="default"))).items
            return {head.workflow: (head.group, head.priority) for head in heads}

    assert run_virtually(main) == {"parent": ("acme", 5), "limited": ("acme", -2)}


@virtually
async def test_a_client_overrides_a_limit_and_pauses_a_queue(env):
    """The code's limit applies again after the operator's is removed."""
    client = env.client
    env.work(limited)
    await client.set_limit(Limit("ü@acme.example", running=0))
    execution = await client.start(limited.options(group="ü@acme.example"))
    await asyncio.sleep(60)
    assert "a limit of 0" in (await client.why(execution.id)).sentence

    await client.pause_queue("default")
    await client.unset_limit("ü@acme.example")
    await asyncio.sleep(60)
    assert "paused" in (await client.why(execution.id)).sentence

    await client.resume_queue("default")
    assert await execution.result() is None
    for mistake in (client.set_limit("acme"), client.unset_limit(17)):
        with pytest.raises(TypeError, match=r"Limit\(|str\("):
            await mistake


@virtually
async def test_a_worker_warns_once_that_limits_need_a_group(env, caplog):
    """A client can't check a start by name, and nothing else would show that the limit has no effect."""
    env.work(limited)

    executions = []
    for group in ("acme", None, None):
        executions.append(await env.client.start(loom.workflow_ref("limited").options(group=group)))
        await executions[-1].result()

    assert [text.split()[0] for text in caplog.messages if "has no group" in text] == [executions[1].id]


@pytest.mark.parametrize(
    ("make", "text"),
    [
        (lambda: limited.options(group=17), "convert it with str"),
        (lambda: limited.options(group="*"), "means every group"),
        (lambda: limited.options(priority=1.5), "whole number"),
        (lambda: limited.options(priority=101), "from -100 to 100"),
        (lambda: Limit(2), "running=2"),
        (lambda: Limit("acme"), "needs a number"),
        (lambda: Limit(weight=0), "from 1 to 1000"),
        (lambda: loom.workflow(limits={"running": 2})(limited.function), "must be a list"),
        (lambda: loom.workflow(limits=[Limit(open=1), Limit(running=2)])(limited.function), "has two limits"),
    ],
)
def test_wrong_values_are_refused_at_once(make, text):
    """The error names the fix."""
    with pytest.raises((TypeError, ValueError), match=text):
        make()
