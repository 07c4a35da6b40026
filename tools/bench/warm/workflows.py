"""Workflows whose cost must be linear in their wakes or children."""
# ruff: noqa: D103 - workflows and steps are named by what they do

from __future__ import annotations

import asyncio

import loom

AT_ONCE = 18  # children under a semaphore or in a map: more than a park names, and fewer than the smallest size


@loom.step
async def answer(text: str) -> str:
    return text.upper()


@loom.workflow
async def conversation(ctx: loom.Context) -> int:
    turns = 0
    while (text := await ctx.receive("say")) != "bye":
        await answer(text)
        turns += 1
    return turns


@loom.workflow
async def nap(ctx: loom.Context, seconds: float) -> float:
    await ctx.sleep(seconds)
    return seconds


@loom.workflow
async def asyncio_gather(ctx: loom.Context, naps: list[float]) -> list[float]:
    return await asyncio.gather(*(ctx.run_child(nap, seconds) for seconds in naps))


@loom.workflow
async def ctx_gather(ctx: loom.Context, naps: list[float]) -> list[float]:
    children = await asyncio.gather(*(ctx.start_child(nap, seconds) for seconds in naps))
    return await ctx.gather(*children)


@loom.workflow
async def semaphore(ctx: loom.Context, naps: list[float]) -> list[float]:
    places = asyncio.Semaphore(max(AT_ONCE, len(naps) // 2))

    async def run_one(seconds: float) -> float:
        async with places:
            return await ctx.run_child(nap, seconds)

    return await asyncio.gather(*map(run_one, naps))


@loom.workflow
async def ctx_map(ctx: loom.Context, naps: list[float]) -> list[float]:
    return await ctx.map(nap, naps, limit=max(AT_ONCE, len(naps) // 2))


FAN_OUTS = (asyncio_gather, ctx_gather, semaphore, ctx_map)
