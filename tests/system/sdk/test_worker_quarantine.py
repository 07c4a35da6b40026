"""A suspected crash looper runs alone in a child process whose exit is reported. The worker survives it."""

import asyncio
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from time import monotonic, sleep

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.model.parks import OperatorWait
from loom.worker.runner import Worker
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.doubles.store_stub import StoreStub
from tests.fixtures.doubles.twins import Twins
from tests.fixtures.sdk.codecs import Reversed
from tests.fixtures.sdk.quarantine import quarantine, read_head
from tests.fixtures.waiting import until

PROGRAM = '''
import asyncio, os, signal, sys, time
from pathlib import Path
import loom
from loom.worker.isolation import monitor
from loom.worker.isolation.memory import Memory

async def die() -> None:
    os.kill(os.getpid(), signal.SIGKILL)

async def spin() -> None:
    while True:
        pass

def hold_gil() -> None:
    sum(range(10**12))

def grow() -> None:
    """Run until the memory that the monitor sees is full."""
    taken = bytearray(os.urandom(1 << 20) * 64)
    Path("full").touch()
    time.sleep(3600)

async def linger() -> int:
    Path("lingers").touch()
    while not Path("enough").exists():
        await asyncio.sleep(0.05)
    return os.getpid()

async def work() -> int:
    return os.getpid()

STEPS = {step.__name__: step for step in (die, spin, hold_gil, grow, linger, work)}

@loom.workflow(strict=False)
async def run_step(ctx: loom.Context, step: str) -> int:
    try:
        return await ctx.step(step, STEPS[step])
    finally:
        Path("closed").touch()

async def die_late() -> None:
    await asyncio.sleep(1.5)
    os.kill(os.getpid(), signal.SIGKILL)

@loom.workflow
async def step_often(ctx: loom.Context) -> None:
    """It gets on while its step runs, so no owner is lost without progress."""
    async with asyncio.TaskGroup() as group:
        group.create_task(ctx.step("die_late", die_late))
        while True:
            await ctx.step("work", work)
            await ctx.sleep(0.1)

@loom.workflow
async def exit_process(ctx: loom.Context) -> None:
    os._exit(3)

@loom.hooks.on_failure
def tell(failure) -> None:
    with open("told", "a") as file:
        print(failure.kind, failure.execution_id, failure.error, file=file)

monitor.FAILED_DELAY_MS = 100
monitor.read_memory = lambda: Memory(limit=500 << 20, left=0 if Path("full").exists() else 100 << 20)

class Reversed:
    encode = decode = staticmethod(lambda data: data[::-1])

store = loom.Client(sys.argv[1], codec=Reversed()) if "coded" in sys.argv else sys.argv[1]
queue = Path.cwd().name
if "wanders" in sys.argv:
    os.makedirs("elsewhere", exist_ok=True)
    os.chdir("elsewhere")
if "once" in sys.argv and "LOOM_TRIAL" in os.environ:
    sys.exit("this program can't start twice")
loom.run_worker(store, [run_step, step_often, exit_process], queue=queue, ttl_ms=4_000, drain_ms=20_000)
'''


@pytest.fixture(scope="module")
def url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Start one Loom for all tests of this module and return its URL."""
    with loom_dev(tmp_path_factory.mktemp("loom")) as (_, output):
        yield output["url"]


@contextmanager
def run_worker(url: str, folder: Path, *words: str) -> Iterator[subprocess.Popen[bytes]]:
    """Run a worker in a process of its own. It isn't forked, because it notes how it was started."""
    program = folder / "program.py"
    program.write_text(PROGRAM)
    with (
        (folder / "log").open("w") as log,
        subprocess.Popen([sys.executable, program.name, url, *words], cwd=folder, stderr=log) as process,
    ):
        try:
            yield process
        finally:
            process.kill()
            sys.stderr.write((folder / "log").read_text())  # shown if the test fails


def await_file(path: Path) -> None:
    """Wait until the file exists."""
    deadline = monotonic() + 60
    while not path.exists():
        assert monotonic() < deadline, path
        sleep(0.05)


@pytest.mark.exhaustive(every=2)
@pytest.mark.parametrize(
    ("workflow", "args", "expected"),
    [
        ("run_step", ["die"], "the step die ended its process: killed, signal 9"),
        ("run_step", ["spin"], "the step spin was killed after 2."),
        ("run_step", ["hold_gil"], "the step hold_gil "),
        ("run_step", ["grow"], "the step grow was killed after growing to 1"),
        ("exit_process", [], "the workflow function ended its process: exit code 3"),
    ],
    ids=["killed", "blocked", "gil", "grown", "left"],
)
async def test_a_quarantined_execution_that_kills_its_process_spares_the_worker(
    url: str, tmp_path: Path, workflow: str, args: list[str], expected: str
):
    """I27: the way the process ended is recorded, and another execution in the worker is not affected."""
    async with loom.Client(url) as client:
        suspect = await quarantine(client, tmp_path, workflow, *args)
        with run_worker(url, tmp_path) as worker:
            neighbour = await client.start(loom.workflow_ref("run_step").options(queue=tmp_path.name), "linger")

            head = await until(partial(read_head, client.store, suspect), lambda head: head.failures)
            (tmp_path / "enough").touch()

            assert head.failure is not None
            assert head.failure.startswith(expected)
            assert ("the GIL" in head.failure and "--lease" in head.failure) == (args in (["spin"], ["hold_gil"]))
            assert await neighbour.result(timeout=30) == worker.pid


@pytest.mark.exhaustive
async def test_a_step_that_kills_two_workers_is_blocked_despite_progress(url: str, tmp_path: Path):
    """The log shows that two owners did not survive the step. The third worker runs it alone, survives,
    and blocks it.
    """
    async with loom.Client(url) as client:
        culprit = await client.start(loom.workflow_ref("step_often").options(queue=tmp_path.name))
        for _ in range(2):
            with run_worker(url, tmp_path) as worker:
                assert await asyncio.to_thread(worker.wait, 60) == -signal.SIGKILL
        with run_worker(url, tmp_path) as worker:
            head = await until(
                partial(read_head, client.store, culprit.id), lambda head: head.display_status == "blocked"
            )

            assert worker.poll() is None
        (wait,) = head.waits
        assert isinstance(wait, OperatorWait)
        assert re.fullmatch(r".* steps? die_late.* ended its process: killed, signal 9", wait.operator.reason)


async def test_a_harmless_quarantined_execution_completes_in_its_own_process(url: str, tmp_path: Path):
    """Its workers may have been killed from outside. The grant moves to the new process without a new claim."""
    async with loom.Client(url) as client:
        suspect = await quarantine(client, tmp_path, "run_step", "work")
        with run_worker(url, tmp_path) as worker:
            outcome = await client.outcome(suspect, timeout=60)

        head = await read_head(client.store, suspect)
        assert outcome.status == "completed"
        assert outcome.payload != worker.pid
        assert head.token.counter == 3


async def test_an_isolated_process_uses_the_codec_of_the_workers_client(url: str, tmp_path: Path):
    """Without it, the process couldn't read the input. Both processes close the client's connections."""
    async with loom.Client(url, codec=Reversed()) as client:
        suspect = await quarantine(client, tmp_path, "run_step", "work")
        with run_worker(url, tmp_path, "coded") as worker:
            assert await client.result(suspect, timeout=60) != worker.pid
            worker.terminate()
            assert await asyncio.to_thread(worker.wait, 60) == 0

    assert "Unclosed" not in (tmp_path / "log").read_text()


async def test_an_isolated_process_starts_in_the_folder_in_which_the_worker_started(url: str, tmp_path: Path):
    """The program was named by a relative path, and has changed its working directory since."""
    async with loom.Client(url) as client:
        suspect = await quarantine(client, tmp_path, "run_step", "work")
        with run_worker(url, tmp_path, "wanders") as worker:
            assert await client.result(suspect, timeout=30) != worker.pid


async def test_an_isolated_process_that_fails_to_start_is_not_counted(url: str, tmp_path: Path):
    """Failures count only once the workflow function has begun. The execution is retried later, and the
    log says why.
    """
    async with loom.Client(url) as client:
        suspect = await quarantine(client, tmp_path, "run_step", "work")
        with run_worker(url, tmp_path, "once"):
            head = await until(
                partial(read_head, client.store, suspect), lambda head: head.owner is None and head.token.counter == 3
            )

        assert (head.failures, head.claims_without_progress) == (0, 2)
        assert (head.not_before or 0) > head.status_at + 50_000
        assert (
            "couldn't run in a process of its own: this program ended its process: exit code 1"
            in (tmp_path / "log").read_text()
        )


async def test_a_stopping_worker_lets_its_isolated_process_finish_the_step(url: str, tmp_path: Path):
    """A deploy costs a quarantined execution no more than any other."""
    async with loom.Client(url) as client:
        suspect = await quarantine(client, tmp_path, "run_step", "linger")
        with run_worker(url, tmp_path) as worker:
            await asyncio.to_thread(await_file, tmp_path / "lingers")
            worker.terminate()
            await asyncio.to_thread(await_file, tmp_path / "closed")  # the isolated process has seen the signal
            (tmp_path / "enough").touch()
            code = await asyncio.to_thread(worker.wait, 30)

        head = await read_head(client.store, suspect)
        kinds = [event.kind async for event in client.events(suspect)]
        assert (code, head.display_status, head.failures, kinds[-1]) == (0, "runnable", 0, "STEP_COMPLETED")


async def test_workers_inside_other_programs_claim_no_quarantined_executions():
    """Running them alone starts the program again, which its author must have allowed."""
    store, polls = Twins(), []

    async def claim(call: c.ClaimRunnable) -> c.Claims:
        polls.append(call.quarantined)
        return await store.ask(call)

    worker = Worker(StoreStub(store, claim_runnable=claim), [idle], idle_ms=1)
    working = asyncio.create_task(worker.run())
    await (await loom.Client(store).start(idle)).result(timeout=30)
    worker.stop()
    await working

    assert set(polls) == {False}


@loom.workflow
async def idle(ctx: loom.Context) -> None:
    """Do nothing."""


async def test_the_failure_hook_hears_of_a_poison_execution(url: str, tmp_path: Path):
    """The store blocks it, so no worker ever runs it to its block."""
    async with loom.Client(url) as client:
        suspect = await quarantine(client, tmp_path, "exit_process")
        with run_worker(url, tmp_path):
            told = await until(lambda: (tmp_path / "told").exists() and (tmp_path / "told").read_text())

        assert told.startswith(f"blocked {suspect} the workflow function ended its process")
        assert (await client.describe(suspect)).state == "blocked"
