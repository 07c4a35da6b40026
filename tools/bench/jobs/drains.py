"""The shapes with a backlog: a client starts a backlog of jobs, and then a worker runs them."""

from __future__ import annotations

import secrets
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from tools.bench.jobs.protocol import BACKLOG, IN_FLIGHT, LONG_BACKLOG
from tools.bench.jobs.stored import counting_stored
from tools.bench.peers.marks import MarkMissing, read_marks
from tools.bench.peers.programs import LATE_S, running_programs
from tools.bench.peers.protocol import Order
from tools.bench.peers.systems import System
from tools.bench.queries import read_number

LOOK_S = 0.02  # more frequent looks would take CPU time from the worker

SIZE = "SELECT sum(pg_total_relation_size(relid)) FROM pg_stat_user_tables"


@dataclass(frozen=True, slots=True, kw_only=True)
class Bytes:
    """The bytes of tables and indexes for each finished job: as the jobs have left them, and after `VACUUM FULL`."""

    grown: int
    compacted: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Drain:
    """`rate`: jobs per second, from the first job's run to the last stored end.

    `unstored`: the most jobs that had run at one moment without a stored end. A crash at that moment repeats them.
    """

    rate: float
    unstored: int


def drain(name: str, system: System, folder: Path, workers: int = 1) -> Drain:
    """Run a backlog. Raises MarkMissing unless all jobs run and are stored."""
    marks = folder / "marks"
    marks.write_text("")
    log = folder / "programs.log"
    shape = "slow drain" if "slow drain" in system.shapes else "drain"
    jobs = LONG_BACKLOG if "long drain" in system.shapes else BACKLOG
    order = Order(shape=shape, batch=secrets.token_hex(4), seconds=LATE_S, in_flight=IN_FLIGHT, most=jobs)
    with running_programs(system, 0, marks, log) as programs:
        (client,) = programs.clients
        client.read_line()  # "ready"
        client.send(order)
        client.receive(0)
    with counting_stored(name, system) as count_stored:
        before = count_stored()
        with running_programs(system, workers, marks, log, clients=0):
            ended_at, unstored = watch(marks, lambda: count_stored() - before, log, jobs)
    began_at = min(found["ran"] for found in read_marks(marks, order.batch).values())
    return Drain(rate=jobs / (ended_at - began_at), unstored=unstored)


def drain_and_weigh(name: str, system: System, folder: Path) -> tuple[Drain, Bytes]:
    """Also return the bytes of a job. The system's tables must be empty, or the jobs would fill their gaps."""
    assert system.database is not None
    empty = read_number(system.database, SIZE, after="VACUUM FULL")
    drained = drain(name, system, folder)
    grown = read_number(system.database, SIZE) - empty
    compacted = read_number(system.database, SIZE, after="VACUUM FULL") - empty
    return drained, Bytes(grown=grown // BACKLOG, compacted=compacted // BACKLOG)


def watch(marks: Path, count_stored: Callable[[], int], log: Path, jobs: int) -> tuple[float, int]:
    """Return the time at which all jobs had run and were stored, and the most that had only run."""
    deadline = time.monotonic() + LATE_S
    unstored = 0
    while True:
        ran = marks.read_bytes().count(b" ran ")  # first, so that a slow look can't count against a system
        stored = count_stored()
        unstored = max(unstored, ran - stored)
        if min(ran, stored) >= jobs:
            return time.monotonic(), unstored
        if time.monotonic() > deadline:
            raise MarkMissing(f"of {jobs} jobs, {ran} have run and {stored} are stored: {log.read_text()[-4000:]}")
        time.sleep(LOOK_S)
