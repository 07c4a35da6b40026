"""The table of mistakes. `strict` blocks each before its effect, and otherwise a warning names the line."""
# ruff: noqa: ASYNC230, D103, DTZ005, DTZ011, F841, RUF006 - these are the mistakes

import asyncio
import cProfile
import csv
import dataclasses
import datetime
import gc
import gzip
import importlib
import inspect
import io
import logging
import os
import random
import secrets
import shutil
import signal
import socket
import sqlite3
import subprocess
import sys
import threading
import time
import uuid
from contextlib import closing, suppress
from pathlib import Path

import pydantic
import pytest
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import ConsoleSpanExporter, SimpleSpanProcessor

import loom
from loom.kernel.text.events import why_blocked
from loom.stores.memory import MemoryEventStore
from loom.testing import Loom, run_virtually
from loom.worker.mistakes import findings
from tests.fixtures.served_store import run_worker

pytestmark = pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")

DAY = 24 * 3600
ledger = []


class World:
    """A folder, a database and a socket, which show every effect."""

    def __init__(self, folder):
        self.file = folder / "report"
        self.file.write_text("kept")
        self.opened = self.file.open("ab", buffering=0)
        self.database = sqlite3.connect(":memory:")
        self.database.execute("CREATE TABLE payments (cents)")
        self.socket, self.peer = socket.socketpair()
        self.peer.setblocking(False)
        self.client = loom.Client(MemoryEventStore())

    def insert(self):
        self.database.execute("INSERT INTO payments VALUES (1)")

    def is_untouched(self):
        with suppress(BlockingIOError):
            ledger.append(self.peer.recv(1))
        files = [each.read_bytes() for each in self.file.parent.iterdir()]
        return not ledger and not self.database.total_changes and files == [b"kept"]

    def close(self):
        for each in (self.opened, self.database, self.socket, self.peer):
            each.close()


@pytest.fixture(autouse=True)
def world(tmp_path, monkeypatch):
    ledger.clear()
    monkeypatch.setattr(findings, "_warned", {})
    monkeypatch.setattr(findings, "_untaken", [])
    with closing(World(tmp_path)) as world:
        yield world


@loom.step
async def pay(what="paid", seconds=0):
    ledger.append(what)
    await asyncio.sleep(seconds)


@loom.step
async def is_allowed():
    return False


@loom.step
async def decline():
    raise loom.Fatal("declined")


async def ask_twice():
    return await is_allowed() and await is_allowed()


async def pass_on():
    return is_allowed()


@dataclasses.dataclass
class Invoice:
    id: uuid.UUID = dataclasses.field(default_factory=uuid.uuid4)


class Receipt(pydantic.BaseModel):
    id: str = pydantic.Field(default_factory=lambda: uuid.uuid4().hex)


@loom.step
async def load_receipt() -> Receipt:
    return {}


# Each of these has its mistake in its first line.


async def step_as_condition(ctx, world):
    if is_allowed():
        await pay()


async def step_in_variable(ctx, world):
    allowed = is_allowed()
    await ctx.sleep(1)
    if allowed:
        await pay()


async def step_compared(ctx, world):
    if is_allowed() != "no":
        await pay()


async def steps_in_all(ctx, world):
    if all(is_allowed() for _ in range(2)):
        await pay()


async def step_in_text(ctx, world):
    await pay(f"allowed: {is_allowed()}"[:7])


async def step_passed_on(ctx, world):
    if await pass_on():
        await pay()


async def step_dropped(ctx, world):
    pay()


async def steps_dropped_in_list(ctx, world):
    [pay(each) for each in "ab"]


async def approval_as_condition(ctx, world):
    if ctx.approval("refund"):
        await pay()


async def approval_in_variable(ctx, world):
    approved = ctx.approval("refund")
    if approved:
        await pay()


async def helper_as_condition(ctx, world):
    if ask_twice(
        # over several lines
    ):
        await pay()


async def gather_dropped(ctx, world):
    asyncio.gather(ctx.sleep(DAY), is_allowed())


async def client_called(ctx, world):
    await world.client.start("ship@0")


async def child_dropped(ctx, world):
    ctx.run_child("invoice")


async def sleep_dropped(ctx, world):
    ctx.sleep(14 * DAY)


async def sleep_in_unused_variable(ctx, world):
    trial = ctx.sleep(14 * DAY)


async def receive_dropped(ctx, world):
    ctx.receive("approved", timeout=DAY)


async def sleep_of_asyncio_dropped(ctx, world):
    asyncio.sleep(DAY)


async def rows_written(ctx, world):
    with open(world.file, mode="w") as file:
        csv.writer(file).writerow("ab")


MISTAKES = {
    "socket": (lambda ctx, world: world.socket.sendall(b"x"), "a network call"),
    "sql": (lambda ctx, world: world.database.execute("INSERT INTO payments VALUES (1)"), "a database call"),
    "open": (rows_written, "a change of a file"),
    "open file": (lambda ctx, world: world.opened.write(b"x"), "a change of a file"),
    "write_text": (lambda ctx, world: world.file.write_text("x"), "a change of a file"),
    "gzip": (lambda ctx, world: gzip.open(world.file, "wb").close(), "a change of a file"),
    "copy": (lambda ctx, world: shutil.copy(__file__, world.file), "a change of a file"),
    "unlink": (lambda ctx, world: world.file.unlink(missing_ok=True), "a change of a file"),
    "subprocess": (lambda ctx, world: subprocess.call(["rm", "-f", world.file]), "a subprocess"),
    "system": (lambda ctx, world: os.system(f"rm -f {world.file}"), "a subprocess"),
    "thread": (lambda ctx, world: threading.Thread(target=int).start(), "a thread"),
    "now": (lambda ctx, world: datetime.datetime.now(), "ctx.now()"),
    "today": (lambda ctx, world: datetime.date.today(), "ctx.now()"),
    "time": (lambda ctx, world: time.time(), "ctx.now()"),
    "strftime": (lambda ctx, world: time.strftime("%F"), "ctx.now()"),
    "client": (client_called, "ctx.run_child"),
    "time.sleep": (lambda ctx, world: time.sleep(0), "await ctx.sleep"),
    "uuid4": (lambda ctx, world: uuid.uuid4(), "ctx.uuid()"),
    "default": (lambda ctx, world: Invoice(), "ctx.uuid()"),
    "random": (lambda ctx, world: random.random(), "ctx.random()"),
    "choice": (lambda ctx, world: random.choice("ab"), "ctx.random()"),
    "unseeded": (lambda ctx, world: random.Random(), "ctx.random()"),
    "secret": (lambda ctx, world: secrets.token_hex(), "a step for a secret"),
    "timestamp": (lambda ctx, world: ctx.sleep(1e12), "looks like a timestamp"),
    "timestamp as timeout": (lambda ctx, world: ctx.timeout(1.7e9), "looks like a timestamp"),
    **{
        each.__name__: (each, "write `await`")
        for each in (
            *(step_as_condition, step_in_variable, step_compared, steps_in_all, step_in_text, step_passed_on),
            *(step_dropped, steps_dropped_in_list, approval_as_condition, approval_in_variable, helper_as_condition),
            gather_dropped,
            *(child_dropped, sleep_dropped, sleep_in_unused_variable, receive_dropped, sleep_of_asyncio_dropped),
        )
    },
}


def make_order(action, world, strict=False, **options):
    @loom.workflow(strict=strict, **options)
    async def order(ctx):
        await is_allowed()
        if inspect.isawaitable(result := action(ctx, world)):
            await result
        await pay()
        await ctx.sleep(DAY)

    return order


async def read_end(env):
    """Return the status of the execution, or the reason of its block."""
    head = await env.until("o", "completed", "failed", "blocked")
    return use_slashes(why_blocked(head.waits) or head.display_status)


def use_slashes(text):
    """On Windows, only the paths that Loom takes from a traceback have forward slashes."""
    return text.replace(os.sep, "/")


def run(workflow, *others, **options):
    async def scenario():
        async with Loom() as env:
            env.work(workflow, *others, warm=None, **options)
            await env.client.start(workflow.options(id="o"))
            return await read_end(env)

    return run_virtually(scenario)


def name_line(action, offset=1):
    return f"{use_slashes(__file__)}:{action.__code__.co_firstlineno + (action.__name__ != '<lambda>') * offset} in "


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(("action", "fix"), MISTAKES.values(), ids=MISTAKES)
def test_strict_blocks_before_the_effect(action, fix, world):
    reason = run(make_order(action, world, strict=True))

    assert name_line(action) in reason
    assert fix in reason
    assert world.is_untouched()


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(("action", "fix"), MISTAKES.values(), ids=MISTAKES)
def test_without_strict_one_warning_names_the_line(action, fix, world, caplog):
    assert run(make_order(action, world)) == "completed"

    (warning,) = [each.message for each in caplog.records if each.name == "loom.worker.mistakes"]
    assert use_slashes(warning).startswith(name_line(action))
    assert fix in warning


async def pipeline(ctx, world):
    pending = None
    for _ in range(2):
        if pending:
            await asyncio.gather(pending)
        pending = is_allowed()
    optional = is_allowed() if world else None
    waiting = is_allowed()
    waiting = [waiting]
    while waiting:
        await waiting.pop()
    timer = ctx.sleep(5)
    [].extend(map(ctx.sleep, [1, 2]))
    done, _ = await ctx.wait([pending, timer, *([optional] if optional else [])])
    return timer in done and done[0] is timer


async def leave_coroutines(ctx, world):
    for each in [ask_twice(), ask_twice()]:
        await ctx.sleep(DAY)
        return await each


async def allow_on_purpose(ctx, world):
    with ctx.unchecked():
        time.monotonic(), world.insert()
        is_allowed()


async def start_without_waiting(ctx, world):
    ctx.emit("begun")
    await ctx.start_child(loom.workflow_ref("ship").options(on_parent_close="abandon"))
    asyncio.create_task(is_allowed())


def log_to_file(ctx, world):
    with closing(logging.FileHandler(world.file)) as handler:
        handler.addFilter(lambda _: time.time())
        handler.handle(logging.makeLogRecord({}))


def import_late(ctx, world):
    with ctx.unchecked():
        (path := world.file.with_name("late.py")).write_text("import time; STARTED = time.time()")
    spec = importlib.util.spec_from_file_location("late", path)
    spec.loader.exec_module(importlib.util.module_from_spec(spec))


def collect(ctx, world):
    def rows():
        try:
            yield
        finally:
            world.insert()

    cycle = [rows()]
    next(cycle[0]), cycle.append(cycle)
    del cycle
    gc.collect(1)


def get_signal(ctx, world):
    before = signal.signal(signal.SIGTERM, lambda *_: world.insert())
    try:
        signal.raise_signal(signal.SIGTERM)
    finally:
        signal.signal(signal.SIGTERM, before)


RIGHT = {
    "ctx": lambda ctx, world: (ctx.now(), ctx.uuid(), ctx.random().choice("ab"), random.Random(7).random()),
    "read": lambda ctx, world: (world.file.read_text(), open(Path(world.file.parent, "report")).close()),
    "print": lambda ctx, world: (sys.stdout.write(""), io.StringIO().write("x"), "ab".replace("a", "b")),
    "clock of a library": lambda ctx, world: gzip.compress(b"x", mtime=None),
    "given time": lambda ctx, world: time.strftime("%F", time.gmtime(0)),
    "recorded default": lambda ctx, world: load_receipt(),
    "long sleep": lambda ctx, world: ctx.sleep(datetime.timedelta(days=20_000)),
    **{
        each.__name__: each
        for each in (
            *(pipeline, leave_coroutines, allow_on_purpose, start_without_waiting),
            *(log_to_file, import_late, collect, get_signal),
        )
    },
}


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("action", RIGHT.values(), ids=RIGHT)
def test_right_code_causes_no_finding(action, world):
    assert run(make_order(action, world, strict=True)) == "completed"
    assert findings.take_warnings() == []


@pytest.mark.parametrize("target", [".", "stamps"])
def test_library_beside_the_users_code_may_read_the_clock(world, target):
    """That is where `pip install --target` puts it. The target may have the library's name."""
    (record := world.file.parent / target / "stamps-1.dist-info").mkdir(parents=True)
    (record / "RECORD").write_text("stamps.py,,\n")
    names = {"__name__": "stamps", "__file__": str(record.with_name("stamps.py"))}
    exec("import time\ndef stamp(ctx, world): time.time()", names)

    assert run(make_order(names["stamp"], world, strict=True)) == "completed"


def test_tracing_causes_no_finding_and_hides_none(world):
    provider = TracerProvider(shutdown_on_exit=False)
    exporter = ConsoleSpanExporter(out=world.opened, formatter=lambda span: b"span")
    provider.add_span_processor(SimpleSpanProcessor(exporter))
    trace = provider.get_tracer("shop").start_as_current_span

    assert run(make_order(trace("work")(pipeline), world, strict=True)) == "completed"
    assert b"span" in world.file.read_bytes()
    assert "a database call" in run(make_order(trace("work")(clean_up), world, strict=True))


async def try_again(ctx, world):
    for _ in range(3):
        with suppress(BaseException):
            world.insert()


async def clean_up(ctx, world):
    try:
        world.insert()
    finally:
        world.insert()
        await pay()


async def go_on_in_another_task(ctx, world):
    async def note():
        ledger.append("unseen by the watcher")

    await asyncio.gather(clean_up(ctx, world), note())


async def clean_up_at_a_park(ctx, world):
    try:
        await ctx.sleep(DAY)
    finally:
        world.insert()


@pytest.mark.parametrize("action", [try_again, clean_up, go_on_in_another_task, clean_up_at_a_park])
def test_nothing_gets_past_a_block(action, world):
    assert "a database call" in run(make_order(action, world, strict=True))
    assert world.is_untouched()
    assert (sys.getprofile(), sys.gettrace()) == (None, None)


def deploy(old, new, *others, after):
    """Return the end of an execution that begins with the old code."""

    async def scenario():
        async with Loom() as env:
            worker = env.work(old, *others)
            await env.client.start(old.options(id="o"))
            await env.until("o", after)
            await env.stop(worker)
            env.work(new, *others, warm=None)
            if after == "blocked":
                await env.client.resume("o")
            return await read_end(env)

    return run_virtually(scenario)


def test_fixed_code_repeats_no_step(world):
    """The block records both the step that has just ended and the one that still runs."""

    def make(read_clock):
        async def action(ctx, world):
            slow = pay("slow", 5)
            await pay("quick", 1)
            read_clock(ctx)
            await slow

        return make_order(action, world, strict=True)

    assert deploy(make(lambda _: time.time()), make(loom.Context.now), after="blocked") == "completed"
    assert ledger == ["slow", "quick", "paid"]


def test_resume_without_a_fix_blocks_again(world):
    order = make_order(clean_up, world, strict=True)

    assert "a database call" in deploy(order, order, after="blocked")
    assert world.is_untouched()


def test_resume_blocks_again_in_the_middle_of_a_batch(world):
    """The start of the second child is in the log, although no code has got past the mistake."""

    async def start(ctx):
        child = await ctx.start_child("ship")
        world.insert()
        return child

    order = make_order(lambda ctx, _: asyncio.gather(start(ctx), start(ctx)), world, strict=True)

    assert "a database call" in deploy(order, order, after="blocked")
    assert world.is_untouched()


def test_block_in_a_batch_of_outcomes_repeats_no_step(world):
    """Short children end together, while a step of their parent still runs."""

    @loom.workflow
    async def child(ctx): ...

    def make(read_clock):
        async def member(ctx):
            await ctx.run_child(child)
            read_clock(ctx)

        async def action(ctx, world):
            await ctx.run_child(child)
            await asyncio.gather(pay("slow", 15), ctx.map(member, [ctx] * 3))

        return make_order(action, world, strict=True)

    assert deploy(make(lambda _: time.time()), make(loom.Context.now), child, after="blocked") == "completed"
    assert ledger == ["slow", "paid"]


def test_turning_strict_on_only_blocks_at_new_lines(world):
    async def action(ctx, world):
        for _ in range(3):
            time.time()
            await ctx.sleep(DAY)
        uuid.uuid4()

    reason = deploy(make_order(action, world), make_order(action, world, strict=True), after="parked")

    assert name_line(action, 4) in reason


@pytest.mark.parametrize(("strict", "count"), [(False, 0), (True, 12), (None, 12)])
def test_ordinary_worker_only_watches_strict_workflows(strict, count):
    @loom.workflow(strict=strict)
    async def look(ctx):
        return ctx._commands.loop.watcher is not None

    async def scenario():
        async with Loom() as env, run_worker(env.memory, [look]):
            return [await (await env.client.start(look)).result() for _ in range(12)]

    assert sum(run_virtually(scenario)) == count


def test_profiler_keeps_its_place(world):
    with cProfile.Profile() as profile:
        run(make_order(pipeline, world, strict=True))

    assert pipeline.__code__ in [each.code for each in profile.getstats()]


def test_debugger_keeps_its_place(world):
    lines = set()

    def trace(frame, event, _):
        if frame.f_code is action.__code__:
            lines.add(frame.f_lineno - action.__code__.co_firstlineno)
            return trace

    def action(ctx, world):
        with suppress(BaseException):
            world.insert()
        return None

    sys.settrace(trace)
    try:
        assert "a database call" in run(make_order(action, world, strict=True))
        assert sys.gettrace() is trace
    finally:
        sys.settrace(None)
    assert lines >= {1, 2, 3}


# Failures that nobody awaits.


async def fail_in_task(ctx, world):
    asyncio.create_task(decline())


async def fail_in_list(ctx, world):
    [].append(decline())


@pytest.mark.parametrize("action", [fail_in_task, fail_in_list])
def test_unawaited_failure_is_named(action, world):
    order = make_order(action, world, strict=True)

    assert run(make_order(action, world)) == "completed"
    assert "nobody has awaited a call that failed (decline: Fatal)" in findings.take_warnings()[0]
    assert run(order).startswith(f"UnawaitedFailure at {name_line(decline.plain, 2)}")
    assert deploy(order, order, after="blocked") == "completed"


def test_failure_after_the_return_is_named():
    @loom.workflow(strict=True)
    async def order(ctx):
        [].append(decline())

    assert run(order).startswith("UnawaitedFailure")


async def fail_beside_a_caught_error(ctx, world):
    with suppress(loom.StepFailed):
        for each in [decline(), decline()]:
            await each


async def fail_after_a_race(ctx, world):
    async def late():
        await ctx.sleep(5)
        await decline()

    await ctx.wait([late()], timeout=1)


async def fail_unchecked(ctx, world):
    with ctx.unchecked():
        decline()
        asyncio.create_task(decline())


@pytest.mark.parametrize("action", [fail_beside_a_caught_error, fail_after_a_race, fail_unchecked])
def test_failure_that_is_left_on_purpose_does_not_block(action, world):
    assert run(make_order(action, world, strict=True)) == "completed"


# Bugs in steps.


@loom.step
async def send_mail():
    ledger.append("mail")
    return {}["id"]


@pytest.mark.parametrize(
    ("options", "end", "mails"),
    [
        ({}, "completed", 7),
        ({"strict": True}, f"send_mail: KeyError at {name_line(send_mail.plain, 3)}", 1),
        ({"strict": True, "on_bug": "fail"}, "completed", 1),
        ({"strict": True, "retry": loom.Retry(non_retryable=(KeyError,))}, "completed", 1),
    ],
)
def test_strict_does_not_retry_a_bug(options, end, mails, world):
    async def action(ctx, world):
        with suppress(loom.StepFailed):
            await send_mail()

    assert run(make_order(action, world, **{"retry": loom.Retry(7), **options})).startswith(end)
    assert ledger.count("mail") == mails
    assert len(findings.take_warnings()) == (mails > 1)


def test_strict_does_not_retry_a_bug_on_another_queue(world):
    routed = send_mail.options(queue="mail")
    order = make_order(lambda ctx, world: routed(), world, strict=True, retry=loom.Retry(7))

    async def scenario():
        async with Loom() as env:
            env.work(order, routed)
            await env.client.start(order.options(id="o"))
            await asyncio.sleep(DAY)

    run_virtually(scenario)

    assert ledger == ["mail"]


# Blocks without `strict`.


async def sleep_of_asyncio(ctx, world):
    await asyncio.sleep(1)


async def wait_for_ever(ctx, world):
    await asyncio.Event().wait()


async def block_in_a_library(ctx, world):
    await loom.step(shutil.copy).options(retry=loom.Retry(1, then="block"))("", "")


async def misuse_a_dataclass(ctx, world):
    loom.Retry(0)


async def await_another_loop(ctx, world):
    await asyncio.Future(loop=world.loop)


async def refund_after_another_loop(ctx, world):
    try:
        await asyncio.gather(is_allowed(), asyncio.Future(loop=world.loop))
    finally:
        await pay("refund")


async def swallow_another_loop(ctx, world):
    with suppress(Exception):
        await asyncio.Future(loop=world.loop)


async def run_another_loop(ctx, world):
    asyncio.run(ask_twice())


@pytest.mark.parametrize(
    ("action", "line", "words"),
    [
        (sleep_of_asyncio, 1, "use ctx.sleep"),
        (wait_for_ever, 1, "deadlock"),
        (block_in_a_library, 1, "FileNotFoundError"),
        (misuse_a_dataclass, 1, "invalid retry policy"),
        (await_another_loop, 1, "use a step"),
        (refund_after_another_loop, 2, "use a step"),
        (swallow_another_loop, 2, "use a step"),
        (run_another_loop, 1, "use a step"),
    ],
)
def test_block_names_the_users_line(action, line, words, world):
    with closing(asyncio.new_event_loop()) as world.loop:
        reason = run(make_order(action, world))

    assert name_line(action, line) in reason
    assert words in reason
    assert world.is_untouched()


def test_difference_names_the_users_line(world):
    async def added(ctx, world):
        await decline()

    reason = deploy(make_order(lambda *_: None, world), make_order(added, world), after="parked")

    assert reason.endswith(f"the code now has step 0/decline/0 at {name_line(added)}added `await decline()`")
