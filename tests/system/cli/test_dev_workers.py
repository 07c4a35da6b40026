"""`loom dev FILE`: the server and a worker in one command."""

import os
import signal
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.fixtures.cli.processes import PATIENCE_S, loom, loom_dev

FLOW = """
import asyncio, os
from pathlib import Path
import loom

@loom.step
async def answer() -> str:
    {}

@loom.workflow
async def flow(ctx: loom.Context) -> str:
    return await answer()
"""
ENDLESS = "Path('pid').write_text(str(os.getpid())); await asyncio.Event().wait()"
HANGS_ONCE = "return 'next worker' if Path('pid').exists() else await hang()"
HANG = f"\nasync def hang() -> str:\n    {ENDLESS}\n"


@contextmanager
def dev(folder: Path) -> Iterator[Callable[..., str]]:
    """Run `loom dev flow.py`. Yield a function that runs a `loom` command on this server and returns its output."""
    words = ("flow.py", "--port", "0")
    with loom_dev(folder, *words, XDG_STATE_HOME=str(folder / "state")) as (process, announced):

        def run(*words: str) -> str:
            result = loom(*words, cwd=folder, LOOM_URL=announced["url"])
            assert result.returncode == 0, result.stderr
            return result.stdout.strip()

        yield run
        process.send_signal(signal.SIGTERM)
        assert process.wait(PATIENCE_S) == 0


def await_text(read: Callable[[], str], expected: str = "") -> str:
    """Wait until `read()` has returned this text, or any if none is expected. Return everything that was read."""
    ends_at, text = time.monotonic() + PATIENCE_S, ""
    while not text or expected not in text:
        assert time.monotonic() < ends_at, text
        text += read()
        time.sleep(0.05)
    return text


def read_pid(folder: Path) -> int:
    """Wait until a step has written the id of its process, and return it."""
    path = folder / "pid"
    return int(await_text(lambda: path.read_text() if path.exists() else ""))


def is_alive(pid: int) -> bool:
    """Return whether the process runs."""
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return False
    return True


def test_changed_code_continues_the_open_execution_at_once(tmp_path: Path) -> None:
    """The first worker's lease lasts a minute. The next worker shortens it, and runs the step in new code."""
    (tmp_path / "flow.py").write_text(FLOW.format(ENDLESS))

    with dev(tmp_path) as run:
        execution = run("start", "flow")
        old = read_pid(tmp_path)
        (tmp_path / "flow.py").write_text(FLOW.format("return 'new code'"))

        assert run("result", execution, "--timeout", "50s") == '"new code"'
        assert not is_alive(old)


def test_a_killed_worker_is_replaced_and_its_lease_is_not_awaited(tmp_path: Path) -> None:
    """The next worker has the same name, which proves that the first one is dead."""
    (tmp_path / "flow.py").write_text(FLOW.format(HANGS_ONCE) + HANG)

    with dev(tmp_path) as run:
        execution = run("start", "flow")
        os.kill(read_pid(tmp_path), signal.SIGKILL)

        assert run("result", execution, "--timeout", "50s") == '"next worker"'


def test_a_file_with_a_syntax_error_is_loaded_once_it_is_fixed(
    tmp_path: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    """The server runs meanwhile. The error may be in a module that the file imports."""
    (tmp_path / "flow.py").write_text("from parts import flow")
    (tmp_path / "parts.py").write_text("async def flow(:")

    with dev(tmp_path) as run:
        log = await_text(lambda: capfd.readouterr().err, "waiting until flow.py changes")
        execution = run("start", "flow")
        (tmp_path / "parts.py").write_text(FLOW.format("return 'fixed'"))

        assert run("result", execution, "--timeout", "50s") == '"fixed"'
    assert "SyntaxError" in log
    assert "loom_cli" not in log, "the traceback has only the user's files"


def test_a_worker_ends_when_loom_dev_is_killed(tmp_path: Path) -> None:
    """Otherwise it would go on with old code beside the worker of the next `loom dev`."""
    (tmp_path / "flow.py").write_text(FLOW.format(ENDLESS))
    words = ("flow.py", "--port", "0")
    with loom_dev(tmp_path, *words, XDG_STATE_HOME=str(tmp_path / "state")) as (process, announced):
        loom("start", "flow", cwd=tmp_path, LOOM_URL=announced["url"])
        worker = read_pid(tmp_path)
        process.kill()
        process.wait(PATIENCE_S)

        ends_at = time.monotonic() + PATIENCE_S
        while is_alive(worker):
            assert time.monotonic() < ends_at
            time.sleep(0.05)


def test_workers_need_an_event_store(tmp_path: Path) -> None:
    """`--only` can leave it out, and the worker would wait for it forever."""
    result = loom("dev", "flow.py", "--port", "0", "--only", "timers", cwd=tmp_path)

    assert result.returncode == 2
    assert "add --only event-store" in result.stderr
