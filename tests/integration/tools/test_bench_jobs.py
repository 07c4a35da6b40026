"""The turns of `make bench NAME=jobs`, with a program that only leaves marks, and its section of the page."""

import sys

import pytest

from tools.bench.document import BENCHMARKS
from tools.bench.jobs import drains, rounds
from tools.bench.jobs.drains import Bytes
from tools.bench.jobs.protocol import BACKLOG
from tools.bench.jobs.section import CALL, LATENCY, JobResults, format_section, list_readme_rows
from tools.bench.jobs.starts import ENQUEUE, IMPORT
from tools.bench.peers import turn
from tools.bench.peers.results import GROUPS
from tools.bench.peers.systems import System
from tools.generate.sections import replace_sections

RUNS_JOBS_ITSELF = """
import asyncio
from tools.bench.jobs.protocol import do_job, start_jobs

async def start(shape, id):
    await asyncio.sleep(0.005)
    return do_job(id)

async def has_succeeded(result, id):
    return result == id

asyncio.run(start_jobs(start, has_succeeded))
"""


@pytest.fixture
def run_round(monkeypatch, tmp_path):
    """Return a function that gives the program a short turn with a shape, and returns its rate."""
    monkeypatch.setattr(turn, "WARM_S", 0.05)
    monkeypatch.setattr(turn, "WARM_MARKS", 1)
    monkeypatch.setattr(rounds, "IN_FLIGHT", 2)
    (tmp_path / "celery").mkdir()

    def run(shape, worker=(), results=None):
        system = System(
            servers={}, client=(sys.executable, "-c", RUNS_JOBS_ITSELF), worker=worker, shapes=[shape], workers_max=1
        )
        results = results or JobResults(facts={})
        rounds.run_round({"celery": [system]}, 0.05, tmp_path, results)
        return results.throughput_of("celery", 1, shape).rate

    return run


@pytest.mark.exhaustive
def test_jobs_in_threads_do_not_count_as_jobs_in_processes(run_round):
    """Otherwise a wrong option would flatter a system."""
    assert run_round("job") > 0
    with pytest.raises(rounds.WrongProcess, match="has run jobs itself"):
        run_round("process")


@pytest.mark.exhaustive
def test_jobs_in_processes_do_not_count_as_jobs_in_threads(run_round):
    """The worker only sleeps here, and another process leaves the marks."""
    worker = (sys.executable, "-c", "import signal; signal.pause()")

    assert run_round("process", worker) > 0
    with pytest.raises(rounds.WrongProcess, match="no job in its own threads"):
        run_round("job", worker)


@pytest.mark.exhaustive
def test_a_later_round_has_the_latency_of_a_system_that_is_best_with_two_workers(run_round):
    """Otherwise the first round alone would decide its latency."""
    results = JobResults(facts={})
    results.throughput_of("celery", 1, "job").add(100, {})
    results.throughput_of("celery", 2, "job").add(200, {})

    run_round("job", results=results)

    assert results.latency_of("celery", LATENCY).took_ms


def test_each_shape_is_divided_by_its_own_queue():
    """Threads are compared with Procrastinate, and processes with Celery. The page has a place for the section."""
    results = JobResults(facts={"date": "2027-01-01"})
    rates = {
        "job": {"postgres": 300, "celery": 900, "procrastinate": 200},
        "process": {"postgres": 100, "celery": 400},
    }
    for shape, systems in rates.items():
        for name, rate in systems.items():
            results.throughput_of(name, 1, shape).add(rate, dict.fromkeys(GROUPS, 1))

    page = " ".join(replace_sections({"jobs": format_section(results)}, BENCHMARKS).split())

    assert "| Loom on Postgres | 1 | 300 | 300 | 1.50 |" in page
    assert "| Loom on Postgres | 1 | 100 | 100 | 0.25 |" in page


def test_the_page_has_latencies_and_the_bytes_that_were_measured():
    """Redis has no tables, so Celery has no bytes."""
    results = JobResults(facts={}, sizes={"postgres": Bytes(grown=4500, compacted=3000)})
    results.latency_of("postgres", LATENCY).took_ms.extend([30, 10, 20])
    results.latency_of("postgres", CALL).took_ms.append(4)
    results.throughput_of("postgres", 1, "drain").add(200, {})
    results.throughput_of("postgres", 1, "tuned drain").add(320, {})
    results.throughput_of("celery", 1, "drain").add(400, {})
    results.unstored["postgres", 1, "drain"] = 10
    results.starts.update({("celery", IMPORT): [180, 170, 900], ("celery", ENQUEUE): [300]})

    section = " ".join(format_section(results).split())

    assert "| Loom on Postgres | 20.0 | 30.0 | 4.0 |" in section
    assert "| Loom on Postgres | 200 | 200 | 10 | 4,500 | 3,000 |" in section
    assert "| Loom on Postgres, `--concurrency 100` | 320 | 320 | | | |" in section
    assert "| Celery | 400 | 400 | | | |" in section
    assert "| Celery | 180 | 300 |" in section


def test_the_long_backlog_has_the_number_of_workers_that_went_on():
    """The other number had a lucky round."""
    results = JobResults(facts={}, unstored={("dbos", 1, "long drain"): 90, ("dbos", 2, "long drain"): 180})
    results.throughput_of("dbos", 1, "long drain").add(500, {})
    for rate in (510, 400, 450):
        results.throughput_of("dbos", 2, "long drain").add(rate, {})

    section = " ".join(format_section(results).split())

    assert "| DBOS | 2 | 450 | 400 to 510 | 180 |" in section


def test_a_backlog_only_ends_with_its_last_stored_result(tmp_path, monkeypatch):
    """Here all jobs have run at the first look, and the system stores them in batches."""
    monkeypatch.setattr(drains, "LOOK_S", 0)
    (tmp_path / "marks").write_text("a ran 1 1\n" * BACKLOG)
    stored = [BACKLOG, BACKLOG - 1, BACKLOG - 95]

    _, unstored = drains.watch(tmp_path / "marks", stored.pop, tmp_path / "log", BACKLOG)

    assert (unstored, stored) == (95, [])


def test_the_readme_has_the_worst_ratio_of_all_shapes():
    """The fastest system of a shape isn't the one with the largest lead."""
    results = JobResults(facts={})
    rates = {"job": {"postgres": 300, "loom": 200, "pgqueuer": 1200}, "process": {"postgres": 50, "celery": 400}}
    for shape, systems in rates.items():
        for name, rate in systems.items():
            results.throughput_of(name, 1, shape).add(rate, {})

    assert list_readme_rows(results) == [
        ["Jobs: in threads", "200", "300", "PgQueuer 1200"],
        ["Jobs, Loom's worst: in processes", "", "50", "Celery 400"],
    ]
