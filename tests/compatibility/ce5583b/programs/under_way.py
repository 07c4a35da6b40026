"""Workflows in the spelling of ce5583b. That release began them for the dumps, and today's code finishes them.

Each step returns the release that ran it, so a result shows what was replayed and what ran after the upgrade.
"""

# ruff: noqa: D103

import asyncio
from datetime import timedelta

import loom

RELEASE = "today" if hasattr(loom, "this_step") else "ce5583b"
HOUR = 3600


@loom.step
async def mark() -> str:
    return RELEASE


@loom.step
async def echo(ctx: loom.Context, value: object) -> object:
    return value


@loom.step
async def hang() -> str:
    if RELEASE == "ce5583b":
        await asyncio.Event().wait()
    return RELEASE


@loom.step(retry=loom.Retry(max_attempts=2, initial=HOUR, cap=HOUR, jitter=False, give_up_on=(KeyError,)))
async def flaky() -> str:
    if RELEASE == "ce5583b":
        raise OSError("not yet")
    return RELEASE


@loom.workflow
async def plain(ctx: loom.Context, value: object = None) -> list:
    return [await ctx.step(mark), await ctx.step(echo, ctx, value)]


@loom.workflow
async def fails(ctx: loom.Context) -> None:
    raise loom.Fatal("no")


@loom.workflow
async def in_step(ctx: loom.Context) -> list:
    return [await ctx.step("first", mark), await ctx.step(hang)]


@loom.workflow
async def retries(ctx: loom.Context) -> list:
    return [await ctx.step(mark), await ctx.step(flaky)]


@loom.workflow
async def sleeps(ctx: loom.Context, seconds: int) -> list:
    before, drawn = await ctx.step(mark), str(ctx.uuid())
    await ctx.step(echo, ctx, drawn)
    await ctx.emit("sleeping", {"heard": 1})
    await ctx.sleep(seconds)
    return [before, await ctx.step(mark)]


@loom.workflow
async def receives(ctx: loom.Context, timeout: int | None = None) -> list:
    before = await ctx.step(mark)
    try:
        payload = await ctx.wait_event("go", timeout=timeout)
    except loom.EventTimeout:
        payload = "timeout"
    return [before, payload, await ctx.step(mark)]


@loom.workflow
async def reads_late(ctx: loom.Context) -> list:
    return [await ctx.wait_event("go"), await ctx.wait_event("early", key="k")]


@loom.workflow
async def awaits_child(ctx: loom.Context) -> list:
    return [await ctx.run_child(receives, close="terminate"), await ctx.step(mark)]


@loom.workflow
async def gathers(ctx: loom.Context) -> list:
    children = [await ctx.start_child(plain), await ctx.start_child(sleeps, HOUR, key="slow")]
    return await ctx.gather(*children)


@loom.workflow
async def races(ctx: loom.Context) -> list:
    children = [await ctx.start_child(plain), await ctx.start_child(receives, close="abandon")]
    return [await ctx.gather(*children, policy="any"), await ctx.step(mark), await ctx.wait_event("go")]


@loom.workflow
async def attaches(ctx: loom.Context, execution_id: str) -> list:
    return await (await ctx.attach(execution_id, close="cancel"))


@loom.workflow
async def leaves_children(ctx: loom.Context) -> None:
    for close in ("cancel", "terminate", "abandon"):
        await ctx.start_child(receives, key=close, close=close)
    await ctx.wait_event("go")


@loom.workflow
async def continues(ctx: loom.Context, marks: list) -> list:
    child = await ctx.start_child(sleeps, HOUR, key="carried")
    if len(marks) == 2:
        return [*marks, await child]
    await ctx.wait_event("go")
    ctx.continue_as_new([*marks, await ctx.step(mark)])


@loom.workflow
async def cleans_up(ctx: loom.Context) -> list:
    try:
        await ctx.wait_event("never")
    except asyncio.CancelledError:
        before = await ctx.step(mark)
        await ctx.sleep(timedelta(hours=1) if before == "ce5583b" else 0)
        return [before, await ctx.step(mark)]
    return []


@loom.workflow
async def blocks(ctx: loom.Context) -> list:
    before = await ctx.step(mark)
    if RELEASE == "ce5583b":
        await asyncio.sleep(1)
    return [before, await ctx.step(mark)]


WORKFLOWS = [
    *(plain, fails, in_step, retries, sleeps, receives, reads_late, awaits_child, gathers, races, attaches),
    *(leaves_children, continues, cleans_up, blocks),
]
