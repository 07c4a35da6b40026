"""A worker's process ends when it is stopped, whatever its steps do."""

import asyncio
import subprocess
import sys
from concurrent.futures import Executor, Future
from threading import Barrier, Event, current_thread
from typing import Any

import pytest

import loom
from loom.worker.step_calls.threads import StepThreads
from tests.fixtures import forking
from tests.fixtures.served_store import serve_store

BLOCKED = """
import asyncio, threading
import loom
from loom.clock import SystemClock
from loom.stores.memory import MemoryEventStore

begun = threading.Event()

def block():
    begun.set()
    threading.Event().wait()

@loom.workflow
async def blocked(ctx):
    await ctx.step("block", block)

async def main():
    store = MemoryEventStore(SystemClock())
    worker = loom.Worker(store, [blocked], drain_ms=0)
    await loom.Client(store).start(blocked.options(id="w"))
    working = asyncio.create_task(worker.run())
    while not begun.is_set():
        await asyncio.sleep(0.01)
    worker.stop()
    await working
    print((await loom.Client(store).get("w")).display_status)

asyncio.run(main())
"""


def test_a_sync_step_that_never_ends_does_not_keep_the_process_alive():
    """Running steps have until the drain limit. Then the execution is released and the process exits."""
    ended = forking.run([sys.executable, "-c", BLOCKED], capture_output=True, text=True, timeout=50, check=False)

    assert (ended.returncode, ended.stdout) == (0, "runnable\n"), ended.stderr


SIGNALLED = """
import asyncio, os, signal
from loom.worker.leases.process import OwnProcess

async def main():
    signals = []
    def stop():
        signals.append(print("stop", flush=True))
    with OwnProcess(stop, lease_ms=60_000, drain_ms=60_000, leave_ms=0):
        os.kill(os.getpid(), signal.SIGTERM)
        while not signals:
            await asyncio.sleep(0.01)
        os.kill(os.getpid(), signal.SIGTERM)
        await asyncio.sleep(3600)

asyncio.run(main())
"""


def test_a_second_signal_ends_the_worker_at_once():
    """An operator does not have to wait for a step that ignores its cancellation."""
    ended = forking.run([sys.executable, "-c", SIGNALLED], capture_output=True, text=True, timeout=50, check=False)

    assert (ended.returncode, ended.stdout) == (-15, "stop\n"), ended.stderr


@pytest.fixture
def threads() -> Any:
    """Create a pool of two threads."""
    threads = StepThreads(2)
    yield threads
    threads.shutdown()


def test_step_threads_are_created_on_demand_and_reused(threads: Executor):
    """Steps in sequence need one thread, two that wait for each other need two, and a third has to wait."""
    names = {threads.submit(lambda: current_thread().name).result(10) for _ in range(20)}
    both = Barrier(2)
    pair = [threads.submit(both.wait, 10) for _ in range(2)]

    assert len(names) <= 2
    assert sorted(future.result(10) for future in pair) == [0, 1]

    gate = Event()
    held: list[Future[Any]] = [threads.submit(gate.wait, 10) for _ in range(2)]
    third = threads.submit(lambda: "at last")
    assert third.running() is third.done() is False
    assert third.cancel()
    gate.set()
    assert [future.result(10) for future in held] == [True, True]
    assert threads.submit(lambda: "next").result(10) == "next"


def test_step_threads_survive_any_exception(threads: Executor):
    """The exception, even SystemExit, ends up in the call's future."""
    with pytest.raises(SystemExit):
        threads.submit(sys.exit).result(10)
    assert threads.submit(lambda: "next").result(10) == "next"


STOPPED = """
import os, signal, sys
import loom
from loom.client.event_store import HttpEventStore

@loom.step
async def stop():
    os.kill(os.getpid(), signal.SIGTERM)

@loom.workflow
async def stops(ctx):
    await stop()

url = sys.argv[1]
loom.run_worker({store}, [stops], poll_wait_ms=100)
"""


@pytest.mark.parametrize(
    "store", ["url", "loom.Client(url)", "HttpEventStore(url)", "loom.Client(HttpEventStore(url))"]
)
async def test_run_worker_closes_the_connections_of_its_event_loop(store: str):
    """The program can't close them afterwards, because their loop has ended. aiohttp would log an error."""
    async with serve_store() as server, loom.Client(server.url) as client:
        await client.start(loom.workflow_ref("stops"))
        words = [sys.executable, "-c", STOPPED.format(store=store), server.url]

        ended = await asyncio.to_thread(subprocess.run, words, capture_output=True, text=True, timeout=100)

    assert ended.returncode == 0, ended.stderr
    assert "Unclosed" not in ended.stderr
