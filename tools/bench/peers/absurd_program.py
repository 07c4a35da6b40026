"""The workflows of the benchmark on absurd: `absurd_program prepare|worker|client URL`.

An absurd client has one connection, which runs one statement at a time, so each program uses several clients.
"""

from __future__ import annotations

import asyncio
import sys
from functools import partial
from itertools import cycle
from typing import Any

import psycopg
from absurd_sdk import AsyncAbsurd
from absurdctl import BUNDLED_SCHEMA_SQL

from tools.bench.peers.catalogue import CATALOGUE, Article, make_catalogue
from tools.bench.peers.protocol import (
    CHILDREN,
    MANY_CHILDREN,
    MESSAGES,
    Order,
    converse,
    do_step,
    mark,
    pile_up,
    reply,
    take_orders,
)
from tools.bench.peers.purchases import Purchase, count_paid, make_purchase

CONNECTIONS = 4
CONCURRENCY = 16  # tasks at the same time on each connection
POLL_S = 0.05  # the default of 0.25 s would make short workflows slower, and 0.02 s costs more than it brings
QUEUE, CHILD_QUEUE = "bench", "bench-children"  # a task can't wait for another one of its own queue


async def three(params: Any, ctx: Any) -> None:
    """Run three steps."""
    for point in ("first", "second", "third"):
        await run_step(ctx, params["id"], point)


async def child(params: Any, ctx: Any) -> None:
    """Run a step."""
    await run_step(ctx, params["id"], f"child-{params['number']}")
    mark(params["id"], f"ended-{params['number']}")


async def parent(params: Any, ctx: Any) -> None:
    """Wait for one child."""
    task = await ctx.step("start", lambda: start_child(params["id"], 0))
    await ctx.await_task_result(task, queue_name=CHILD_QUEUE)
    mark(params["id"], "woken")


async def children(params: Any, ctx: Any, count: int = CHILDREN) -> None:
    """Run children at once, then a step."""
    tasks = [
        await ctx.step(f"start-{number}", lambda n=number: start_child(params["id"], n)) for number in range(count)
    ]
    for task in tasks:
        await ctx.await_task_result(task, queue_name=CHILD_QUEUE)
    await run_step(ctx, params["id"], "parent")


async def sleep(params: Any, ctx: Any) -> None:
    """Sleep for no time, then run a step."""
    await ctx.sleep_for("sleep", 0)
    await run_step(ctx, params["id"], "slept")


async def message(params: Any, ctx: Any) -> None:
    """Wait for a message, then run a step."""
    await ctx.await_event(f"go-{params['id']}")
    mark(params["id"], "woken")
    await run_step(ctx, params["id"], "received")


async def fanout(params: Any, ctx: Any) -> None:
    """Run many children at once, then a step."""
    await children(params, ctx, MANY_CHILDREN)


async def conversation(params: Any, ctx: Any) -> None:
    """Reply to each message with a step."""

    async def answer(number: int) -> None:
        reply(params["id"], number)

    for number in range(MESSAGES):
        await ctx.await_event(f"go-{params['id']}-{number}")
        await ctx.step(f"reply-{number}", partial(answer, number))


async def backlog(params: Any, ctx: Any) -> None:
    """Reply to messages that have all arrived."""
    await ctx.await_event(f"begin-{params['id']}")
    await conversation(params, ctx)


async def order(params: Any, ctx: Any) -> None:
    """Run three steps, of which one returns an order and two receive it. Absurd only stores plain JSON."""

    async def load_purchase() -> Any:
        await do_step(params["id"], "first")
        return make_purchase(params["id"]).model_dump(mode="json")

    async def check_purchase(point: str, purchase: Purchase) -> int:
        await do_step(params["id"], point)
        return count_paid(purchase)

    purchase = Purchase.model_validate(await ctx.step("first", load_purchase))
    for point in ("second", "third"):
        await ctx.step(point, partial(check_purchase, point, purchase))


async def models(params: Any, ctx: Any) -> None:
    """Run three steps, of which one returns a catalogue and two receive it. Absurd only stores plain JSON."""

    async def load_catalogue() -> Any:
        await do_step(params["id"], "first")
        return CATALOGUE.dump_python(make_catalogue(params["id"]), mode="json")

    async def count_articles(point: str, articles: list[Article]) -> int:
        await do_step(params["id"], point)
        return len(articles)

    articles = CATALOGUE.validate_python(await ctx.step("first", load_catalogue))
    for point in ("second", "third"):
        await ctx.step(point, partial(count_articles, point, articles))


async def run_step(ctx: Any, id: str, point: str) -> None:
    """Do the work of a step."""

    async def leave_mark() -> None:
        await do_step(id, point)

    await ctx.step(point, leave_mark)


async def start_child(id: str, number: int) -> str:
    """Start a child and return its id. Absurd has no call for this in a workflow, so it is a step."""
    started = await next(starters).spawn("child", {"id": id, "number": number}, queue=CHILD_QUEUE)
    return str(started["task_id"])


starters: cycle[AsyncAbsurd]
"""The worker's clients for starting children."""


async def work(url: str) -> None:
    """Run workers on both queues until the process is stopped."""
    global starters
    starters = cycle([AsyncAbsurd(url, queue_name=QUEUE) for _ in range(CONNECTIONS)])
    workers = []
    for _ in range(CONNECTIONS):
        parents, leaves = AsyncAbsurd(url, queue_name=QUEUE), AsyncAbsurd(url, queue_name=CHILD_QUEUE)
        for task in (three, parent, children, sleep, message, fanout, conversation, backlog, order, models):
            parents.register_task(task.__name__)(task)
        leaves.register_task("child")(child)
        workers += [parents, leaves]
    await asyncio.gather(*(each.start_worker(concurrency=CONCURRENCY, poll_interval=POLL_S) for each in workers))


async def start_workflows(url: str) -> None:
    """Start workflows as a client."""
    clients = cycle([AsyncAbsurd(url, queue_name=QUEUE) for _ in range(CONNECTIONS)])

    async def run(order: Order, id: str) -> None:
        client = next(clients)
        started = await client.spawn(order.shape, {"id": id}, queue=QUEUE)
        if order.shape == "message":
            await asyncio.sleep(order.pause_ms / 1000)
            mark(id, "sent")
            await client.emit_event(f"go-{id}", {})
        if order.shape == "conversation":
            await converse(id, lambda number: client.emit_event(f"go-{id}-{number}", {}))
        if order.shape == "backlog":
            begin = partial(client.emit_event, f"begin-{id}", {})
            await pile_up(id, lambda number: client.emit_event(f"go-{id}-{number}", {}), begin)
        await client.await_task_result(started["task_id"])

    await take_orders(run)


async def prepare(url: str) -> None:
    """Create the schema and the queues."""
    async with await psycopg.AsyncConnection.connect(url, autocommit=True) as connection:
        await connection.execute(BUNDLED_SCHEMA_SQL)
        for queue in (QUEUE, CHILD_QUEUE):
            await AsyncAbsurd(connection).create_queue(queue)


if __name__ == "__main__":
    act = {"prepare": prepare, "worker": work, "client": start_workflows}[sys.argv[1]]
    asyncio.run(act(sys.argv[2]))
