"""The job and the client's loop, which all systems share. This module only needs the standard library."""

from __future__ import annotations

import asyncio
import random
import time
from collections.abc import Awaitable, Callable
from typing import TypeVar

from tools.bench.peers.protocol import Order, listening_for, mark, take_orders, tell_client

IN_FLIGHT = 64
THREADS = 64
PROCESSES = 2
POLL_S = 0.01
BACKLOG = 1_000
LONG_BACKLOG = 10_000
WORKERS = (1, 2)  # the numbers that the first round tries, for jobs in threads and for the long backlog
TUNED = 100  # jobs at a time, in a backlog that doesn't have the default settings
WAIT_S = 0.2  # of a job in the shape `slow drain`, as for a response
ARGUMENT = {f"field{number}": "x" * 88 for number in range(20)}  # of such a job, with 2 KB
GAP_MS = 100  # at most, between the jobs whose latency is measured, so that each finds an idle worker

Handle = TypeVar("Handle")


def do_job(id: str) -> str:
    """Leave a mark, tell the client, and return a result."""
    mark(id, "ran")
    tell_client(id, 0)
    return id


def do_slow_job(id: str, argument: dict[str, str]) -> str:
    """Leave a mark, wait as for a service, and return a result."""
    do_job(id)
    time.sleep(WAIT_S)
    return id


async def start_jobs(
    start: Callable[[str, str], Awaitable[Handle]], has_succeeded: Callable[[Handle, str], Awaitable[bool]]
) -> None:
    """Carry out orders. `start` gets the shape and the id, and returns a handle for `has_succeeded`.

    The client hears from the job itself, because polling for every result would slow some systems more than others.
    For the first job of an order, it also waits until the system has stored the end. It only starts the jobs of a
    backlog, because no worker runs yet.
    """

    async def run(order: Order, id: str) -> None:
        if order.shape.endswith("drain"):
            await start(order.shape, id)
            return
        with listening_for(id) as socket:
            handle = await start(order.shape, id)
            if order.pause_ms:
                mark(id, "returned")
            await asyncio.get_running_loop().sock_recv(socket, 16)
        if id == f"{order.batch}-0":
            while not await has_succeeded(handle, id):  # noqa: ASYNC110 - some systems can only be polled
                await asyncio.sleep(POLL_S)
        if order.pause_ms:
            # With even gaps, the starts could keep step with a system's polls.
            await asyncio.sleep(random.uniform(0.5, 1) * order.pause_ms / 1000)

    await take_orders(run)
