"""The workflows of the benchmark on DBOS. `dbos_program URL` calls them in its own process, DBOS's usual way."""

from __future__ import annotations

import asyncio
import sys

from dbos import DBOS, SetEnqueueOptions, SetWorkflowID

from tools.bench.peers.catalogue import Article, make_catalogue
from tools.bench.peers.protocol import (
    CHILDREN,
    MANY_CHILDREN,
    MESSAGES,
    TENANT_LIMIT,
    Order,
    converse,
    do_step,
    mark,
    pile_up,
    reply,
    take_orders,
    tenant_of,
)
from tools.bench.peers.purchases import Purchase, count_paid, make_purchase

POLL_S = 0.05  # for the queue and its results; with the default of a second, polls alone would set the pace


@DBOS.step()
async def leave_mark(workflow: str, point: str) -> None:
    """Do the work of a step."""
    await do_step(workflow, point)


@DBOS.step()
async def answer(workflow: str, number: int) -> None:
    """Reply to a message."""
    reply(workflow, number)


@DBOS.step()
async def load_purchase(workflow: str) -> Purchase:
    """Return an order."""
    await do_step(workflow, "first")
    return make_purchase(workflow)


@DBOS.step()
async def check_purchase(workflow: str, point: str, purchase: Purchase) -> int:
    """Receive an order."""
    await do_step(workflow, point)
    return count_paid(purchase)


@DBOS.step()
async def load_catalogue(workflow: str) -> list[Article]:
    """Return many models."""
    await do_step(workflow, "first")
    return make_catalogue(workflow)


@DBOS.step()
async def count_articles(workflow: str, point: str, articles: list[Article]) -> int:
    """Receive many models."""
    await do_step(workflow, point)
    return len(articles)


@DBOS.workflow()
async def three(id: str) -> None:
    """Run three steps."""
    await leave_mark(id, "first")
    await leave_mark(id, "second")
    await leave_mark(id, "third")


@DBOS.workflow()
async def child(id: str, number: int) -> None:
    """Run a step."""
    await leave_mark(id, f"child-{number}")
    mark(id, f"ended-{number}")


@DBOS.workflow()
async def parent(id: str) -> None:
    """Wait for one child."""
    await (await DBOS.start_workflow_async(child, id, 0)).get_result()
    mark(id, "woken")


@DBOS.workflow()
async def children(id: str) -> None:
    """Run five children at once, then a step."""
    await run_children(id, CHILDREN)


async def run_children(id: str, count: int) -> None:
    """Run children at once, then a step."""
    handles = [await DBOS.start_workflow_async(child, id, number) for number in range(count)]
    for handle in handles:
        await handle.get_result()
    await leave_mark(id, "parent")


@DBOS.workflow()
async def sleep(id: str) -> None:
    """Sleep for no time, then run a step."""
    await DBOS.sleep_async(0)
    await leave_mark(id, "slept")


@DBOS.workflow()
async def message(id: str) -> None:
    """Wait for a message, then run a step."""
    await DBOS.recv_async("go", timeout_seconds=60)
    mark(id, "woken")
    await leave_mark(id, "received")


@DBOS.workflow()
async def fanout(id: str) -> None:
    """Run many children at once, then a step."""
    await run_children(id, MANY_CHILDREN)


@DBOS.workflow()
async def conversation(id: str) -> None:
    """Reply to messages as they arrive."""
    await answer_all(id)


async def answer_all(id: str) -> None:
    """Reply to each message with a step."""
    for number in range(MESSAGES):
        await DBOS.recv_async("go", timeout_seconds=60)
        await answer(id, number)


@DBOS.workflow()
async def backlog(id: str) -> None:
    """Reply to messages that have all arrived."""
    await DBOS.recv_async("begin", timeout_seconds=60)
    await answer_all(id)


@DBOS.workflow()
async def order(id: str) -> None:
    """Run three steps, of which one returns an order and two receive it."""
    purchase = await load_purchase(id)
    await check_purchase(id, "second", purchase)
    await check_purchase(id, "third", purchase)


@DBOS.workflow()
async def models(id: str) -> None:
    """Run three steps, of which one returns a catalogue and two receive it."""
    articles = await load_catalogue(id)
    await count_articles(id, "second", articles)
    await count_articles(id, "third", articles)


WORKFLOWS = {
    each.__name__: each
    for each in (three, parent, children, sleep, message, fanout, conversation, backlog, order, models)
}


async def run(order: Order, id: str) -> None:
    """Call a workflow, or start it and send it messages."""
    if order.shape == "tenants":
        return await enqueue(id)
    with SetWorkflowID(id):
        if order.shape not in ("message", "conversation", "backlog"):
            return await WORKFLOWS[order.shape](id)
        handle = await DBOS.start_workflow_async(WORKFLOWS[order.shape], id)
    if order.shape == "conversation":
        await converse(id, lambda number: DBOS.send_async(id, None, "go"))
    elif order.shape == "backlog":
        await pile_up(id, lambda number: DBOS.send_async(id, None, "go"), lambda: DBOS.send_async(id, None, "begin"))
    else:
        await asyncio.sleep(order.pause_ms / 1000)
        mark(id, "sent")
        await DBOS.send_async(id, None, "go")
    await handle.get_result()


async def enqueue(id: str) -> None:
    """Run three steps through the tenant's partition of the queue."""
    with SetWorkflowID(id), SetEnqueueOptions(queue_partition_key=tenant_of(id)):
        handle = await DBOS.enqueue_workflow_async("tenants", three, id)
    await handle.get_result(polling_interval_sec=POLL_S)


if __name__ == "__main__":
    DBOS(config={"name": "bench", "system_database_url": sys.argv[1], "log_level": "ERROR"})
    DBOS.launch()
    DBOS.register_queue("tenants", partition_concurrency=TENANT_LIMIT, polling_interval_sec=POLL_S)
    asyncio.run(take_orders(run))
    DBOS.destroy()
