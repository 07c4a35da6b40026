"""A worker whose output has lost its reader goes on, and one whose reader stalls exits."""

import os
import select
import subprocess
import sys
from contextlib import contextmanager

import pytest

from tests.fixtures.waiting import block_until

PROGRAM = """
import asyncio, logging, os, pathlib, resource, subprocess, sys, threading
import loom
from loom.worker.step_calls import output
from tests.fixtures.doubles.twins import Twins

def mail(name):
    with open("ledger", "a") as ledger:
        ledger.write(name + "\\n")
    print(name, flush=True)
    print(name, file=sys.stderr)

@loom.job(retry=loom.Retry(1))
def in_thread(name: str) -> None:
    mail(name)

@loom.job(retry=loom.Retry(1), process=True)
def in_process(name: str) -> None:
    mail(name)

@loom.job(retry=loom.Retry(1))
def in_program(name: str) -> None:
    subprocess.run(["echo", name], check=True)

@loom.job
async def flood(shortage: str) -> None:
    if shortage == "threads":
        def refuse(thread):
            raise RuntimeError("can't start new thread")
        threading.Thread.start = refuse
    if shortage == "descriptors":
        resource.setrlimit(resource.RLIMIT_NOFILE, (3, 3))
    if shortage == "nothing":
        logging.getLogger("loom.worker.watchdog").addFilter(lambda _: pathlib.Path("watchdog logs").touch() or True)
    logging.warning("x" * 1_000_000)

async def obey(client):
    while words := (await asyncio.to_thread(sys.stdin.readline)).split():
        job, name = words
        is_unread = name != "heard"
        while job == "in_program" and (output.locate_real_output(1) is not None) != is_unread:
            await asyncio.sleep(0.01)
        try:
            await (await client.start(globals()[job], name)).result()
            outcome = "completed"
        except Exception as error:
            outcome = repr(error)
        with open("outcomes", "a") as outcomes:
            outcomes.write(outcome + "\\n")

async def main():
    store = Twins()
    jobs = [in_thread, in_process, in_program, flood]
    worker = loom.Worker(store, jobs, ttl_ms=int(sys.argv[1]), drain_ms=500, poll_wait_ms=100, processes=1)
    obeying = asyncio.create_task(obey(loom.Client(store)))
    obeying.add_done_callback(lambda _: worker.stop())
    await worker.run(owns_process=True)

if __name__ == "__main__":
    asyncio.run(main())
"""


class Worker:
    """A worker that writes to a named pipe, and runs the jobs that its input names."""

    def __init__(self, process, folder):
        self.process = process
        self._outcomes = folder / "outcomes"

    def start(self, job, name):
        self.process.stdin.write(f"{job} {name}\n".encode())
        self.process.stdin.flush()

    def run(self, job, name):
        """Return how the job has ended."""
        self._outcomes.write_text("")
        self.start(job, name)
        block_until(self._outcomes.read_text)
        return self._outcomes.read_text().strip()


@contextmanager
def run_worker(folder, *, lease_ms=30_000, flags=()):
    """Yield a worker and the descriptor of its only reader, which the caller closes."""
    (folder / "program.py").write_text(PROGRAM)
    os.mkfifo(folder / "pipe")
    reader = open_reader(folder)
    words = [sys.executable, *flags, "program.py", str(lease_ms)]
    environ = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path), "PYTHONUNBUFFERED": ""}
    with (
        (folder / "pipe").open("wb") as pipe,
        subprocess.Popen(words, stdin=subprocess.PIPE, stdout=pipe, stderr=pipe, cwd=folder, env=environ) as process,
    ):
        try:
            yield Worker(process, folder), reader
        finally:
            process.kill()


def open_reader(folder):
    """Return a new reader of the pipe."""
    return os.open(folder / "pipe", os.O_RDONLY | os.O_NONBLOCK)


def read_output(reader):
    """Return what the pipe holds."""
    return os.read(reader, 1 << 16).decode() if select.select([reader], [], [], 0)[0] else ""


@pytest.mark.parametrize("flags", [(), ("-u",)], ids=["buffered", "unbuffered"])
def test_a_job_that_prints_to_nobody_completes_and_a_new_reader_gets_output_again(tmp_path, flags):
    """The step's process starts while there is no reader, and must still find the new one."""
    with run_worker(tmp_path, flags=flags) as (worker, reader):
        assert worker.run("in_thread", "first") == "completed"
        os.close(reader)

        for job in ("in_thread", "in_program", "in_process"):
            assert worker.run(job, "unheard") == "completed"
        assert (tmp_path / "ledger").read_text().split() == ["first", "unheard", "unheard"]

        reader = open_reader(tmp_path)
        for job in ("in_program", "in_thread", "in_process"):
            read_output(reader)
            assert worker.run(job, "heard") == "completed"
            assert "heard" in read_output(reader).split()
        os.close(reader)

        assert worker.run("in_process", "unheard") == "completed"
        worker.process.stdin.close()
        assert worker.process.wait(60) == 0


@pytest.mark.parametrize("shortage", ["threads", "descriptors"])
def test_a_worker_whose_reader_stalls_exits(tmp_path, shortage):
    """The blocked loop has the lock of the log, so the watchdog's first line blocks, too."""
    with run_worker(tmp_path, lease_ms=2_000) as (worker, reader):
        worker.start("flood", shortage)

        assert worker.process.wait(60) == 1
        os.close(reader)


def test_sigterm_ends_a_worker_whose_watchdog_is_blocked_in_the_log(tmp_path):
    """The lease lasts an hour here, so nothing else would end the worker."""
    with run_worker(tmp_path, lease_ms=3_600_000) as (worker, reader):
        worker.start("flood", "nothing")
        block_until((tmp_path / "watchdog logs").exists)

        worker.process.terminate()

        assert worker.process.wait(60) == 1
        os.close(reader)
