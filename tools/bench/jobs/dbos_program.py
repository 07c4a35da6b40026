"""The job on a queue of DBOS, with a worker and a client of their own.

`dbos_program prepare|worker|defaults|slow|client URL`
"""

from __future__ import annotations

import asyncio
import os
import signal
import sys
from collections.abc import Callable
from functools import partial

from dbos import DBOS, DBOSClient, WorkflowHandleAsync

from tools.bench.jobs.protocol import ARGUMENT, POLL_S, THREADS, TUNED, do_job, do_slow_job, start_jobs
from tools.bench.peers.protocol import WORKER


@DBOS.workflow(name="job")
def job(id: str) -> str:
    """Do the job in the workflow itself. A step would only store the same result once more."""
    return do_job(id)


@DBOS.workflow(name="slow")
def slow(id: str, argument: dict[str, str]) -> str:
    """Do the slow job in the workflow itself."""
    return do_slow_job(id, argument)


def launch(url: str, queue: str) -> None:
    """Create the tables and the queues if they are missing, and begin to run the jobs of this queue."""
    executor = os.environ.get(WORKER, "0")  # or a second worker would take over the jobs of the first
    DBOS(config={"name": "bench", "system_database_url": url, "log_level": "ERROR", "executor_id": executor})
    DBOS.listen_queues([queue])
    DBOS.launch()
    DBOS.register_queue("job", worker_concurrency=THREADS, polling_interval_sec=POLL_S)
    DBOS.register_queue("drain")
    DBOS.register_queue("slow drain", worker_concurrency=TUNED, polling_interval_sec=POLL_S)


def prepare(url: str) -> None:
    """Create the tables and the queues, which a client needs."""
    launch(url, "job")
    DBOS.destroy()


def work(url: str, queue: str = "job") -> None:
    """Run jobs until the process is stopped. Each shape has the queue with its name."""
    launch(url, queue)
    signal.pause()


def connect(url: str) -> None:
    """Start jobs as a client."""
    client = DBOSClient(system_database_url=url)

    async def start(shape: str, id: str) -> WorkflowHandleAsync[str]:
        if shape == "slow drain":
            return await client.enqueue_async({"queue_name": shape, "workflow_name": "slow"}, id, ARGUMENT)
        return await client.enqueue_async({"queue_name": shape, "workflow_name": "job"}, id)

    async def has_succeeded(handle: WorkflowHandleAsync[str], id: str) -> bool:
        return bool(await handle.get_result(polling_interval_sec=POLL_S) == id)

    asyncio.run(start_jobs(start, has_succeeded))


if __name__ == "__main__":
    acts: dict[str, Callable[[str], None]] = {
        "prepare": prepare,
        "worker": work,
        "defaults": partial(work, queue="drain"),
        "slow": partial(work, queue="slow drain"),
        "client": connect,
    }
    acts[sys.argv[1]](sys.argv[2])
