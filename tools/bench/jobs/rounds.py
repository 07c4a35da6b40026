"""A round, in which each worker of each system has a turn."""

from __future__ import annotations

import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

from tools.bench.jobs.drains import drain, drain_and_weigh
from tools.bench.jobs.protocol import GAP_MS, IN_FLIGHT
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
            if system.shapes[0] in DRAINS:
                _add_drain(name, system, folder / name, results)
            else:
                _add_turn(name, system, seconds, folder / name, results)


def _add_drain(name: str, system: System, folder: Path, results: JobResults) -> None:
    (shape,) = system.shapes
    if system.database is None or name in results.sizes:
        drained = drain(name, system, folder)
    else:
        drained, results.sizes[name] = drain_and_weigh(name, system, folder)
    results.throughput_of(name, 1, shape).add(drained.rate, {})
    results.unstored[name, shape] = max(drained.unstored, results.unstored.get((name, shape), 0))
    if shape == "drain":
        # This comes last, because a job in the tables at `VACUUM FULL` would mislead the planner of Postgres.
        for span, cpu_ms in measure_start(name, system).items():
            results.starts.setdefault((name, span), []).append(cpu_ms)


def _add_turn(name: str, system: System, seconds: float, folder: Path, results: JobResults) -> None:
    with run_turn(system, 1, folder) as turn:
        turn.warm_up(system.shapes, IN_FLIGHT)
        for shape in system.shapes:
            found = _measure(turn, shape, seconds)
            results.throughput_of(name, 1, shape).add(found.rate, found.cpu_ms)
        if "job" in system.shapes:
            marks = turn.measure("job", seconds=seconds, in_flight=1, pause_ms=GAP_MS).marks
            for span, end in {LATENCY: "ran", CALL: "returned"}.items():
                results.latency_of(name, span).took_ms.extend(1000 * (at[end] - at["start"]) for at in marks.values())


def _measure(turn: Turn, shape: str, seconds: float) -> Measured:
    """Raises MarkMissing if a job didn't run, and WrongProcess if it ran in the wrong place."""
    turn.marks.write_text("")  # the marks of the other shape would have other processes
    found = turn.measure(shape, seconds=seconds, in_flight=IN_FLIGHT)
    (worker,) = turn.groups["workers"]
    has_worker_run_jobs = worker in list_processes(turn.marks)
    if shape == "process" and has_worker_run_jobs:
        raise WrongProcess("the worker has run jobs itself, although each needs a separate process")
    if shape == "job" and not has_worker_run_jobs:
        raise WrongProcess("the worker has run no job in its own threads")
    return found
