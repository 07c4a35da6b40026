"""Mistakes that mustn't stay unnoticed or spread: missed messages, and changes of the decimal context."""

import asyncio
import decimal

import loom
from tests.fixtures.sdk.scenes import scene


@scene
async def test_why_names_messages_that_have_not_ended_the_wait(env):
    """A misspelt name stays in the inbox, and a payload that doesn't fit is set aside."""

    @loom.workflow
    async def parcel(ctx):
        while True:
            await ctx.receive("line", type=int)

    env.work(parcel)
    execution = await env.client.start(parcel.options(id="w"))
    sentences = []
    for name, payload in [("line", "x"), ("line", 1), ("lnie", 1)]:
        await execution.send(name, payload)
        await asyncio.sleep(100)
        sentences.append((await env.client.why("w")).sentence)

    assert "w has set its last message aside: line of event" in sentences[0]
    assert 'for the message "line". w has 1 message to check' in sentences[1]
    assert """w has unread messages that it doesn't wait for now: "lnie".""" in sentences[2]


@scene
async def test_a_change_of_the_decimal_context_stays_where_it_was_made(env):
    """A step gets its workflow's context, and no other execution does."""
    usual = decimal.getcontext().prec

    @loom.step
    async def swap(digits):
        before, decimal.getcontext().prec = decimal.getcontext().prec, digits
        return before

    @loom.workflow
    async def coarse(ctx):
        before, decimal.getcontext().prec = decimal.getcontext().prec, 3
        return [before, await swap(5), decimal.getcontext().prec]

    env.work(coarse)

    assert [await (await env.client.start(coarse)).result() for _ in range(2)] == [[usual, 3, 3]] * 2
