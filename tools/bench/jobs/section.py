"""The section of docs/choose/benchmarks.md about jobs. It has its own facts, because it comes from a run of its own."""

from __future__ import annotations

import statistics
import time
from dataclasses import dataclass, field
from importlib.metadata import version
from pathlib import Path

from tools.bench.document import format_range, format_table
from tools.bench.jobs.drains import Bytes
from tools.bench.jobs.protocol import BACKLOG, IN_FLIGHT, LONG_BACKLOG, PROCESSES, THREADS, TUNED, WAIT_S
from tools.bench.jobs.starts import ENQUEUE, IMPORT
from tools.bench.peers.environment import REDIS
from tools.bench.peers.machine import (
    describe_cpu,
    describe_python,
    list_peers,
    measure_sync_ms,
    read_postgres_version,
)
from tools.bench.peers.results import GROUPS, Results
from tools.bench.peers.tables import format_facts
from tools.bench.readme_table import Systems

NAMES = {
    "postgres": "Loom on Postgres",
    "loom": "Loom with services",
    "celery": "Celery",
    "procrastinate": "Procrastinate",
    "dbos": "DBOS",
    "pgqueuer": "PgQueuer",
}
PEERS = ("celery", "procrastinate", "dbos", "pgqueuer")
TITLES = {"job": "One job", "process": "One job in a process"}
OF_SHAPE = {"job": "in threads", "process": "in processes", "drain": "a backlog, with default settings"}
DRAINS = {
    "drain": "",
    "tuned drain": f", `--concurrency {TUNED}`",
    "slow drain": f", {TUNED} jobs of {1000 * WAIT_S:.0f} ms at a time",
    "long drain": "",
}
"""The shapes of the backlog, with the words after the system's name."""

IN_README = Systems(forms=("loom", "postgres"), peers={peer: NAMES[peer] for peer in PEERS})
YARDSTICKS = {"job": "procrastinate", "process": "celery"}
"""The system by whose rate the table of a shape divides all rates."""

LEGEND = """The milliseconds are CPU time for each job. Celery's service is Redis, `workers` includes a
worker's processes, and `others` are the client and Kafka."""

LATENCY = "start to job"
CALL = "the start's call"


@dataclass(frozen=True, slots=True, kw_only=True)
class JobResults(Results):
    """The results of a run."""

    sizes: dict[str, Bytes] = field(default_factory=dict)  # of a job, in each system that uses Postgres
    unstored: dict[tuple[str, int, str], int] = field(default_factory=dict)  # by system, workers and shape; see `Drain`
    starts: dict[tuple[str, str], list[float]] = field(default_factory=dict)  # CPU milliseconds, by system and program


def describe_run(folder: Path, seconds: float) -> dict[str, str]:
    """Return the facts of a run that begins now. Its servers have their data on the disk of `folder`."""
    return {
        "date": time.strftime("%Y-%m-%d", time.gmtime()),
        "method": f"the median of the rounds, each of {seconds:g} s with {IN_FLIGHT} jobs in flight,"
        f" on workers with {THREADS} threads or {PROCESSES} processes",
        "Loom": version("loom-durable"),
        "CPU": describe_cpu(),
        "fdatasync of 8 KiB": f"{measure_sync_ms(folder):.2f} ms (median)",
        "Python": describe_python(),
        "Postgres": read_postgres_version(),
        "other systems": ", ".join([*list_peers(PEERS), REDIS.replace("=", " ")]),
    }


def format_section(results: JobResults) -> str:
    """Return the table of each shape that was measured, and the facts."""
    measured = {each.shape for each in results.throughput}
    tables = [f"**{title}**\n\n{_format_shape(results, shape)}" for shape, title in TITLES.items() if shape in measured]
    parts = [*tables, LEGEND]
    if results.latencies:
        parts += ["**From the start to the job,** with one job at a time", _format_latencies(results)]
    if "drain" in measured:
        parts += [f"**A backlog of {BACKLOG:,} jobs,** for a worker with the default settings", _format_drains(results)]
    if "long drain" in measured:
        title = f"**A backlog of {LONG_BACKLOG:,} jobs,** where Loom has `--concurrency {TUNED}`"
        parts += [title, _format_long_drains(results)]
    if results.starts:
        parts += ["**The CPU time of a new process** that only imports, or starts one job", _format_starts(results)]
    return "\n\n".join([*parts, format_facts(results)])


def list_readme_rows(results: JobResults) -> list[list[str]]:
    """Return the jobs in threads, and Loom's worst shape if that is another one."""
    shapes = {title: results.read_rates(shape) for shape, title in OF_SHAPE.items()}
    usual, worst = OF_SHAPE["job"], IN_README.choose_worst(shapes)
    rows = [IN_README.format_row(f"Jobs, Loom's worst: {worst}", shapes[worst])]
    if worst != usual:
        rows.insert(0, IN_README.format_row(f"Jobs: {usual}", shapes[usual]))
    return rows


def _format_latencies(results: Results) -> str:
    rows = []
    for system in dict.fromkeys(each.system for each in results.latencies):
        job, call = results.latency_of(system, LATENCY), results.latency_of(system, CALL)
        times_ms = job.percentile(50), job.percentile(95), call.percentile(50)
        rows.append([NAMES[system], *(f"{each:.1f}" for each in times_ms)])
    return format_table(("system", "median, ms", "95 %, ms", f"median of {CALL}, ms"), rows)


def _format_drains(results: JobResults) -> str:
    rows = []
    for each in results.throughput:
        if each.shape in DRAINS and each.shape != "long drain":
            size = results.sizes.get(each.system) if each.shape == "drain" else None
            sizes = [f"{size.grown:,}", f"{size.compacted:,}"] if size else ["", ""]
            rates = [f"{each.rate:.0f}", format_range(each.rates, "{:.0f}".format)]
            unstored = str(results.unstored.get((each.system, each.workers, each.shape), ""))
            rows.append([NAMES[each.system] + DRAINS[each.shape], *rates, unstored, *sizes])
    heads = ("system", "jobs/s", "least to most", "a crash could repeat", "bytes for each job", "after `VACUUM FULL`")
    return format_table(heads, rows)


def _format_long_drains(results: JobResults) -> str:
    rows = []
    for each in results.list_best("long drain"):
        rates = [f"{each.rate:.0f}", format_range(each.rates, "{:.0f}".format)]
        unstored = results.unstored[each.system, each.workers, each.shape]
        rows.append([NAMES[each.system], str(each.workers), *rates, str(unstored)])
    return format_table(("system", "workers", "jobs/s", "least to most", "a crash of all could repeat"), rows)


def _format_starts(results: JobResults) -> str:
    rows = [
        [NAMES[system], *(f"{statistics.median(results.starts[system, span]):.0f}" for span in (IMPORT, ENQUEUE))]
        for system in dict.fromkeys(system for system, _ in results.starts)
    ]
    return format_table(("system", f"{IMPORT}, ms", f"{ENQUEUE}, ms"), rows)


def _format_shape(results: Results, shape: str) -> str:
    yardstick = results.read_rates(shape).get(YARDSTICKS[shape])
    rows = [
        [
            NAMES[each.system],
            str(each.workers),
            f"{each.rate:.0f}",
            format_range(each.rates, "{:.0f}".format),
            f"{each.rate / yardstick:.2f}" if yardstick else "",
            *(f"{each.cpu_of(group):.2f}" if each.cpu_of(group) else "" for group in GROUPS),
        ]
        for each in results.list_best(shape)
    ]
    ratio = f"{NAMES[YARDSTICKS[shape]]} = 1"
    heads = ("system", "workers", "jobs/s", "least to most", ratio, *(f"{group}, ms" for group in GROUPS))
    return format_table(heads, rows)
