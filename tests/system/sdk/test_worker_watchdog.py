"""Code that blocks the worker's loop is logged by name. It keeps neither leases nor its process alive."""

import asyncio
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager

import pytest

import loom
from loom.worker.runner import Worker
from tests.fixtures import forking
from tests.fixtures.doubles.twins import Twins

WORKER = """
import asyncio, re, sqlite3, sys, time
import loom
from tests.fixtures.doubles.twins import Twins

def interruptible():
    time.sleep(3600)

def uninterruptible():
    sqlite3.connect(":memory:").execute(
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n"
    ).fetchone()

def greedy():
    re.match("(a*)*b", "a" * 64)

block = globals()[sys.argv[1]]

@loom.step
async def step():
    print("blocked", flush=True)
    block()

@loom.workflow
async def run_step(ctx):
    await step()

@loom.workflow(strict=False)
async def block_worker(ctx):
    print("blocked", flush=True)
    block()

store = Twins()
asyncio.run(loom.Client(store).start(loom.workflow_ref(sys.argv[2]).options(id="culprit")))
loom.run_worker(store, [run_step, block_worker], ttl_ms=int(sys.argv[3]), drain_ms=500, poll_wait_ms=100)
"""


@contextmanager
def run_blocked_worker(how: str, where: str, lease_ms: int) -> Iterator[subprocess.Popen[str]]:
    """Run a worker whose loop is blocked in this way, by a step or a workflow function."""
    words = [sys.executable, "-c", WORKER, how, where, str(lease_ms)]
    environ = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}
    with forking.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env=environ) as process:
        try:
            assert process.stdout is not None
            assert process.stdout.readline() == "blocked\n"
            yield process
        finally:
            process.kill()


@pytest.mark.parametrize(
    ("where", "named"), [("run_step", "step step of culprit"), ("block_worker", "the workflow function of culprit")]
)
def test_a_worker_whose_loop_stays_blocked_exits_after_a_lease(where: str, named: str):
    """The log names the workflow and the line that blocks. A process manager can then restart the worker."""
    with run_blocked_worker("interruptible", where, 2_000) as process:
        _, log = process.communicate(timeout=50)

    assert process.returncode == 1
    assert f"{named} blocks the worker's event loop" in log
    assert "in interruptible" in log
    assert f"a whole lease; its main thread is running {named}" in log


def test_a_worker_whose_threads_are_all_blocked_is_killed_after_a_lease():
    """If a call stops all Python threads, the operating system ends the process, and the blocking line is printed."""
    with run_blocked_worker("greedy", "run_step", 1_000) as process:
        _, log = process.communicate(timeout=50)

    assert process.returncode == -signal.SIGVTALRM
    assert "in greedy" in log


@pytest.mark.parametrize("how", ["interruptible", "uninterruptible", "greedy"])
def test_sigterm_ends_a_blocked_worker_within_its_drain_time(how: str):
    """The lease lasts an hour here, so nothing else would end it."""
    with run_blocked_worker(how, "run_step", 3_600_000) as process:
        process.terminate()
        process.communicate(timeout=50)

    assert process.returncode == (-signal.SIGVTALRM if how == "greedy" else 1)


async def test_renewals_stop_when_the_loop_is_blocked_for_half_a_lease():
    """Other workers can then take over the remaining executions. Once the loop is free again, the worker continues."""
    store = Twins()
    renewed: list[int] = []
    lease_s = 2  # the watchdog counts ticks of an eighth of a lease, and a busy machine stretches short ticks

    @loom.workflow
    async def block_worker(ctx: loom.Context) -> None:
        await ctx.step("block", block)

    async def block() -> None:
        """Block the worker's loop until no renewal has come for two leases, but only the first time."""
        if not renewed:
            renewed.append(next(count for count in range(20) if not store.renewals.acquire(timeout=2 * lease_s)))

    worker = Worker(store, [block_worker], ttl_ms=1000 * lease_s, idle_ms=1)
    running = asyncio.create_task(worker.run())
    execution = await loom.Client(store).start(block_worker)

    await execution.result(timeout=30)
    assert renewed[0] <= 3
    worker.stop()
    await running


TWO_NAMESPACES = """
import asyncio, time
import loom
from loom.kernel import calls as c
from tests.fixtures.doubles.twins import Twins

class Store(Twins):
    async def ask(self, call):
        if isinstance(call, c.Release):
            print(call.namespace, call.failure is not None, flush=True)
        return await super().ask(call)

both = asyncio.Barrier(2)

@loom.step
async def meet(blocks: bool):
    await both.wait()
    time.sleep(3600) if blocks else await asyncio.sleep(3600)

@loom.workflow
async def order(ctx, blocks: bool):
    await meet(blocks)

store, namespaces = Store(), ["guilty", "innocent"]
for name in namespaces:
    asyncio.run(loom.Client(store, namespace=name).start(order.options(id="order-1"), name == "guilty"))
loom.run_worker(store, [order], namespace=namespaces, ttl_ms=2_000)
"""


def test_the_same_id_in_another_namespace_gets_no_blame():
    """Failures lead to the quarantine, and finally block an execution."""
    environ = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}

    ended = forking.run(
        [sys.executable, "-c", TWO_NAMESPACES], capture_output=True, text=True, env=environ, timeout=50, check=False
    )

    assert sorted(ended.stdout.splitlines()) == ["guilty True", "innocent False"], ended.stderr
