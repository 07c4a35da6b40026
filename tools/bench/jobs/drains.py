"""The shape `drain`: a client starts a backlog of jobs, and then a worker with the default settings runs them."""

from __future__ import annotations

import secrets
import time
from dataclasses import dataclass
from pathlib import Path

from tools.bench.jobs.protocol import BACKLOG, IN_FLIGHT
from tools.bench.peers.marks import MarkMissing, read_marks
from tools.bench.peers.programs import LATE_S, running_programs
from tools.bench.peers.protocol import Order
from tools.bench.peers.systems import System
from tools.bench.queries import read_number

LOOK_S = 0.25  # more frequent reads of the marks would take CPU time from the worker
SETTLE_S = 1  # a queue may store the ends of its jobs in batches

SIZE = "SELECT sum(pg_total_relation_size(relid)) FROM pg_stat_user_tables"


@dataclass(frozen=True, slots=True, kw_only=True)
class Bytes:
    """The bytes of tables and indexes for each finished job: as the jobs have left them, and after `VACUUM FULL`."""

    grown: int
    compacted: int


def drain(system: System, folder: Path) -> float:
    """Return the jobs per second, from the first job to the last. Raises MarkMissing if a job doesn't run."""
    marks = folder / "marks"
    marks.write_text("")
    log = folder / "programs.log"
    order = Order(shape="drain", batch=secrets.token_hex(4), seconds=LATE_S, in_flight=IN_FLIGHT, most=BACKLOG)
    with running_programs(system, 0, marks, log) as programs:
        (client,) = programs.clients
        client.read_line()  # "ready"
        client.send(order)
        client.receive(0)
    with running_programs(system, 1, marks, log, clients=0):
        times = _wait_for_jobs(marks, order.batch, log)
        time.sleep(SETTLE_S)
    return (BACKLOG - 1) / (max(times) - min(times))


def drain_and_weigh(system: System, folder: Path) -> tuple[float, Bytes]:
    """Also return the bytes of a job. The system's tables must be empty, or the jobs would fill their gaps."""
    assert system.database is not None
    empty = read_number(system.database, SIZE, after="VACUUM FULL")
    rate = drain(system, folder)
    grown = read_number(system.database, SIZE) - empty
    compacted = read_number(system.database, SIZE, after="VACUUM FULL") - empty
    return rate, Bytes(grown=grown // BACKLOG, compacted=compacted // BACKLOG)


def _wait_for_jobs(marks: Path, batch: str, log: Path) -> list[float]:
    """Return the time at which each job has run."""
    deadline = time.monotonic() + LATE_S
    while marks.read_bytes().count(b" ran ") < BACKLOG and time.monotonic() < deadline:
        time.sleep(LOOK_S)
    times = [found["ran"] for found in read_marks(marks, batch).values() if "ran" in found]
    if len(times) < BACKLOG:
        raise MarkMissing(f"only {len(times)} of {BACKLOG} jobs of the backlog have run: {log.read_text()[-4000:]}")
    return times
