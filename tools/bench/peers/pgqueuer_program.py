"""PgQueuer has no workflows, only jobs. So it runs the shape `sleep` alone, as a job that may start after no time.

`pgqueuer_program prepare|worker|client URL`
"""

from __future__ import annotations

import asyncio
import sys
from datetime import timedelta

import asyncpg
from pgqueuer import PgQueuer
from pgqueuer.core.completion import CompletionWatcher
from pgqueuer.db import AsyncpgDriver
from pgqueuer.models import Job
from pgqueuer.queries import Queries

from tools.bench.peers.protocol import Order, mark, take_orders


async def work(url: str) -> None:
    """Run jobs until the process is stopped."""
    queue = PgQueuer(AsyncpgDriver(await asyncpg.connect(url)))

    @queue.entrypoint("sleep")
    async def leave_mark(job: Job) -> None:
        assert job.payload is not None
        mark(job.payload.decode(), "slept")

    await queue.run(batch_size=64)


async def start_jobs(url: str) -> None:
    """Start jobs as a client, and wait until they have ended."""
    driver = AsyncpgDriver(await asyncpg.connect(url))
    queries = Queries(driver)
    watching = AsyncpgDriver(await asyncpg.connect(url))
    async with CompletionWatcher(watching, queries=Queries(watching), debounce=timedelta(milliseconds=5)) as watcher:

        async def run(order: Order, id: str) -> None:
            (job,) = await queries.enqueue("sleep", id.encode(), execute_after=timedelta())
            await watcher.wait_for(job)

        await take_orders(run)


async def prepare(url: str) -> None:
    """Create the tables."""
    await Queries(AsyncpgDriver(await asyncpg.connect(url))).install()


if __name__ == "__main__":
    act = {"prepare": prepare, "worker": work, "client": start_jobs}[sys.argv[1]]
    asyncio.run(act(sys.argv[2]))
