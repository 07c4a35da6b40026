"""A cancel needs no place or slot to reach the children that hold them all."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from collections import Counter

import pytest

import loom
from loom.flow import Limit
from loom.testing import Loom, run_virtually
from loom.worker import runner
from loom.worker.run.run import Run

MAILS = 30


def cancel_campaign(crowd, *, depth=1, is_shielded=False):
    """Cancel after 2.5 s. Return the number of mails of each sender, and the most steps that ran at once."""
    sent, running, peaks = Counter(), [], []

    @loom.step
    async def mail(sender):
        running.append(sender)
        peaks.append(len(running))
        try:
            await asyncio.sleep(1)
        finally:
            running.remove(sender)
        sent[sender] += 1

    @loom.workflow
    async def send(ctx, sender, depth):
        if depth > 1:
            return await ctx.run_child(send, sender, depth - 1)
        for _ in range(MAILS):
            await mail(sender)

    @loom.workflow(limits=[Limit(running=3)] if crowd == "slots" else [])
    async def campaign(ctx):
        children = asyncio.gather(*(ctx.run_child(send, sender, depth) for sender in "abc"))
        try:
            await (asyncio.shield(children) if is_shielded else children)
        finally:
            await mail("cleanup")

    async def scenario():
        async with Loom() as env:
            env.work(campaign, send, concurrency=3 if crowd == "places" else 10)
            execution = await env.client.start(campaign.options(group="tenant") if crowd == "slots" else campaign)
            await asyncio.sleep(2.5)
            await execution.cancel()
            with pytest.raises(loom.ExecutionFailed):
                await execution.result()

    run_virtually(scenario)
    return sent, max(peaks)


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("depth", [1, 3])
@pytest.mark.parametrize("crowd", ["places", "slots"])
def test_children_that_hold_up_their_cancelled_parent_stop(crowd, depth):
    sent, peak = cancel_campaign(crowd, depth=depth)

    assert max(sent.values()) <= 5
    assert (sent["cleanup"], peak) == (1, 3)


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("crowd", ["places", "slots"])
def test_shielded_children_go_on_and_the_cleanup_waits_for_its_turn(crowd):
    assert cancel_campaign(crowd, is_shielded=True) == ({"cleanup": 1} | dict.fromkeys("abc", MAILS), 3)


def test_each_guard_is_needed(monkeypatch):
    monkeypatch.setattr(Run, "_pass_cancel_on", Run._work)
    assert cancel_campaign("slots", is_shielded=True)[1] == 4

    monkeypatch.setattr(runner, "CANCELS_MS", 3_600_000)
    assert cancel_campaign("places")[0]["a"] == MAILS
