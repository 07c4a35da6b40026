"""Agents beside the real libraries of Sentry and Datadog, which are turned on and off between two wakes."""

import asyncio
import os
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

import loom
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.doubles.mock_provider import MockProvider, Say
from tests.fixtures.paths import ROOT
from tests.long.agents.observed import ADAPTERS
from tests.long.agents.observers import install_datadog, make_environ
from tests.long.agents.scenarios import follow_instructions

ANSWER = "after-pay mail-sent; left-2 right-2; after-book_train train-booked; bill-paid"
EFFECTS = """
call_send_mail mail-sent left-1 left-2 right-1 right-2 seat seat-undone call_book_train train-booked after-book_train
call_pay bill-paid after-pay
"""


class Intake(BaseHTTPRequestHandler):
    """Accepts the reports of both observers."""

    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.paths.add(self.path)
        self.send_response(200)
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"{}")

    do_GET = do_PUT = do_POST  # noqa: N815

    def log_message(self, *args):
        pass


class Site:
    """A Loom, a provider and an intake, with a new worker for each wake."""

    def __init__(self, client, urls, intake, folder):
        self.client, self.urls, self.intake, self.folder, self.ids = client, urls, intake, folder, []

    async def start(self, name, adapters=ADAPTERS):
        for adapter in adapters:
            self.ids.append(id := f"{adapter}.{name}")
            await self.client.start(loom.workflow_ref(adapter).options(id=id), str(self.folder / id))

    async def wake(self, observer):
        """Approve what waits, and let a worker with this observer go on until everything waits again."""
        for id in self.ids:
            for approval in [each async for each in self.client.approvals(id)]:
                await self.client.decide(id, approval.key, True)
        environ = {"PATH": os.environ["PATH"], "PYTHONPATH": str(install_datadog())}
        words = ("-m", "tests.long.agents.observed", observer, *self.urls, *self.ids)
        environ |= make_environ(self.intake.server_port)
        worker = await asyncio.create_subprocess_exec(sys.executable, *words, env=environ, cwd=ROOT)
        try:
            assert await asyncio.wait_for(worker.wait(), 240) == 0
        finally:
            if worker.returncode is None:
                worker.kill()

    async def list_blocks(self):
        blocked = [id for id in self.ids if (await self.client.get(id)).display_status == "blocked"]
        return {id: (await self.client.why(id)).sentence for id in blocked}

    async def check_finished(self, id):
        """Each effect has happened once. A replay with another `ctx.uuid()` would have blocked."""
        effects = (self.folder / id).read_text().split()
        assert await self.client.result(id, timeout=1) == ANSWER
        assert sorted(each for each in effects if not each.startswith("id-")) == sorted(EFFECTS.split())
        assert len(set(effects)) == len(effects) == len(EFFECTS.split()) + 4


@pytest.fixture
async def site(tmp_path):
    """Run the servers."""

    def script(asked):
        return Say("done") if asked.instructions == "none" else follow_instructions(asked)

    with ThreadingHTTPServer(("127.0.0.1", 0), Intake) as intake, MockProvider(script) as provider:
        intake.paths = set()
        threading.Thread(target=intake.serve_forever, args=(0.02,), daemon=True).start()
        with loom_dev(tmp_path) as (_, started):
            async with loom.Client(started["url"]) as client:
                yield Site(client, (started["url"], provider.url), intake, tmp_path)
        intake.shutdown()


@pytest.mark.timeout(900)
async def test_agents_complete_while_observers_come_and_go(site):
    """Each execution has three workers. Its tools use a map, a saga and a timeout, and a gather follows its agent."""
    for nth, observer in enumerate(["none", "sentry", "datadog", "late-sentry", "none"]):
        if nth < 3:
            await site.start(nth)
        await site.wake(observer)
        assert await site.list_blocks() == {}, observer

    for id in site.ids:
        await site.check_finished(id)
    assert any("envelope" in path for path in site.intake.paths), "Sentry has reported nothing"
    assert any("traces" in path for path in site.intake.paths), "Datadog has reported nothing"
    assert not any("telemetry" in path or "config" in path for path in site.intake.paths)
