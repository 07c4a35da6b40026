"""`loom run --all-queues`: one process for the jobs of all queues."""

import signal

from tests.fixtures.cli.processes import PATIENCE_S, loom, loom_dev, run_worker

JOBS = """
import loom

@loom.job(queue="ocr")
def recognise(path: str) -> str:
    return f"text of {path}"
"""


def read_until(worker, text):
    """Return the first line of the worker's output with this text, or None if the worker ends before."""
    return next((line for line in worker.stderr if text in line), None)


def test_one_process_runs_a_job_with_a_queue_and_a_worker_of_that_queue_asks_for_a_second(tmp_path):
    """SIGTERM stops the workers of all queues."""
    (tmp_path / "jobs.py").write_text(JOBS)

    with loom_dev(tmp_path) as (_, announced):
        url = announced["url"]
        with run_worker(tmp_path, "jobs.py", "--queue", "ocr", LOOM_URL=url) as worker:
            assert read_until(worker, "need a worker of the queue default").endswith("--all-queues: recognise\n")
        with run_worker(tmp_path, "jobs.py", "--all-queues", LOOM_URL=url) as worker:
            done = loom("start", "recognise", "scan.png", "--wait", cwd=tmp_path, LOOM_URL=url)
            worker.send_signal(signal.SIGTERM)

            assert "text of scan.png" in done.stdout
            assert worker.wait(PATIENCE_S) == 0
