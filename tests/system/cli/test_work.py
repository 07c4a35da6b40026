import json
import signal
import subprocess
from collections.abc import Iterator
from pathlib import Path
from time import monotonic, sleep
from typing import Any

import pytest

from tests.fixtures import forking
from tests.fixtures.cli.processes import LOOM, PATIENCE_S, environ, loom, loom_dev, run_worker
from tests.fixtures.cli.shell import Shell
from tests.fixtures.ports import keepable_ports

BLOCKED = """
import asyncio
import time
from pathlib import Path
import loom

@loom.workflow
async def leaves_loop(ctx: loom.Context) -> None:
    await asyncio.sleep(1)

@loom.workflow
async def lingers(ctx: loom.Context) -> str:
    return await linger()

@loom.step
async def linger() -> str:
    begun = Path("begun")
    if not begun.exists():
        await asyncio.sleep(1)  # meanwhile the lease is renewed
        begun.touch()
        await asyncio.Event().wait()
    return "done"

@loom.workflow
async def blocks_worker(ctx: loom.Context) -> None:
    await ctx.step("block", block)

async def block() -> None:
    time.sleep(3600)

@loom.workflow
async def rests(ctx: loom.Context) -> None:
    await ctx.step("rest", rest)

async def rest() -> None:
    Path("resting").touch()
    await asyncio.Event().wait()

@loom.workflow
async def fails(ctx: loom.Context) -> None:
    raise ValueError("no luck")
"""


@pytest.fixture(scope="module")
def workflow_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Path, str]]:
    """Run `loom dev` in a folder with workflows; yield the folder and the URL."""
    folder = tmp_path_factory.mktemp("work")
    loom("new", "hello", cwd=folder)
    (folder / "odd.py").write_text(BLOCKED)
    with loom_dev(folder) as (_, announced):
        yield folder, announced["url"]


def test_a_first_workflow_needs_one_file_and_three_commands(tmp_path: Path) -> None:
    """`loom dev`, `loom run hello.py`, `loom start hello Ada --wait`. SIGTERM stops the worker."""
    loom("new", "hello", cwd=tmp_path)
    with (
        loom_dev(tmp_path) as (_, announced),  # a server that has seen no other worker
        forking.Popen([*LOOM, "run", "hello.py"], cwd=tmp_path, env=environ(LOOM_URL=announced["url"])) as worker,
    ):
        result = loom("start", "hello", "Ada", "--wait", cwd=tmp_path, LOOM_URL=announced["url"])
        worker.send_signal(signal.SIGTERM)

        assert worker.wait(PATIENCE_S) == 0

    assert (result.returncode, result.stdout) == (0, '"Hello, Ada!"\n')
    assert result.stderr == "", "without a terminal only the result is printed"


def test_run_start_prints_the_result_and_exits(workflow_server: tuple[Path, str]) -> None:
    """`loom new hello && loom run hello --start` completes a workflow."""
    folder, url = workflow_server

    result = loom("run", "hello", "--start", "Bob", "--json", "--queue", "one", cwd=folder, LOOM_URL=url)

    assert result.returncode == 0
    assert json.loads(result.stdout)["outcome"] == "Hello, Bob!"


@pytest.mark.parametrize(("workflow", "exit", "expected"), [("fails", 1, "no luck"), ("leaves_loop", 5, "ctx.sleep")])
def test_run_start_exits_by_the_final_status(
    workflow_server: tuple[Path, str], workflow: str, exit: int, expected: str
) -> None:
    """Failed is 1, blocked is 5. Code that is not replay-safe blocks, and the message names the alternative."""
    folder, url = workflow_server

    result = loom("run", f"odd:{workflow}", "--start", "--queue", workflow, cwd=folder, LOOM_URL=url)

    assert (result.returncode, result.stdout) == (exit, "")
    assert expected in result.stderr


async def test_run_of_a_missing_file_exits_with_2(
    shell: Shell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """No request is made before the workflows are found."""
    monkeypatch.chdir(tmp_path)

    result = await shell("run", "nothing.py")

    assert (result.exit, shell.urls) == (2, [])
    assert "no-target: no file nothing.py" in result.err


def test_run_start_lists_the_workflows_if_there_are_several(workflow_server: tuple[Path, str]) -> None:
    """The user has to name one."""
    folder, url = workflow_server

    result = loom("run", "odd.py", "--start", cwd=folder, LOOM_URL=url)

    assert result.returncode == 2
    assert "odd.py:leaves_loop, odd.py:lingers, odd.py:blocks_worker" in result.stderr


def test_run_start_without_a_server_exits_with_7(workflow_server: tuple[Path, str]) -> None:
    """It does so at once and suggests `loom dev`."""
    folder, _ = workflow_server

    result = loom("run", "hello", "--start", "--url", "http://127.0.0.1:9", cwd=folder)

    assert result.returncode == 7
    assert "loom dev" in result.stderr


def test_run_waits_for_a_server_that_starts_later(workflow_server: tuple[Path, str], tmp_path: Path) -> None:
    """The order does not matter. The worker prints that it waits, or it would look like one that works."""
    folder, _ = workflow_server
    (port,) = keepable_ports(1)
    url = f"http://127.0.0.1:{port}"

    with run_worker(folder, "hello.py", LOOM_URL=url) as worker:
        await_line(worker, "waiting for the server")
        with loom_dev(tmp_path, "--port", str(port)):
            result = loom("start", "hello", "Ada", "--wait", cwd=folder, LOOM_URL=url)

    assert result.stdout == '"Hello, Ada!"\n'


def await_line(process: subprocess.Popen[str], text: str) -> None:
    """Read the process's messages up to one that contains this text."""
    assert process.stderr is not None
    assert any(text in line for line in process.stderr)


@pytest.fixture
def lingering_execution(workflow_server: tuple[Path, str]) -> Iterator[tuple[Path, str]]:
    """Start an execution whose step never ends the first time."""
    folder, url = workflow_server
    (folder / "begun").unlink(missing_ok=True)
    yield folder, loom("start", "lingers", "--queue", "slow", cwd=folder, LOOM_URL=url).stdout.strip()
    (folder / "begun").unlink(missing_ok=True)


def await_file(path: Path) -> None:
    """Wait until the file exists."""
    deadline = monotonic() + PATIENCE_S
    while not path.exists():
        assert monotonic() < deadline, path
        sleep(0.05)


def test_a_restarted_named_worker_does_not_wait_for_its_old_lease(
    workflow_server: tuple[Path, str], lingering_execution: tuple[Path, str]
) -> None:
    """The lease lasts an hour. The lock on the name proves that its owner is dead."""
    folder, url = workflow_server
    words = ("odd.py", "--queue", "slow", "--lease", "1h", "--name", "ada")

    with run_worker(folder, *words, LOOM_URL=url) as first:
        await_file(folder / "begun")
        rival = loom("run", *words, cwd=folder, LOOM_URL=url, XDG_STATE_HOME=str(folder / "state"))
        first.kill()
        first.wait()
        with run_worker(folder, *words, LOOM_URL=url):
            result = loom("result", lingering_execution[1], "--timeout", "30s", cwd=folder, LOOM_URL=url)

    assert (result.returncode, result.stdout) == (0, '"done"\n')
    assert rival.returncode == 1
    assert "name-taken: the worker ada still runs" in rival.stderr


def test_run_cancels_and_logs_steps_that_exceed_the_drain_time(
    workflow_server: tuple[Path, str], lingering_execution: tuple[Path, str]
) -> None:
    """The execution can be claimed at once, and the step runs again."""
    folder, url = workflow_server

    with run_worker(folder, "odd.py", "--queue", "slow", "--drain", "500ms", LOOM_URL=url, LOOM_LOG="text") as worker:
        await_file(folder / "begun")
        worker.terminate()
        _, log = worker.communicate(timeout=PATIENCE_S)

    assert worker.returncode == 0
    assert "cancelled after the drain limit of 500 ms: 0/linger/0" in log
    head = loom("show", lingering_execution[1], "--json", cwd=folder, LOOM_URL=url)
    assert json.loads(head.stdout)["head"]["owner"] is None


def test_a_step_that_blocks_the_worker_does_not_harm_other_executions(workflow_server: tuple[Path, str]) -> None:
    """The process exits after a lease. Only the blocking execution's claim counts towards its quarantine."""
    folder, url = workflow_server

    def start(workflow: str) -> str:
        return loom("start", workflow, "--queue", "stuck", cwd=folder, LOOM_URL=url).stdout.strip()

    def head_of(execution: str) -> dict[str, Any]:
        return json.loads(loom("show", execution, "--json", cwd=folder, LOOM_URL=url).stdout)["head"]

    neighbour = start("rests")
    with run_worker(folder, "odd.py", "--queue", "stuck", "--lease", "3s", LOOM_URL=url) as worker:
        await_file(folder / "resting")
        culprit = start("blocks_worker")
        _, log = worker.communicate(timeout=PATIENCE_S)

    assert worker.returncode == 1
    assert f"step block of {culprit} blocks the worker's event loop" in log
    assert [(head["owner"], head["claims_without_progress"]) for head in map(head_of, (neighbour, culprit))] == [
        (None, 0),
        (None, 1),
    ]


@pytest.mark.parametrize(
    ("words", "expected"),
    [(("--concurrency", "0"), "positive"), (("--name", "a/b"), "not a name"), (("--lease", "1ms"), "250")],
)
def test_run_with_impossible_limits_exits_with_a_reason(
    workflow_server: tuple[Path, str], words: tuple[str, ...], expected: str
) -> None:
    """It exits at once and without a traceback."""
    folder, url = workflow_server

    result = loom("run", "hello", *words, cwd=folder, LOOM_URL=url)

    assert result.returncode in (1, 2)
    assert expected in result.stderr
    assert "Traceback" not in result.stderr
