"""Healthy orders, and the jobs that have a bad day."""

from __future__ import annotations

import asyncio
import os
import signal
import socket
from contextlib import closing, suppress
from http.client import HTTPConnection

import aiohttp

import loom

ATTEMPT_S = 30
SYNC_TIMEOUT_S = 5
HAS_DNS = "BAD_DAYS_NO_DNS" not in os.environ
PATIENT = loom.Retry(duration=3600)


async def _request(port: int) -> None:
    url = f"http://127.0.0.1:{port}/{loom.this_step().idempotency_key}"
    async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout()) as session, session.get(url):
        pass


@loom.step(retry=PATIENT, timeout=ATTEMPT_S)
async def call(port: int | None) -> None:
    """Call the vendor, as the manual advises. Without a port, succeed at once."""
    if port is not None:
        await _request(port)


@loom.step
def call_in_thread(port: int) -> None:
    """Call the vendor, without a timeout on the socket."""
    with closing(HTTPConnection("127.0.0.1", port)) as connection:
        connection.request("GET", f"/{loom.this_step().idempotency_key}")
        connection.getresponse()


@loom.step
async def take_long(port: int) -> None:
    """Run until the vendor answers."""
    await _request(port)


@loom.step
async def work(seconds: float) -> None:
    """Take a place for some time."""
    await asyncio.sleep(seconds)


@loom.step
async def stumble() -> None:
    """Fail once, slowly."""
    if loom.this_step().attempt == 1:
        await asyncio.sleep(2)
        raise ConnectionError("try again")


@loom.step(retry=PATIENT, timeout=ATTEMPT_S)
async def refund(port: int) -> None:
    """Ask the vendor for the money."""
    await _request(port)


@loom.step
async def pay(port: int) -> int:
    """Succeed at once."""
    return port


@loom.step
async def die(port: int, *, saves: bool) -> None:
    """Kill the process soon after the vendor has answered."""
    await _request(port)
    if saves:
        await loom.this_step().checkpoint.put(os.urandom(8))
    await asyncio.sleep(3)
    os.kill(os.getpid(), signal.SIGKILL)


@loom.workflow
async def order(ctx: loom.Context, port: int | None = None) -> None:
    """Make one call. Healthy and troubled orders have the same workflow and the same step."""
    await call(port)


@loom.workflow
async def stumbling(ctx: loom.Context) -> None:
    """Need one retry."""
    await stumble()


@loom.workflow
async def fan_out(ctx: loom.Context, port: int, calls: int) -> None:
    """Make all calls at once."""
    await ctx.gather(*(call(port) for _ in range(calls)))


@loom.workflow
async def threaded(ctx: loom.Context, port: int) -> None:
    """Call the vendor from a sync step with a timeout."""
    await call_in_thread.options(timeout=SYNC_TIMEOUT_S)(port)


@loom.workflow
async def impatient(ctx: loom.Context, port: int) -> None:
    """Give up a sync step after some seconds."""
    with suppress(TimeoutError):
        async with ctx.timeout(ATTEMPT_S):
            await call_in_thread(port)


@loom.workflow
async def prepaid(ctx: loom.Context, port: int) -> None:
    """Pay, and wait for a cancel."""
    await pay.options(undo=refund)(port)
    await ctx.sleep(86_400)


@loom.workflow
async def lengthy(ctx: loom.Context, port: int) -> None:
    """Run one step until the vendor answers."""
    await take_long(port)


@loom.workflow
async def job(ctx: loom.Context, seconds: float) -> None:
    """Run one step for some time."""
    await work(seconds)


@loom.job
async def newsletter() -> None:
    """Take a place for half a second."""
    await asyncio.sleep(0.5)


@loom.workflow
async def sleeper(ctx: loom.Context, seconds: float) -> None:
    """Wait for a timer."""
    await ctx.sleep(seconds)


@loom.workflow
async def killer(ctx: loom.Context, port: int, saves: bool) -> None:
    """Kill each process that runs this execution."""
    await die(port, saves=saves)


@loom.workflow
async def part(ctx: loom.Context, items: int) -> None:
    """Handle items of one second each, as in the guide to batches."""
    await ctx.map(work, [1.0] * items, limit=10, on_error="collect", max_failures=20)


@loom.workflow
async def pipeline(ctx: loom.Context, parts: int, items: int) -> None:
    """Run all parts at a time."""
    await ctx.map(part.options(group="pipeline"), [items] * parts, limit=parts)


@loom.step(retry=None)
async def look_up() -> None:
    """Fail on a worker that has lost its DNS."""
    await asyncio.sleep(1)
    if not HAS_DNS:
        raise socket.gaierror(socket.EAI_AGAIN, "Temporary failure in name resolution")


@loom.workflow
async def quote(ctx: loom.Context) -> None:
    """Depend on the worker's DNS."""
    await look_up()


@loom.workflow(name="sale")
async def old_sale(ctx: loom.Context, cents: int) -> int:
    """Be the code before the deploy."""
    return cents


@loom.workflow(name="sale")
async def new_sale(ctx: loom.Context, cents: int, tip: int = 0) -> int:
    """Be the code after the deploy."""
    return cents + tip


@loom.workflow
async def cart(ctx: loom.Context) -> None:
    """Take messages for ever, in one event log."""
    while True:
        await ctx.receive("add")
        await work(0)


WORKFLOWS = (
    quote,
    cart,
    new_sale if "BAD_DAYS_DEPLOYED" in os.environ else old_sale,
    order,
    stumbling,
    fan_out,
    threaded,
    impatient,
    prepaid,
    lengthy,
    job,
    newsletter,
    sleeper,
    killer,
    part,
    pipeline,
)
