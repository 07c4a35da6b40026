"""While the system refuses threads, a refused call never runs, and everything works again afterwards."""
# ruff: noqa: D103 - the jobs need no explanation

import asyncio
import os
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager

import pytest

import loom
from loom.buckets.folder import Folder
from loom.clock import SystemClock
from loom.errors import StoreUnavailable
from loom.stores.memory import MemoryEventStore
from loom.threads import NoThreadError, call_off_loop, guard_default_executor
from loom.worker.step_calls import threads as step_threads
from loom.worker.step_calls.threads import StepThreads
from loom_servicekit.database.sqlite import open_file
from loom_servicekit.observing.user_metrics import UserMetrics
from tests.fixtures.shortages import refusing_threads
from tests.fixtures.waiting import until

shipped = []


@loom.job(retry=loom.Retry(1))
def ship(order: str) -> None:
    shipped.append(order)


@loom.job(retry=loom.Retry(1))
async def ship_from_loop(order: str) -> None:
    await asyncio.to_thread(shipped.append, order)


@loom.job(retry=loom.Retry(1), process=True)
def read_pid() -> int:
    return os.getpid()


@pytest.fixture(autouse=True)
def _real_processes(monkeypatch):
    monkeypatch.setenv("LOOM_TEST_PROCESSES", "1")


@asynccontextmanager
async def open_client():
    """Yield the client of a worker that has no thread yet."""
    shipped.clear()
    store = MemoryEventStore(SystemClock())
    worker = loom.Worker(store, [ship, ship_from_loop, read_pid], processes=1, poll_wait_ms=50)
    working = asyncio.create_task(worker.run())
    await until(lambda: worker.why_unready is None)
    try:
        yield loom.Client(store)
    finally:
        worker.stop()
        await working


@pytest.mark.parametrize(("job", "arguments"), [(ship, ["a"]), (read_pid, [])], ids=["thread", "process"])
async def test_a_short_shortage_costs_a_job_no_attempt(job, arguments):
    """Each job has a single attempt."""
    async with open_client() as client:
        with refusing_threads() as refused:
            execution = await client.start(job, *arguments)
            await until(lambda: len(refused) >= 2, within_s=10)

        await execution.result()

    assert shipped == arguments


@pytest.mark.parametrize("job", [ship, ship_from_loop])
async def test_an_attempt_that_was_refused_never_runs(job, monkeypatch):
    """The next job's thread used to find the refused call, and shipped an order that had been undone."""
    monkeypatch.setattr(step_threads, "SHORTAGE_S", 0)
    async with open_client() as client:
        with refusing_threads(), pytest.raises(Exception, match="can't start new thread: raise the limit"):
            await (await client.start(job, "refused")).result()

        await (await client.start(job, "next")).result()

    assert shipped == ["next"]


def test_refusals_use_up_none_of_a_workers_threads():
    """Both calls wait for each other, so they need both threads."""
    threads, both = StepThreads(2), threading.Barrier(2)
    with refusing_threads():
        for _ in range(3):
            with pytest.raises(NoThreadError):
                threads.submit(both.abort)

    pair = [threads.submit(both.wait, 30) for _ in range(2)]

    assert sorted(call.result(30) for call in pair) == [0, 1]
    threads.shutdown()


def test_a_hung_thread_is_replaced_after_the_shortage():
    """The replacement is refused at first. The call that has met the limit must not pass for an idle thread."""
    threads, first, hang = StepThreads(1), threading.Event(), threading.Event()
    threads.submit(first.wait, 30)
    hung = threads.submit(hang.wait, 60)
    first.set()
    with refusing_threads():
        threads.grow_to(2)

    assert threads.submit(lambda: "served").result(30) == "served"
    assert not hung.done()
    hang.set()
    threads.shutdown()


async def test_a_programs_own_executor_stays():
    """It may have been sized on purpose."""
    loop = asyncio.get_running_loop()
    loop.set_default_executor(ThreadPoolExecutor(1, "own"))

    guard_default_executor(loop)

    assert (await asyncio.to_thread(threading.current_thread)).name == "own_0"


async def test_looms_own_blocking_calls_run_exactly_once_without_a_thread(tmp_path):
    """The loop has Python's executor, which keeps each refused call for its next thread."""
    calls, folder = [], Folder(tmp_path)
    with refusing_threads():
        await call_off_loop(lambda: calls.append("once"))
        await folder.delete("value")
        await folder.put("value", b"kept")

    await asyncio.to_thread(calls.append, "later")
    await asyncio.get_running_loop().shutdown_default_executor()

    assert calls == ["once", "later"]
    assert (tmp_path / "value").read_bytes() == b"kept"


async def test_a_write_that_sqlite_has_refused_is_never_committed(tmp_path):
    """Its caller has been told that nothing has happened."""
    file = open_file(tmp_path / "a.db", ["CREATE TABLE rows (name TEXT);"])
    with refusing_threads(), pytest.raises(StoreUnavailable, match="can't start new thread"):
        await file.write(lambda connection, _: connection.execute("INSERT INTO rows VALUES ('refused')"))

    await file.write(lambda connection, _: connection.execute("INSERT INTO rows VALUES ('next')"))

    rows = await file.read(lambda connection, _: [row["name"] for row in connection.execute("SELECT * FROM rows")])
    file.close()
    assert rows == ["next"]


def test_a_users_metrics_return_after_the_shortage():
    """Later scrapes used to wait for the thread that had never started."""
    metrics = UserMetrics([])
    with refusing_threads():
        assert metrics.collect() == []

    assert "python_info" in [metric.name for metric in metrics.collect()]
