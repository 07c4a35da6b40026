"""The workflows of the benchmark on Temporal: `temporal_program prepare|worker|client ADDRESS`.

Steps are ordinary activities. Local activities are faster, but their results aren't stored before the next one runs.
"""

from __future__ import annotations

import asyncio
import sys
from datetime import timedelta

from temporalio import activity, workflow
from temporalio.client import Client
from temporalio.contrib.pydantic import pydantic_data_converter
from temporalio.worker import PollerBehaviorAutoscaling, UnsandboxedWorkflowRunner, Worker

from tools.bench.peers.protocol import (
    CHILDREN,
    MANY_CHILDREN,
    MESSAGES,
    Order,
    converse,
    do_step,
    mark,
    reply,
    take_orders,
)
from tools.bench.peers.purchases import Purchase, count_paid, make_purchase

QUEUE = "bench"
STEP_TIMEOUT = timedelta(hours=1)  # the server would process shorter timeouts during the turns of other systems
SLOTS = 500  # for workflow tasks and for activities, so that no workflow waits for a slot
RETRY_S = 0.2


@activity.defn
async def leave_mark(id: str, point: str) -> None:
    """Do the work of a step."""
    await do_step(id, point)


@activity.defn
async def answer(id: str, number: int) -> None:
    """Reply to a message."""
    reply(id, number)


@activity.defn
async def load_purchase(workflow: str) -> Purchase:
    """Return an order."""
    await do_step(workflow, "first")
    return make_purchase(workflow)


@activity.defn
async def check_purchase(workflow: str, point: str, purchase: Purchase) -> int:
    """Receive an order."""
    await do_step(workflow, point)
    return count_paid(purchase)


async def run_step(id: str, point: str) -> None:
    """Leave a mark in an activity."""
    await workflow.execute_activity(leave_mark, args=[id, point], start_to_close_timeout=STEP_TIMEOUT)


async def run_children(id: str, count: int) -> None:
    """Run children at once, then a step."""
    await asyncio.gather(*(run_child(id, number) for number in range(count)))
    await run_step(id, "parent")


async def run_child(id: str, number: int) -> None:
    """Start a child and wait for it."""
    await workflow.execute_child_workflow(Child.run, args=[id, number], id=f"{id}/{number}")


@workflow.defn(name="three")
class Three:
    """Three steps."""

    @workflow.run
    async def run(self, id: str) -> None:
        for point in ("first", "second", "third"):
            await run_step(id, point)


@workflow.defn(name="order")
class Ordering:
    """Three steps, of which one returns an order and two receive it."""

    @workflow.run
    async def run(self, id: str) -> None:
        purchase = await workflow.execute_activity(load_purchase, id, start_to_close_timeout=STEP_TIMEOUT)
        for point in ("second", "third"):
            args = [id, point, purchase]
            await workflow.execute_activity(check_purchase, args=args, start_to_close_timeout=STEP_TIMEOUT)


@workflow.defn(name="child")
class Child:
    """A step."""

    @workflow.run
    async def run(self, id: str, number: int) -> None:
        await run_step(id, f"child-{number}")
        mark(id, f"ended-{number}")


@workflow.defn(name="parent")
class Parent:
    """A wait for one child."""

    @workflow.run
    async def run(self, id: str) -> None:
        await run_child(id, 0)
        mark(id, "woken")


@workflow.defn(name="children")
class Children:
    """Five children at once, then a step."""

    @workflow.run
    async def run(self, id: str) -> None:
        await run_children(id, CHILDREN)


@workflow.defn(name="fanout")
class Fanout:
    """Many children at once, then a step."""

    @workflow.run
    async def run(self, id: str) -> None:
        await run_children(id, MANY_CHILDREN)


@workflow.defn(name="sleep")
class Sleep:
    """A sleep of no time, then a step."""

    @workflow.run
    async def run(self, id: str) -> None:
        await workflow.sleep(0)
        await run_step(id, "slept")


class Receiver:
    """A workflow that counts its messages."""

    def __init__(self) -> None:
        self.received = 0

    @workflow.signal
    def go(self) -> None:
        self.received += 1

    async def receive(self, number: int) -> None:
        """Wait for the message with this number, from 0."""
        await workflow.wait_condition(lambda: self.received > number)


@workflow.defn(name="message")
class Message(Receiver):
    """A wait for a message, then a step."""

    @workflow.run
    async def run(self, id: str) -> None:
        await self.receive(0)
        mark(id, "woken")
        await run_step(id, "received")


@workflow.defn(name="conversation")
class Conversation(Receiver):
    """A step as the reply to each message."""

    @workflow.run
    async def run(self, id: str) -> None:
        for number in range(MESSAGES):
            await self.receive(number)
            await workflow.execute_activity(answer, args=[id, number], start_to_close_timeout=STEP_TIMEOUT)


async def work(address: str) -> None:
    """Run a worker until the process is stopped."""
    await Worker(
        await Client.connect(address, data_converter=pydantic_data_converter),
        task_queue=QUEUE,
        workflows=[Three, Ordering, Child, Parent, Children, Fanout, Sleep, Message, Conversation],
        activities=[leave_mark, answer, load_purchase, check_purchase],
        workflow_runner=UnsandboxedWorkflowRunner(),  # the sandbox would import this module again for each workflow
        workflow_task_poller_behavior=PollerBehaviorAutoscaling(),
        activity_task_poller_behavior=PollerBehaviorAutoscaling(),
        max_concurrent_workflow_tasks=SLOTS,
        max_concurrent_activities=SLOTS,
    ).run()


async def start_workflows(address: str) -> None:
    """Start workflows as a client."""
    client = await Client.connect(address)

    async def run(order: Order, id: str) -> None:
        handle = await client.start_workflow(order.shape, id, id=id, task_queue=QUEUE)
        if order.shape == "message":
            await asyncio.sleep(order.pause_ms / 1000)
            mark(id, "sent")
            await handle.signal("go")
        if order.shape == "conversation":
            await converse(id, lambda number: handle.signal("go"))
        await handle.result()

    await take_orders(run)


async def prepare(address: str) -> None:
    """Wait until the server responds."""
    while True:
        try:
            await Client.connect(address)
        except RuntimeError:
            await asyncio.sleep(RETRY_S)
        else:
            return


if __name__ == "__main__":
    act = {"prepare": prepare, "worker": work, "client": start_workflows}[sys.argv[1]]
    asyncio.run(act(sys.argv[2]))
