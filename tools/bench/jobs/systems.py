"""Starts the servers of each system, and describes the programs that run each of its shapes."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path

from tests.fixtures.ports import keepable_ports
from tools.bench.jobs.protocol import PROCESSES, THREADS, TUNED
from tools.bench.peers import systems
from tools.bench.peers.environment import install_redis
from tools.bench.peers.systems import System, prepare_system, running_database, running_server

COMMAND = (sys.executable, "-m", "loom_cli")
LOOM = "tools.bench.jobs.loom_program"

Forms = Sequence[System]
"""The programs of a system. Each worker has a form. The backlog comes first, because its bytes need empty tables."""


@contextmanager
def running_loom_on_postgres(folder: Path) -> Iterator[Forms]:
    """Run a Postgres, which the worker and the client of Loom use without services."""
    with running_database() as (servers, url):
        subprocess.run([*COMMAND, "migrate", "--embedded", f"--database={url}"], check=True, stdout=subprocess.DEVNULL)
        yield _describe_loom(System(servers=servers, client=(), database=url), url)


@contextmanager
def running_loom(folder: Path) -> Iterator[Forms]:
    """Run Loom's services, as for the workflows."""
    with systems.running_loom(folder, THREADS) as system:
        yield _describe_loom(system, system.client[-1])


def _describe_loom(system: System, url: str) -> Forms:
    worker = (*COMMAND, "run", LOOM, f"--url={url}")
    wide = (*worker, f"--concurrency={TUNED}")
    tuned = (*worker, f"--concurrency={THREADS}", f"--processes={PROCESSES}")
    system = replace(system, client=(sys.executable, "-m", LOOM, url))
    return [
        replace(system, worker=worker, shapes=("drain",)),
        replace(system, worker=wide, shapes=("tuned drain",)),
        replace(system, worker=wide, shapes=("slow drain",)),
        replace(system, worker=wide, shapes=("long drain",)),
        replace(system, worker=tuned, shapes=("job",)),
        replace(system, worker=tuned, shapes=("process",)),
    ]


@contextmanager
def running_celery(folder: Path) -> Iterator[Forms]:
    """Run a Redis with its default settings, so it only writes snapshots."""
    (port,) = keepable_ports(1)
    command = (install_redis(), "--bind", "127.0.0.1", "--port", str(port))
    with running_server(command, os.environ, folder / "server") as servers:
        system = prepare_system(servers, "tools.bench.jobs.celery_program", f"redis://127.0.0.1:{port}")
        yield [
            replace(system, worker=(*system.worker, "defaults"), shapes=("drain",)),
            replace(system, worker=(*system.worker, "threads"), shapes=("job",)),
            replace(system, worker=(*system.worker, "prefork"), shapes=("process",)),
        ]


@contextmanager
def running_queue(program: str, folder: Path, *, has_all_drains: bool = False) -> Iterator[Forms]:
    """Run a Postgres with the tables of this program's queue. None of these queues runs a job in a separate process."""
    with running_database() as (servers, url):
        system = replace(prepare_system(servers, f"tools.bench.jobs.{program}", url, shapes=("job",)), database=url)
        *command, _, _ = system.worker
        drains = [replace(system, worker=(*command, "defaults", url), shapes=("drain",))]
        if has_all_drains:
            drains.append(replace(system, worker=(*command, "slow", url), shapes=("slow drain",)))
            drains.append(replace(system, worker=(*command, "defaults", url), shapes=("long drain",)))
        yield [*drains, system]


SYSTEMS: dict[str, Callable[[Path], AbstractContextManager[Forms]]] = {
    "postgres": running_loom_on_postgres,
    "loom": running_loom,
    "celery": running_celery,
    "procrastinate": partial(running_queue, "procrastinate_program"),
    "dbos": partial(running_queue, "dbos_program", has_all_drains=True),
    "pgqueuer": partial(running_queue, "pgqueuer_program"),
}
