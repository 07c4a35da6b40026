"""Workers that kill themselves. They are forks of one process, which has paid for the imports of the frameworks."""

import asyncio
import gc
import json
import os
import signal
import subprocess
import sys
from collections import Counter
from contextlib import contextmanager
from pathlib import Path

import loom
from loom.client.event_store import HttpEventStore
from tests.fixtures.doubles.mock_provider import MockProvider
from tests.fixtures.paths import ROOT
from tests.fixtures.sdk.virtually import virtually
from tests.long.agents.scenarios import SCENARIOS, follow_instructions, make_workflow
from tools.drills.killpoints.worker import OWNERSHIP


@contextmanager
def breed_victims():
    """Yield a function that runs a worker until it dies or its execution ends, and returns its exit code."""
    words, pipe = [sys.executable, "-m", __name__], subprocess.PIPE
    with subprocess.Popen(words, cwd=ROOT, stdin=pipe, stdout=pipe, text=True) as parent:

        def run(program, *point):
            print(json.dumps([program, point]), file=parent.stdin, flush=True)
            return int(parent.stdout.readline())

        yield run


def _serve():
    workflows = {}
    for (adapter, scenario, *urls), point in map(json.loads, sys.stdin):
        if (key := (adapter, scenario, *urls)) not in workflows:
            _warm_up(adapter, SCENARIOS[scenario], urls[1])
            workflows[key] = make_workflow(adapter, SCENARIOS[scenario], *urls)
            gc.freeze()
        if not (child := os.fork()):
            asyncio.run(_work(workflows[key], *point))
        sys.stdout.write(f"{os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])}\n")
        sys.stdout.flush()


def _warm_up(adapter, scenario, mcp_url):
    """Clients import and compile most of their code during their first request."""
    with MockProvider(follow_instructions) as provider:
        workflow = make_workflow(adapter, scenario, provider.url, mcp_url)

        @virtually
        async def run(env):
            env.work(workflow)
            await env.client.start(workflow.options(id="warm"), os.devnull)
            await env.until("warm", "parked", "blocked", "completed", "failed")

        run()


async def _work(workflow, url, execution_id, visited):
    worker = loom.Worker(_Dying(url, Path(visited)), [workflow], queue=execution_id, idle_ms=10, poll_wait_ms=200)
    working = asyncio.create_task(worker.run())
    async with loom.Client(url) as client:
        await client.result(execution_id, timeout=60)
    worker.stop()
    await working  # the response to its last write may still kill it
    os._exit(0)


class _Dying(HttpEventStore):
    """Kills this process at the first point that the file `visited` doesn't have, and adds it.

    A write's number can't name a point, because timing decides which events share a write.
    """

    def __init__(self, url, visited):
        super().__init__(url)
        self._visited, self._counts = visited, Counter()

    async def ask(self, call):
        names = [] if isinstance(call, OWNERSHIP) else list(self._name_parts(call))
        self._visit("before", names)
        response = await super().ask(call)
        self._visit("after", names)
        return response

    def clone(self):
        return None

    def _name_parts(self, call):
        events = getattr(call, "events", ())
        kinds = [each.kind + (each.payload.parse()["command"] if "STEP" in each.kind else "") for each in events]
        for kind in kinds or [type(call).__name__]:
            self._counts[kind] += 1
            yield f"{kind} {self._counts[kind]}"

    def _visit(self, side, names):
        known = set(self._visited.read_text().splitlines())
        if new := {f"{side} {name}" for name in names} - known:
            self._visited.write_text("\n".join(known | new))
            os.kill(os.getpid(), signal.SIGKILL)


if __name__ == "__main__":
    _serve()
