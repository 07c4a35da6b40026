"""The workflows of the benchmark on Restate: `restate_program worker ADMIN_URL` or `restate_program client URL`.

A Restate server sends all calls of a service to one address. So each worker has services of its own, and the client
divides the workflows among them.
"""

from __future__ import annotations

import asyncio
import json
import os
import socket
import sys
from datetime import timedelta
from functools import partial
from itertools import cycle
from urllib.request import Request, urlopen

import restate
from hypercorn import Config
from hypercorn.asyncio import serve
from restate.client import create_client

from tools.bench.peers.protocol import (
    CHILDREN,
    MANY_CHILDREN,
    MESSAGES,
    WORKER,
    WORKERS,
    Order,
    converse,
    do_step,
    mark,
    reply,
    take_orders,
)
from tools.bench.peers.purchases import Purchase, count_paid, make_purchase

STREAMS = 2**31 - 1  # on one connection; Hypercorn's default would limit a worker to 100 workflows at the same time
JSON = {"content-type": "application/json"}

service = restate.Service(f"workflows{os.environ[WORKER]}")
receiver = restate.Workflow(f"receiver{os.environ[WORKER]}")
talker = restate.Workflow(f"talker{os.environ[WORKER]}")


async def leave_mark(workflow: str, point: str) -> None:
    """Do the work of a step."""
    await do_step(workflow, point)


@service.handler()
async def three(ctx: restate.Context, id: str) -> None:
    """Run three steps."""
    for point in ("first", "second", "third"):
        await ctx.run_typed(point, leave_mark, workflow=id, point=point)


async def load_purchase(workflow: str) -> Purchase:
    """Return an order."""
    await do_step(workflow, "first")
    return make_purchase(workflow)


async def check_purchase(workflow: str, point: str, purchase: Purchase) -> int:
    """Receive an order."""
    await do_step(workflow, point)
    return count_paid(purchase)


@service.handler()
async def order(ctx: restate.Context, id: str) -> None:
    """Run three steps, of which one returns an order and two receive it."""
    purchase = await ctx.run_typed("first", load_purchase, restate.RunOptions(type_hint=Purchase), workflow=id)
    for point in ("second", "third"):
        await ctx.run_typed(point, check_purchase, workflow=id, point=point, purchase=purchase)


@service.handler()
async def child(ctx: restate.Context, call: list[str]) -> None:
    """Run a step."""
    id, number = call
    await ctx.run_typed("step", leave_mark, workflow=id, point=f"child-{number}")
    mark(id, f"ended-{number}")


@service.handler()
async def parent(ctx: restate.Context, id: str) -> None:
    """Wait for one child."""
    await ctx.service_call(child, arg=[id, "0"])
    mark(id, "woken")


@service.handler()
async def children(ctx: restate.Context, id: str) -> None:
    """Run five children at once, then a step."""
    await run_children(ctx, id, CHILDREN)


@service.handler()
async def fanout(ctx: restate.Context, id: str) -> None:
    """Run many children at once, then a step."""
    await run_children(ctx, id, MANY_CHILDREN)


async def run_children(ctx: restate.Context, id: str, count: int) -> None:
    """Run children at once, then a step."""
    for call in [ctx.service_call(child, arg=[id, str(number)]) for number in range(count)]:
        await call
    await ctx.run_typed("step", leave_mark, workflow=id, point="parent")


@service.handler()
async def sleep(ctx: restate.Context, id: str) -> None:
    """Sleep for no time, then run a step."""
    await ctx.sleep(timedelta())
    await ctx.run_typed("step", leave_mark, workflow=id, point="slept")


@receiver.main()
async def message(ctx: restate.WorkflowContext, id: str) -> None:
    """Wait for a message, then run a step."""
    await ctx.promise("go").value()
    mark(id, "woken")
    await ctx.run_typed("step", leave_mark, workflow=id, point="received")


@receiver.handler()
async def go(ctx: restate.WorkflowSharedContext) -> None:
    """Deliver the message."""
    await ctx.promise("go").resolve("")


async def answer(workflow: str, number: int) -> None:
    """Reply to a message."""
    reply(workflow, number)


@talker.main()
async def conversation(ctx: restate.WorkflowContext, id: str) -> None:
    """Reply to each message with a step."""
    for number in range(MESSAGES):
        await ctx.promise(f"go-{number}").value()
        await ctx.run_typed("step", answer, workflow=id, number=number)


@talker.handler()
async def say(ctx: restate.WorkflowSharedContext, number: int) -> None:
    """Deliver a message."""
    await ctx.promise(f"go-{number}").resolve("")


async def work(admin: str) -> None:
    """Serve the workflows until the process is stopped."""
    listening = socket.create_server(("127.0.0.1", 0))
    config = Config()
    config.bind = [f"fd://{listening.fileno()}"]
    config.h2_max_concurrent_streams = config.keep_alive_max_requests = STREAMS
    serving = asyncio.create_task(serve(restate.app([service, receiver, talker]), config))
    await asyncio.to_thread(_register, admin, listening.getsockname()[1])
    await serving


def _register(admin: str, port: int) -> None:
    """Register this worker. The server then asks it for its services, and waits if it isn't ready yet."""
    body = json.dumps({"uri": f"http://127.0.0.1:{port}", "force": True}).encode()
    with urlopen(Request(f"{admin}/deployments", body, JSON)):
        pass


async def start_workflows(url: str) -> None:
    """Start workflows as a client."""
    workers = cycle(range(int(os.environ[WORKERS])))
    async with create_client(url) as client:

        async def run(order: Order, id: str) -> None:
            worker, argument = next(workers), json.dumps(id).encode()
            if order.shape not in ("message", "conversation"):
                await client.generic_call(f"workflows{worker}", order.shape, argument, headers=JSON)
                return
            name = f"receiver{worker}" if order.shape == "message" else f"talker{worker}"
            receiving = asyncio.create_task(client.generic_call(name, order.shape, argument, key=id, headers=JSON))
            if order.shape == "conversation":
                say = partial(client.generic_call, name, "say", key=id, headers=JSON)
                await converse(id, lambda number: say(b"%d" % number))
            else:
                await asyncio.sleep(order.pause_ms / 1000)
                mark(id, "sent")
                await client.generic_call(name, "go", b"", key=id)
            await receiving

        await take_orders(run)


if __name__ == "__main__":
    act = {"worker": work, "client": start_workflows}[sys.argv[1]]
    asyncio.run(act(sys.argv[2]))
