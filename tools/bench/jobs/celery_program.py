"""The job on Celery, with Redis as broker and result backend.

`celery_program prepare|client URL`, and `celery_program worker URL threads|prefork|defaults`
"""

from __future__ import annotations

import asyncio
import sys

from celery import Celery
from celery.result import AsyncResult

from tools.bench.jobs.protocol import POLL_S, PROCESSES, THREADS, do_job, start_jobs

app = Celery("bench")
job = app.task(name="job")(do_job)


def prepare() -> None:
    """Wait until Redis accepts connections."""
    with app.connection() as connection:
        connection.ensure_connection(interval_start=POLL_S, interval_step=POLL_S)


def work(pool: str) -> None:
    """Run jobs until the process is stopped."""
    if pool == "defaults":
        app.worker_main(["--quiet", "worker"])
        return
    app.conf.update(
        task_acks_late=True,
        task_reject_on_worker_lost=True,  # otherwise a job whose process is killed is acknowledged
        worker_prefetch_multiplier=64,  # the manual's advice for many short tasks
    )
    concurrency = {"threads": THREADS, "prefork": PROCESSES}[pool]
    app.worker_main(["--quiet", "worker", f"--pool={pool}", f"--concurrency={concurrency}", "--without-mingle"])


def connect() -> None:
    """Start jobs as a client. Celery only has blocking calls, so the starts follow each other."""

    async def start(shape: str, id: str) -> AsyncResult:
        return job.delay(id)

    async def has_succeeded(handle: AsyncResult, id: str) -> bool:
        return bool(handle.result == id)

    asyncio.run(start_jobs(start, has_succeeded))


if __name__ == "__main__":
    app.conf.update(broker_url=sys.argv[2], result_backend=sys.argv[2])
    match sys.argv[1]:
        case "prepare":
            prepare()
        case "worker":
            work(sys.argv[3])
        case "client":
            connect()
