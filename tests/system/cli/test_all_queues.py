"""`loom run --all-queues`: one process for the jobs of all queues."""

import signal

import httpx

from tests.fixtures.cli.processes import PATIENCE_S, loom, loom_dev, run_worker
from tests.fixtures.waiting import block_until

JOBS = """
import loom

@loom.job(queue="ocr")
def recognise(path: str) -> str:
    return f"text of {path}"
"""

SCHEDULED = """
import loom

@loom.job(queue="ocr", schedule=loom.Cron("0 6 1 1 *"))
def recognise() -> str:
    return "text"

@loom.job(schedule=loom.Cron("0 6 1 1 *"))
def nightly() -> None: ...
"""


def read_until(worker, text):
    """Return the first line of the worker's output with this text, or None if the worker ends before."""
    return next((line for line in worker.stderr if text in line), None)


def test_one_process_runs_a_job_with_a_queue_and_a_worker_of_another_queue_names_it(tmp_path):
    """SIGTERM stops the workers of all queues."""
    (tmp_path / "jobs.py").write_text(JOBS)

    with loom_dev(tmp_path) as (_, announced):
        url = announced["url"]
        with run_worker(tmp_path, "jobs.py", LOOM_URL=url) as worker:
            assert read_until(worker, "recognise needs a worker").endswith("pass --queue ocr or --all-queues\n")
        with run_worker(tmp_path, "jobs.py", "--all-queues", LOOM_URL=url) as worker:
            done = loom("start", "recognise", "scan.png", "--wait", cwd=tmp_path, LOOM_URL=url)
            worker.send_signal(signal.SIGTERM)

            assert "text of scan.png" in done.stdout
            assert worker.wait(PATIENCE_S) == 0


def test_one_worker_of_its_queue_is_enough_for_a_job_with_a_schedule_that_is_started_by_name(tmp_path):
    """The worker leaves out other scheduled jobs, whose schedules would move to its queue."""
    (tmp_path / "jobs.py").write_text(SCHEDULED)

    with loom_dev(tmp_path) as (_, announced):
        url = announced["url"]
        with run_worker(tmp_path, "jobs.py", "--queue", "ocr", LOOM_URL=url) as worker:
            assert read_until(worker, "nightly doesn't run here")
            block_until(lambda: "x-queue" in httpx.get(f"{url}/v1/namespaces/default/workflows").text)
            done = loom("start", "recognise", "--wait", cwd=tmp_path, LOOM_URL=url)

    assert "text" in done.stdout
    assert "warning" not in done.stderr
