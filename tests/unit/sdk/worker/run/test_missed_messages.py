"""Runs that end with unread messages or unanswered requests."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio

import pytest

import loom
from loom.errors import StoreUnavailable, Unanswered
from loom.kernel import calls as c
from tests.fixtures.sdk.missed_messages import watch
from tests.fixtures.sdk.virtually import virtually


@loom.step
async def ship() -> None:
    await asyncio.sleep(10)


@loom.workflow
async def order(ctx: loom.Context, end: str = "completed") -> None:
    await ship()
    if end == "failed":
        raise ValueError("no stock")


@loom.workflow
async def desk(ctx: loom.Context, end: str) -> None:
    """Answer the first request, and forget the second."""
    if end == "idle":
        await ctx.receive("never")
    (await ctx.request("first")).reply(1)
    await ctx.request(["other", "second"])
    await ctx.sleep(60)
    if end == "continued":
        ctx.continue_as_new("idle")


@pytest.mark.parametrize("end", ["completed", "failed", "cancelled"])
@virtually
async def test_messages_that_arrive_during_the_last_step_are_reported(env, end):
    """I16: all of them, although they need several pages."""
    env.work(order)
    await env.client.start(order.options(id="w"), end)
    await asyncio.sleep(1)
    with watch() as (lines, counts):
        for _ in range(101):
            await env.client.send("w", "moved", "secret")
        if end == "cancelled":
            await env.client.cancel("w")
        await env.until("w", end)
        await asyncio.sleep(1)

    assert lines == ['with 101 messages that it never read: "moved"']
    assert counts == {("unread",): 101}
    assert 'w ended with 101 messages that it never read: "moved"' in (await env.client.why("w")).sentence


@pytest.mark.parametrize("is_parked", [False, True])
@pytest.mark.parametrize("end", ["completed", "continued", "terminated"])
@virtually
async def test_a_request_without_a_reply_is_reported(env, end, is_parked):
    """I66: whether the worker or the store has passed it to its wait."""
    await env.client.start(desk.options(id="w", delay=0 if is_parked else 5), end)
    env.work(desk)
    with watch() as (lines, counts):
        asked = []
        for name in ("first", "second"):
            await asyncio.sleep(1)
            asked.append(asyncio.create_task(env.client.ask("w", name, timeout=100)))
        await asyncio.sleep(10)
        if end == "terminated":
            await env.client.terminate("w")
        assert await asked[0] == 1
        with pytest.raises(Unanswered):
            await asked[1]
        await asyncio.sleep(1)

    ended = next(head for head in env.memory.rows.heads.values() if head.ended)
    assert 'ended without a reply to 1 request: "second".' in (await env.client.why(ended.execution_id)).sentence
    if end != "terminated":  # no worker sees that
        assert (lines, counts) == (['without a reply to 1 request: "second"'], {("unanswered",): 1})


@virtually
async def test_a_decision_that_nothing_reads_is_reported(env):
    @loom.workflow
    async def hasty(ctx: loom.Context) -> None:
        await asyncio.wait([asyncio.ensure_future(ctx.approval("refund")), ship()], return_when="FIRST_COMPLETED")

    worker = env.work(hasty)
    await env.client.start(hasty.options(id="w"))
    await asyncio.sleep(1)
    await env.stop(worker)
    await env.client.decide("w", "refund", True)

    await env.client.terminate("w")

    assert 'never read: the decision of the approval "refund".' in (await env.client.why("w")).sentence


@pytest.mark.parametrize("has_message", [False, True])
@virtually
async def test_only_an_end_with_messages_reads_the_inbox_and_an_outage_then_does_no_harm(env, has_message):
    reads = []

    class Store:
        async def ask(self, call):
            if isinstance(call, c.ReadInbox):
                reads.append(call)
                raise StoreUnavailable("down")
            return await env.memory.ask(call)

    env.work(order, store=Store())
    execution = await env.client.start(order)
    with watch() as (lines, _):
        if has_message:
            await execution.send("moved", 1)
        await execution.result()
        await asyncio.sleep(1)

    assert len(reads) == len(lines) == has_message
