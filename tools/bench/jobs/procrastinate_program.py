"""The job on Procrastinate.

`procrastinate_program prepare|worker|defaults|client URL`
"""

from __future__ import annotations

import asyncio
import logging
import sys
from concurrent.futures import ThreadPoolExecutor

from procrastinate import App, PsycopgConnector
from procrastinate.jobs import Status

from tools.bench.jobs.protocol import THREADS, do_job, start_jobs

CLIENT_CONNECTIONS = 10


def make_app(url: str, connections: int) -> App:
    """Return an application with the job."""
    app = App(connector=PsycopgConnector(conninfo=url, max_size=connections))
    app.task(name="job")(do_job)
    return app


async def prepare(url: str) -> None:
    """Create the tables."""
    async with make_app(url, CLIENT_CONNECTIONS).open_async() as app:
        await app.schema_manager.apply_schema_async()


async def work(url: str) -> None:
    """Run jobs until the process is stopped. For short jobs, the manual advises a connection each, and one more."""
    asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(THREADS))  # it runs the sync tasks
    async with make_app(url, THREADS + 1).open_async() as app:
        await app.run_worker_async(concurrency=THREADS)


async def work_with_defaults(url: str) -> None:
    """Run jobs until the process is stopped, one at a time."""
    async with make_app(url, CLIENT_CONNECTIONS).open_async() as app:
        await app.run_worker_async()


async def connect(url: str) -> None:
    """Start jobs as a client. Procrastinate stores their status, but no result."""
    async with make_app(url, CLIENT_CONNECTIONS).open_async() as app:

        async def start(shape: str, id: str) -> int:
            return int(await app.tasks["job"].defer_async(id=id))

        async def has_succeeded(job: int, id: str) -> bool:
            return await app.job_manager.get_job_status_async(job) is Status.SUCCEEDED

        await start_jobs(start, has_succeeded)


if __name__ == "__main__":
    # The warning about an application in the main module concerns tasks that are found by their module's name.
    logging.getLogger("procrastinate.blueprints").setLevel(logging.ERROR)
    act = {"prepare": prepare, "worker": work, "defaults": work_with_defaults, "client": connect}[sys.argv[1]]
    asyncio.run(act(sys.argv[2]))
