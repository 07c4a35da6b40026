"""The job on PgQueuer, which runs it on the worker's event loop.

`pgqueuer_program prepare|worker|defaults|client URL`
"""

from __future__ import annotations

import asyncio
import sys

import asyncpg
from pgqueuer import PgQueuer
from pgqueuer.db import AsyncpgDriver
from pgqueuer.models import Job
from pgqueuer.queries import Queries
from pgqueuer.types import JobId

from tools.bench.jobs.protocol import IN_FLIGHT, do_job, start_jobs
from tools.bench.peers.pgqueuer_program import prepare


async def make_queue(url: str) -> PgQueuer:
    """Return a worker with the job."""
    queue = PgQueuer(AsyncpgDriver(await asyncpg.connect(url)))

    @queue.entrypoint("job")
    async def run_job(job: Job) -> None:
        assert job.payload is not None
        do_job(job.payload.decode())

    return queue


async def work(url: str) -> None:
    """Run jobs until the process is stopped."""
    await (await make_queue(url)).run(batch_size=IN_FLIGHT)


async def work_with_defaults(url: str) -> None:
    """Run jobs until the process is stopped, in batches of ten."""
    await (await make_queue(url)).run()


async def connect(url: str) -> None:
    """Start jobs as a client. PgQueuer stores their status, but no result."""
    queries = Queries(AsyncpgDriver(await asyncpg.connect(url)))

    async def start(shape: str, id: str) -> JobId:
        (job,) = await queries.enqueue("job", id.encode())
        return job

    async def has_succeeded(job: JobId, id: str) -> bool:
        return (job, "successful") in await queries.job_status([job])

    await start_jobs(start, has_succeeded)


if __name__ == "__main__":
    act = {"prepare": prepare, "worker": work, "defaults": work_with_defaults, "client": connect}[sys.argv[1]]
    asyncio.run(act(sys.argv[2]))
