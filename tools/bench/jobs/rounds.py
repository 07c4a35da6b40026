"""A round, in which each worker of each system has a turn."""

from __future__ import annotations

import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

from tools.bench.jobs.drains import drain, drain_and_weigh
from tools.bench.jobs.protocol import GAP_MS, IN_FLIGHT, WORKERS
from tools.bench.jobs.section import CALL, DRAINS, LATENCY, NAMES, JobResults
from tools.bench.jobs.starts import measure_start
from tools.bench.peers.marks import list_processes
from tools.bench.peers.systems import System
from tools.bench.peers.turn import Measured, Turn, run_turn


class WrongProcess(Exception):
    """A system has run its jobs in threads instead of processes, or the other way round."""


def run_round(systems: Mapping[str, Sequence[System]], seconds: float, folder: Path, results: JobResults) -> None:
    """Add a measurement of each system and shape to the results. Each system has its own folder in `folder`."""
    for name, forms in systems.items():
        for system in forms:
            print(f"{NAMES[name]}: {', '.join(system.shapes)}", file=sys.stderr)
            for workers in _choose_workers(name, system, results):
                if system.shapes[0] in DRAINS:
                    _add_drain(name, system, workers, folder / name, results)
                else:
                    _add_turn(name, system, workers, seconds, folder / name, results)
            if "job" in system.shapes:
                _add_latency(name, system, seconds, folder / name, results)


def _choose_workers(name: str, system: System, results: JobResults) -> list[int]:
    """Return the numbers of workers to measure. After the first round, that is only the best one."""
    (shape,) = system.shapes
    if shape not in ("job", "long drain"):
        # A short backlog ends before a second worker has started, and a worker's processes already use all cores.
        return [1]
    best = [each.workers for each in results.list_best(shape) if each.system == name]
    return best or [workers for workers in WORKERS if workers <= system.workers_max]


def _add_drain(name: str, system: System, workers: int, folder: Path, results: JobResults) -> None:
    (shape,) = system.shapes
    if system.database is None or name in results.sizes:
        drained = drain(name, system, folder, workers)
    else:
        drained, results.sizes[name] = drain_and_weigh(name, system, folder)
    results.throughput_of(name, workers, shape).add(drained.rate, {})
    results.unstored[name, workers, shape] = max(drained.unstored, results.unstored.get((name, workers, shape), 0))
    if shape == "drain":
        # This comes last, because a job in the tables at `VACUUM FULL` would mislead the planner of Postgres.
        for span, cpu_ms in measure_start(name, system).items():
            results.starts.setdefault((name, span), []).append(cpu_ms)


def _add_turn(name: str, system: System, workers: int, seconds: float, folder: Path, results: JobResults) -> None:
    (shape,) = system.shapes
    with run_turn(system, workers, folder) as turn:
        turn.warm_up(system.shapes, IN_FLIGHT)
        found = _measure(turn, shape, seconds)
        results.throughput_of(name, workers, shape).add(found.rate, found.cpu_ms)


def _add_latency(name: str, system: System, seconds: float, folder: Path, results: JobResults) -> None:
    """Measure one job at a time. This needs a turn of its own, because the rate may be best with two workers."""
    with run_turn(system, 1, folder) as turn:
        turn.warm_up(system.shapes, IN_FLIGHT)
        marks = turn.measure("job", seconds=seconds, in_flight=1, pause_ms=GAP_MS).marks
    for span, end in {LATENCY: "ran", CALL: "returned"}.items():
        results.latency_of(name, span).took_ms.extend(1000 * (at[end] - at["start"]) for at in marks.values())


def _measure(turn: Turn, shape: str, seconds: float) -> Measured:
    """Raises MarkMissing if a job didn't run, and WrongProcess if it ran in the wrong place."""
    found = turn.measure(shape, seconds=seconds, in_flight=IN_FLIGHT)
    has_worker_run_jobs = not list_processes(turn.marks).isdisjoint(turn.groups["workers"])
    if shape == "process" and has_worker_run_jobs:
        raise WrongProcess("the worker has run jobs itself, although each needs a separate process")
    if shape == "job" and not has_worker_run_jobs:
        raise WrongProcess("the worker has run no job in its own threads")
    return found
