"""The tests that users write with `loom.testing`, and the page that describes them."""
# ruff: noqa: D103 - workflows and steps are named by what they do

from __future__ import annotations

import asyncio
import io
import json
import re
import socket
import sys
import threading
import zlib
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from pathlib import Path
from typing import Any

import pytest

import loom
from loom.stores.timer_store import MemoryTimerStore
from loom.testing import Deadlock, Loom, local_store, replay, run_virtually, virtual_time
from loom.testing.virtual_time import LoopClock
from loom_cli.frame.command import Server
from loom_cli.running import run as run_command
from tests.fixtures.paths import ROOT
from tests.fixtures.sdk.user_tests import run_pytest

PAGE = ROOT / "docs" / "workflows" / "testing.md"
YEAR_S = 365 * 24 * 3600


@loom.step
async def greet(name: str) -> str:
    return f"hello {name}"


@loom.workflow
async def hello(ctx: loom.Context, name: str) -> str:
    await ctx.sleep(60)
    return await greet(name)


def play(workflow: Any, *args: Any, **options: Any) -> Any:
    """Return the result of a workflow. `options` are those of its worker."""

    async def scenario() -> Any:
        async with Loom() as env:
            env.work(workflow, **options)
            return await (await env.client.start(workflow.options(id="w"), *args)).result()

    return run_virtually(scenario)


async def show(env: Loom, execution_id: str) -> str:
    """Return the output of `loom show ID --all --json`."""

    @asynccontextmanager
    async def connect(url: str) -> AsyncIterator[Server]:
        yield Server(store=env.memory, timers=MemoryTimerStore(LoopClock()))

    output = io.StringIO()
    await run_command(("show", execution_id, "--all", "--json"), connect, output, io.StringIO())
    return output.getvalue()


# --- the page ---------------------------------------------------------------------------------------------------------


def write_page(folder: Path) -> None:
    """Write each Python block of the page to the file that its first line names."""
    for name, text in re.findall(r"```python\n# (\S+)\n(.*?)```", PAGE.read_text("utf-8"), re.DOTALL):
        (folder / name).write_text(text)


def test_every_python_block_of_the_page_runs(tmp_path: Path):
    """docs/workflows/testing.md is true, also if pytest-asyncio runs all other async tests."""
    write_page(tmp_path)
    sys.modules.pop("orders", None)  # tests of commands load other files of this name into this process
    sys.path.insert(0, str(tmp_path))
    try:
        (tmp_path / "order-17.json").write_text(run_virtually(show_order))
    finally:
        sys.path.remove(str(tmp_path))
        del sys.modules["orders"]

    code, output = run_pytest(
        tmp_path, "-ppytest_asyncio.plugin", "--asyncio-mode=auto", *(path.name for path in tmp_path.glob("[tw]*.py"))
    )

    assert (code, "5 passed" in output) == (0, True), output
    assert PAGE.read_text("utf-8").count("```python") == len(list(tmp_path.glob("*.py")))


async def show_order() -> str:
    from orders import order  # type: ignore[import-not-found]  # the page's own module

    async with Loom() as env:
        env.work(order)
        await env.client.start(order.options(id="order-17"), "17")
        await env.until("order-17", "parked")
        return await show(env, "order-17")


def test_only_async_tests_can_have_the_fixture(tmp_path: Path):
    """They need no other plugin. In a sync test, workflows would never run."""
    (tmp_path / "conftest.py").write_text('pytest_plugins = ["loom.testing.fixtures"]')
    (tmp_path / "test_both.py").write_text("def test_sync(local_loom): ...\nasync def test_async(local_loom): ...")

    _, output = run_pytest(tmp_path)

    assert "1 failed, 1 passed" in output
    assert "a test with the fixture local_loom must be an async function" in output


SLEEPER = """
import asyncio, datetime, loom, pytest

pytestmark = pytest.mark.loom(start=datetime.datetime(2031, 1, 31, tzinfo=datetime.UTC))

@loom.workflow
async def order(ctx):
    return {}[ctx.now().year]

async def test_sleeps(local_loom):
    local_loom.work(order)
    await local_loom.client.start(order.options(id="o"))
    await asyncio.sleep(60)
"""


def test_the_summary_lists_a_block_that_a_test_has_slept_through(tmp_path: Path):
    """The key in its reason shows that the mark has set the time."""
    (tmp_path / "conftest.py").write_text('pytest_plugins = ["loom.testing.fixtures"]')
    (tmp_path / "test_sleeper.py").write_text(SLEEPER)

    code, output = run_pytest(tmp_path, "--strict-markers")

    assert code == 0
    assert re.search(r"blocked workflows =+\ntest_sleeper.py::test_sleeps: o is blocked: KeyError.*2031", output), (
        output
    )


# --- time -------------------------------------------------------------------------------------------------------------


def test_centuries_pass_at_once():
    """A wait sets one timer, however long it is."""

    @loom.workflow(strict=False)
    async def patient(ctx: loom.Context) -> int:
        for _ in range(5):
            await ctx.sleep(50 * YEAR_S)
        return ctx.now().year

    assert play(patient) == 2273


def test_deadlines_and_parents_end_executions():
    """The loop in the test does the work of both services: timeouts, ignored cancel requests, and orphans."""

    @loom.workflow
    async def endless(ctx: loom.Context) -> None:
        while True:
            try:
                await ctx.receive("never")
            except asyncio.CancelledError:
                await ctx.sleep(3600)

    @loom.workflow
    async def parent(ctx: loom.Context) -> None:
        await ctx.start_child(endless.options(on_parent_close="terminate"))

    async def scenario() -> list[str]:
        async with Loom() as env:
            env.work(endless, parent)
            await env.client.start(endless.options(id="late", timeout=60))
            await env.client.start(parent.options(id="parent"))
            await env.client.outcome("late")
            return [head.display_status async for head in env.client.list(workflow="endless")]

    assert run_virtually(scenario) == ["cancelled", "cancelled"]


def play_thread() -> Any:
    @loom.step(timeout=5, retry=None)
    def compute() -> str:
        threading.Event().wait(0.1)
        return "done"

    @loom.workflow
    async def compute_alone(ctx: loom.Context) -> str:
        return await compute()

    return play(compute_alone)


@contextmanager
def serve_late(data: bytes) -> Iterator[int]:
    """Yield the port of a server that sends `data` after 0.1 s of real time."""
    with socket.create_server(("127.0.0.1", 0)) as server:

        def answer() -> None:
            connection, _ = server.accept()
            threading.Event().wait(0.1)
            connection.sendall(data)
            connection.recv(1)  # until the client closes
            connection.close()

        thread = threading.Thread(target=answer)
        thread.start()
        yield server.getsockname()[1]
        thread.join()


def play_connection() -> Any:
    """Return the result of a step that asks a real server. The connection stays open during a long sleep."""
    streams: list[Any] = []

    @loom.step(timeout=5, retry=None)
    async def fetch(port: int) -> str:
        reader, writer = await asyncio.open_connection("127.0.0.1", port)
        streams.append(writer)
        try:
            return (await reader.readline()).decode()
        except asyncio.CancelledError:
            writer.close()
            raise

    @loom.workflow
    async def fetch_and_sleep(ctx: loom.Context, port: int) -> str:
        answer = await fetch(port)
        await ctx.sleep(YEAR_S)
        streams[0].close()
        return answer

    with serve_late(b"done\n") as port:
        return play(fetch_and_sleep, port)


def test_time_does_not_jump_while_a_thread_or_a_connection_works():
    """Otherwise every timeout of a step would be over at once."""
    assert play_thread() == "done"
    assert play_connection() == "done\n"


def test_jumps_over_threads_and_connections_are_detected(monkeypatch: pytest.MonkeyPatch):
    """Negative control for real work in steps."""
    monkeypatch.setattr(virtual_time, "_FOR_THREADS", ())
    monkeypatch.setattr(virtual_time, "QUIET_S", 0.0)

    for act in (play_thread, play_connection):
        with pytest.raises(loom.ExecutionFailed, match="took more than 5000 ms"):
            act()


# --- deadlocks --------------------------------------------------------------------------------------------------------


@loom.workflow
async def wait_for_approval(ctx: loom.Context) -> None:
    await ctx.receive("approval")


@loom.workflow
async def ask_a_stranger(ctx: loom.Context) -> None:
    await ctx.run_child("stranger")


@loom.workflow
async def misspell(ctx: loom.Context) -> None:
    raise KeyError("nmae")


@loom.workflow
async def hang(ctx: loom.Context) -> None:
    await ctx.step("hang", asyncio.Event().wait)


@pytest.mark.parametrize(
    ("workflow", "reason"),
    [
        (wait_for_approval, 'for the message "approval". Nothing happens until the message is sent.'),
        (ask_a_stranger, "no worker on queue 'default' runs 'stranger@0'"),
        (misspell, ": KeyError at "),
        (hang, "w has been running for a day without a new event"),
    ],
)
def test_a_test_that_waits_for_ever_gets_the_reason(workflow: Any, reason: str, monkeypatch: pytest.MonkeyPatch):
    """The exception comes out of the call that waits, so the test can go on."""
    monkeypatch.setattr(local_store, "HANGING_MS", 3600_000)

    async def scenario() -> str:
        async with Loom() as env:
            env.work(workflow)
            execution = await env.client.start(workflow.options(id="w"))
            with pytest.raises(Deadlock) as caught:
                await execution.result()
            return str(caught.value)

    assert reason in run_virtually(scenario)


def test_a_test_that_waits_for_something_else_gets_all_reasons():
    """No call to Loom could raise the exception."""

    async def scenario() -> None:
        async with Loom() as env:
            env.work(wait_for_approval)
            await env.client.start(wait_for_approval.options(id="w"))
            await asyncio.Event().wait()

    with pytest.raises(Deadlock, match=r"nothing is left to happen\. w has waited .* for the message"):
        run_virtually(scenario)


def test_loom_refuses_a_loop_with_real_time():
    """Its polls would never end there."""

    async def scenario() -> None:
        async with Loom():
            pass

    with pytest.raises(RuntimeError, match="use the fixture local_loom"):
        asyncio.run(scenario())


# --- crashes ----------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("crash_at", [1, 2, 3, "EXECUTION_SUSPENDED", "STEP_STARTED", "EXECUTION_COMPLETED"])
def test_a_workflow_has_the_same_result_after_a_crash(crash_at: int | str):
    """The worker claims the execution again when its lease is over."""
    assert play(hello, "ada", crash_at=crash_at) == "hello ada"


@pytest.mark.parametrize("crash_at", [4, "STEP_COMPLETE"])
def test_a_crash_that_does_not_happen_fails_the_test(crash_at: int | str):
    """The test would pass without having tested a crash."""
    with pytest.raises(AssertionError, match=f"no crash at {crash_at!r}: the worker has made 3 other writes"):
        play(hello, "ada", crash_at=crash_at)


# --- recorded event logs ----------------------------------------------------------------------------------------------


class Compressed:
    """A codec, as in docs/workflows/values.md."""

    def encode(self, data: bytes) -> bytes:
        return zlib.compress(data)

    def decode(self, data: bytes) -> bytes:
        return zlib.decompress(data)


def record_hello(path: Path, codec: Any = None, name: str = "ada", until: str = "completed") -> Path:
    """Record an execution of `hello` as soon as it has the status `until`."""

    async def scenario() -> str:
        async with Loom() as env:
            env.work(hello, codec=codec)
            client = loom.Client(env.memory, codec=codec)
            await client.start(hello.options(id="hello"), name)
            await env.until("hello", until)
            return await show(env, "hello")

    path.write_text(run_virtually(scenario))
    return path


def named_hello(function: Callable[..., Any]) -> Any:
    return loom.workflow(name="hello")(function)


@named_hello
async def greet_twice(ctx: loom.Context, name: str) -> list[str]:
    await ctx.sleep(60)
    return [await greet(name), await greet(name)]


@named_hello
async def greet_first(ctx: loom.Context, name: str) -> str:
    greeting = await greet(name)
    await ctx.sleep(60)
    return greeting


@named_hello
async def greet_another(ctx: loom.Context, name: str) -> str:
    await ctx.sleep(60)
    return await greet(name.upper())


def test_replay_accepts_code_that_can_continue(tmp_path: Path):
    """The same code, and code that only adds something at the end."""
    path = record_hello(tmp_path / "hello.json")

    replay(path, hello)
    replay(path, greet_twice, wait_for_approval)


@pytest.mark.parametrize(
    ("changed", "difference"),
    [
        (greet_first, "at event 2 the event log has wait 0/sleep/0, but the code now has step 0/greet/0"),
        (greet_another, "at event 4 the event log has step 0/greet/0, but .* with a different argument `name`"),
    ],
)
def test_replay_names_the_difference(tmp_path: Path, changed: Any, difference: str):
    """Negative control for compatible code: a worker would block these executions."""
    path = record_hello(tmp_path / "hello.json")

    with pytest.raises(loom.NonDeterminism, match=difference):
        replay(path, changed)


def test_replay_raises_a_bug_of_the_new_code(tmp_path: Path):
    """If the event log has later events, the bug is the cause of the difference."""

    @named_hello
    async def misspelt(ctx: loom.Context, name: str) -> str:
        return {"name": name}["nmae"]

    with pytest.raises(KeyError, match="nmae"):
        replay(record_hello(tmp_path / "hello.json", until="pending"), misspelt)
    with pytest.raises(loom.NonDeterminism) as caught:
        replay(record_hello(tmp_path / "hello.json", until="parked"), misspelt)
    assert isinstance(caught.value.__cause__, KeyError)


def test_replay_decodes_values_with_a_codec(tmp_path: Path):
    """Without it, the step would get other arguments."""
    path = record_hello(tmp_path / "hello.json", codec=Compressed())

    replay(path, hello, codec=Compressed())
    with pytest.raises(ValueError, match="pass the same `codec`"):
        replay(path, hello)


def test_replay_refuses_files_that_it_cannot_check(tmp_path: Path):
    """Another workflow, a part of an event log, other documents, and logs whose large values are in the store."""
    path = record_hello(tmp_path / "hello.json")
    document = json.loads(path.read_text())
    (tmp_path / "part.json").write_text(json.dumps({**document, "events": document["events"][1:]}))
    (tmp_path / "other.json").write_text("[]")

    with pytest.raises(ValueError, match="an event log of hello@0: pass this workflow and version"):
        replay(path, wait_for_approval)
    with pytest.raises(ValueError, match="lacks some events: record it with `loom show ID --all --json`"):
        replay(tmp_path / "part.json", hello)
    with pytest.raises(ValueError, match="isn't an event log"):
        replay(tmp_path / "other.json", hello)
    with pytest.raises(ValueError, match="event 1 has a value of more than 262,144 bytes, which the file lacks"):
        replay(record_hello(path, name="a" * 300_000), hello)


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_replay_reads_files_as_windows_saves_them(tmp_path: Path, encoding: str):
    """In Windows PowerShell, `>` writes UTF-16. The file is still checked."""
    path = record_hello(tmp_path / "hello.json", name="Tromsø")
    path.write_text(path.read_text("utf-8"), encoding, newline="\r\n")

    replay(path, hello)
    with pytest.raises(loom.NonDeterminism):
        replay(path, greet_first)
