"""Celery's unchanged tasks run on Loom, with the files of examples/celery_tasks and real workers."""

import json
import shutil
import subprocess
import sys
from collections import Counter
from contextlib import contextmanager

import pytest

import loom
from tests.fixtures.cli.processes import environ, loom_dev, run_worker
from tests.fixtures.paths import ROOT
from tests.fixtures.waiting import until

EXAMPLE = ROOT / "examples" / "celery_tasks"
CHAIN = "from tasks import *; (fetch.s('scan.pdf') | count_words.s() | report.s()).apply_async(countdown=2)"


class Application:
    """A copy of the example, and its Loom."""

    def __init__(self, folder, url):
        self.folder = folder
        self.url = url

    def send(self, code):
        command = [sys.executable, "-c", code]
        return subprocess.run(command, cwd=self.folder, env=environ(LOOM_URL=self.url), capture_output=True, text=True)

    @contextmanager
    def work(self, *words, **variables):
        """Run a worker, and end it with SIGKILL."""
        words = ("celery_worker.py", "--name", "w1", "--processes", "3", *words)
        with run_worker(self.folder, *words, LOOM_URL=self.url, **variables) as worker:
            yield worker

    def count_runs(self):
        ledger = self.folder / "ledger"
        entries = map(json.loads, ledger.read_text().splitlines() if ledger.exists() else ())
        return Counter((name, *args, state) for name, args, state in entries)

    async def list_heads(self):
        async with loom.Client(self.url) as client:
            return [head async for head in client.list()]

    async def finish(self):
        """Return the heads when all executions have ended. A task sends its messages before it ends."""
        return await until(self.list_heads, lambda heads: all(head.ended for head in heads), every_s=0.1)


@pytest.fixture
def application(tmp_path):
    """Return the application, with a server but no worker."""
    folder = shutil.copytree(EXAMPLE, tmp_path / "application")
    shutil.copy(ROOT / "tests/fixtures/sdk/celery_worker.py", folder)
    with loom_dev(tmp_path) as (_, announced):
        yield Application(folder, announced["url"])


async def run_chain_through_kills(application, **variables):
    """Kill the worker while the first task and its retry hang, and the rest of the chain has ended."""
    assert application.send(CHAIN).stderr == ""
    with application.work(**variables):
        await until(lambda: (application.folder / "hung-RETRY").exists())
        await until(lambda: (application.folder / "hung-SUCCESS").exists())
        await until(application.list_heads, lambda heads: sum(head.ended for head in heads) == 2, every_s=0.1)
    with application.work(**variables):
        return await application.finish()


async def test_a_chain_with_an_eta_and_a_retry_goes_on_once_after_a_kill(application):
    """Both interrupted tasks run again, but the messages that they send again start nothing."""
    heads = await run_chain_through_kills(application)

    runs = application.count_runs()
    assert runs["tasks.fetch", "scan.pdf", "RETRY"] == 2
    assert runs["tasks.fetch", "scan.pdf", "SUCCESS"] == 2
    assert runs["tasks.count_words", "the text of scan.pdf", "SUCCESS"] == 1
    assert runs["tasks.report", 4, "SUCCESS"] == 1
    assert [head.status for head in heads] == ["completed"] * 4
    assert CHAIN in (EXAMPLE / "README.md").read_text()


async def test_without_derived_ids_the_rest_of_a_chain_runs_again(application):
    """The mutant."""
    await run_chain_through_kills(application, RANDOM_IDS="1")

    assert application.count_runs()["tasks.report", 4, "SUCCESS"] > 1


async def test_an_eta_outlasts_a_kill_and_later_tasks_pass_it(application):
    """The task with the ETA is sent first."""
    application.send("from tasks import *; report.apply_async([1], countdown=3600); report.delay(2)")
    with application.work():
        await until(application.count_runs)
    application.send("from tasks import *; report.delay(3)")
    with application.work():
        await until(lambda: application.count_runs()["tasks.report", 3, "SUCCESS"])

    assert application.count_runs()["tasks.report", 1, "SUCCESS"] == 0
    assert any(head.status == "pending" for head in await application.list_heads())


async def test_a_routed_task_fails_its_job_and_the_worker_warns_of_ignored_options(application):
    """Only `Ignore` is no failure."""
    application.send("from celery_worker import mail; [mail.delay(how) for how in ('error', 'reject', 'ignore')]")
    with application.work("--queue", "mail") as worker:
        heads = await application.finish()
        worker.terminate()
        log = worker.stderr.read()

    assert {head.queue for head in heads} == {"mail"}
    assert Counter(head.status for head in heads) == {"failed": 2, "completed": 1}
    assert "Loom ignores Celery's soft_time_limit of the task tasks.count_words" in log
    assert "Loom ignores Celery's rate_limit of the task extra.mail" in log


def test_revoke_is_refused(application):
    """Kombu would drop the command in silence."""
    assert "use `loom cancel`" in application.send("from tasks import *; report.delay(1).revoke()").stderr
