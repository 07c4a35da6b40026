"""Nothing of one job reaches another: no transaction, no Sentry scope, no state of the process, and no result."""
# ruff: noqa: D103, T201 - jobs are named by what they do, and their output is a subject

import asyncio
import contextlib
import contextvars
import importlib
import io
import os
import subprocess
import sys
import threading
from functools import partial
from os import chdir
from types import SimpleNamespace
from unittest import mock

import click
import dotenv
import pytest
import sentry_sdk
import sqlalchemy as sa
from django.core.management.base import BaseCommand
from sqlalchemy.orm import scoped_session, sessionmaker

import loom
from loom.client import running_step
from loom.worker.attempts.attempts import Attempts, call_and_pack
from loom.worker.step_calls import process_state, scopes, sessions
from loom.worker.step_calls.process_state import ProcessGuard
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import on_loom

PATIENCE_S = 60


async def finish(env, job, *args):
    """Run one execution until it has ended or blocked, and return its status."""
    execution = await env.client.start(job, *args)
    await asyncio.sleep(100)
    return (await env.client.get(execution.id)).display_status


# --- sessions ---------------------------------------------------------------------------------------------------------


class Shop:
    """A database in which a transaction that stays open makes the next writer fail at once."""

    def __init__(self, engine, scopefunc=None, **options):
        self.engine = engine
        self.session = scoped_session(sessionmaker(engine, **options), scopefunc)

    def insert(self, who):
        self.session.execute(sa.text("INSERT INTO credits VALUES (:who)"), {"who": who})

    def credit(self, who):
        self.insert(who)
        if who == "fraud":
            raise loom.Fatal("refused")
        if who == "flaky" and loom.this_step().attempt < 3:
            raise ConnectionError
        if who != "dry run":
            self.session.commit()

    def list_rows(self):
        with self.engine.connect() as connection:
            return connection.scalars(sa.text("SELECT who FROM credits")).all()


@pytest.fixture
def engine(tmp_path):
    engine = sa.create_engine(f"sqlite:///{tmp_path}/shop.db", connect_args={"timeout": 0})
    with engine.begin() as connection:
        connection.execute(sa.text("CREATE TABLE credits (who text)"))
    yield engine
    engine.dispose()


def make_credit(shop, kind):
    def in_thread(who: str) -> None:
        shop.credit(who)

    async def on_loop(who: str) -> None:
        shop.credit(who)

    async def to_thread(who: str) -> None:
        await asyncio.to_thread(shop.credit, who)

    return loom.job({"in thread": in_thread, "on loop": on_loop, "to thread": to_thread}[kind])


@pytest.mark.parametrize("kind", ["in thread", "on loop", "to thread"])
@pytest.mark.parametrize("options", [{}, {"close_resets_only": False}, {"scopefunc": lambda: "one app context"}])
@on_loom
async def test_no_job_commits_the_rows_of_another_attempt(env, engine, kind, options):
    shop = Shop(engine, **options)
    env.work(credit := make_credit(shop, kind), concurrency=1)

    for who in ("fraud", "ada", "dry run", "flaky", "bob"):
        await finish(env, credit, who)
        assert engine.pool.checkedout() == 0

    assert shop.list_rows() == ["ada", "flaky", "bob"]


@on_loom
async def test_a_hook_may_commit_the_session_of_its_attempt(env, engine):
    shop = Shop(engine)

    @contextlib.contextmanager
    def commit():
        yield
        shop.session.commit()

    env.work(credit := make_credit(shop, "in thread"), concurrency=1)
    with mock.patch.object(scopes, "HOOKS", [commit]):
        await finish(env, credit, "fraud")
        await finish(env, credit, "dry run")

    assert shop.list_rows() == ["dry run"]


@on_loom
async def test_async_jobs_at_the_same_time_neither_commit_nor_roll_back_each_other(env, engine):
    shop = Shop(engine)

    @loom.step
    async def insert(who: str) -> None:
        shop.insert(who)

    @loom.job
    async def slow(who: str) -> None:
        await insert(who)  # a step that the job calls shares its session
        await asyncio.sleep(2)
        if who != "fraud":
            shop.session.commit()

    @loom.job
    async def other() -> None:
        shop.session.commit()
        shop.session.execute(sa.text("SELECT 1"))

    env.work(slow, other)
    for who in ("fraud", "ada"):
        await env.client.start(other.options(delay=1))
        await finish(env, slow, who)

    assert shop.list_rows() == ["ada"]


@pytest.mark.parametrize(("fails", "rows"), [(False, ["debit", "credit"]), (True, [])])
@on_loom
async def test_a_task_that_outlives_its_job_commits_all_its_rows_or_none(env, engine, fails, rows):
    shop, tasks = Shop(engine), []

    async def transfer():
        shop.insert("debit")
        await asyncio.sleep(2)
        shop.insert("credit")
        with contextlib.closing(shop.session()) as session:
            session.commit()

    @loom.job
    async def hurry() -> None:
        tasks.append(asyncio.create_task(transfer()))
        await asyncio.sleep(1)
        if fails:
            raise loom.Fatal("refused")

    env.work(hurry)
    await finish(env, hurry)

    assert shop.list_rows() == rows
    assert ("let the step wait for all its tasks" in str(tasks[0].exception())) is fails


@on_loom
async def test_a_thread_that_outlives_its_job_keeps_its_transaction(env, engine):
    shop, tasks = Shop(engine), []
    has_begun, may_go_on = threading.Event(), threading.Event()

    def transfer():
        shop.insert("debit")
        has_begun.set()
        may_go_on.wait(PATIENCE_S)
        shop.insert("credit")
        with contextlib.closing(shop.session()) as session:
            session.commit()

    @loom.job
    async def hurry() -> None:
        tasks.append(asyncio.create_task(asyncio.to_thread(transfer)))
        await asyncio.to_thread(has_begun.wait, PATIENCE_S)

    env.work(hurry)
    await (await env.client.start(hurry)).result()
    may_go_on.set()
    await asyncio.gather(*tasks, return_exceptions=True)

    assert shop.list_rows() == ["debit", "credit"]


def test_outside_a_step_a_thread_keeps_its_session(engine):
    sessions.separate_sessions()
    shop = Shop(engine)

    assert shop.session() is shop.session()
    assert shop.session() is vars(shop.session)["registry"]()


@pytest.mark.parametrize("is_async", [False, True])
@on_loom
async def test_each_attempt_has_its_own_scope_in_sentry(env, is_async):
    def tag(name: str) -> list:
        sentry_sdk.set_tag(name, "customer")
        return list(sentry_sdk.get_isolation_scope()._tags)

    async def tag_on_loop(name: str) -> list:
        return tag(name)

    with sentry_sdk.isolation_scope(), mock.patch.dict(sentry_sdk.get_isolation_scope()._tags, clear=True):
        env.work(job := loom.job(tag_on_loop if is_async else tag), concurrency=1)
        await (await env.client.start(job, "ada")).result()

        assert await (await env.client.start(job, "bob")).result() == ["bob"]


# --- the process ------------------------------------------------------------------------------------------------------


@pytest.fixture
def folder(tmp_path, monkeypatch):
    """A working directory, and an environment, that the test may change."""
    (tmp_path / "ada").mkdir()
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(process_state, "_assigned", {})
    with mock.patch.dict(os.environ):
        yield tmp_path


def enter(manager):
    with manager:
        pass


def swallow(customer):
    with contextlib.suppress(Exception):
        os.chdir(customer)


CHANGES = {
    "chdir": lambda customer: os.chdir(customer),
    "contextlib.chdir": lambda customer: enter(contextlib.chdir(customer)),
    "swallowed": swallow,
    "imported by name": lambda customer: chdir(customer),
    "patch.dict": lambda customer: enter(mock.patch.dict(os.environ, TENANT=customer)),
    "clear": lambda customer: os.environ.clear(),
}


@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize("change", CHANGES)
@on_loom
async def test_a_job_blocks_before_it_changes_the_process(env, folder, change, is_async):
    def export(customer: str) -> None:
        CHANGES[change](customer)

    async def export_on_loop(customer: str) -> None:
        export(customer)

    variables = dict(os.environ)
    env.work(job := loom.job(export_on_loop if is_async else export))

    assert await finish(env, job.options(id="export"), "ada") == "blocked"
    assert "give it `process=True`" in (await env.client.why("export")).sentence
    assert os.getcwd() == str(folder)
    assert dict(os.environ) == variables


def set_for_a_while():
    os.environ["QUIET"] = "1"
    del os.environ["QUIET"]


def import_settings():
    with open("shop_settings.py", "w") as file:
        file.write("import os\nos.environ['SHOP_HOME'] = 'a first value'\nos.environ['SHOP_HOME'] = os.getcwd()")
    importlib.invalidate_caches()
    importlib.import_module("shop_settings")
    del sys.modules["shop_settings"]


def extend_for_a_while():
    path = os.environ["PATH"]
    os.environ["PATH"] = f"{path}:tools"
    os.environ["PATH"] = path


HARMLESS = {
    "computed": lambda: os.environ.update(THREADS=str(os.cpu_count())),
    "put back": extend_for_a_while,
    "constant": lambda: os.environ.__setitem__("TOKENIZERS_PARALLELISM", "false"),
    "default": lambda: os.environ.setdefault("SHOP_SETTINGS", "shop.settings"),
    "library": lambda: dotenv.load_dotenv(stream=io.StringIO("SHOP_URL=db")),
    "import": import_settings,
    "cleanup": set_for_a_while,
    "same value": lambda: os.environ.update(PATH=os.environ["PATH"]),
    "same directory": lambda: os.chdir(os.getcwd()),
    "fork": lambda: subprocess.run([sys.executable, "-S", "-c", ""], preexec_fn=lambda: os.chdir("ada"), check=True),
}


@pytest.mark.parametrize("change", HARMLESS)
@on_loom
async def test_a_change_that_is_the_same_for_all_jobs_goes_on(env, folder, change):
    @loom.job(retry=None)
    def export() -> None:
        HARMLESS[change]()

    await work_beside_a_stranger(env, export)

    assert [await finish(env, export), await finish(env, export)] == ["completed", "completed"]


@loom.job
async def stranger() -> None:
    await asyncio.sleep(100_000)


async def work_beside_a_stranger(env, *jobs):
    env.work(stranger, *jobs)
    await env.client.start(stranger)
    await asyncio.sleep(1)


ASSIGNMENTS = {
    "item": lambda customer: os.environ.__setitem__("TENANT", customer),
    "update": lambda customer: os.environ.update(TENANT=customer),
    "library": lambda customer: dotenv.load_dotenv(stream=io.StringIO(f"TENANT={customer}"), override=True),
}


@pytest.mark.parametrize("is_alone", [False, True])
@pytest.mark.parametrize("way", ASSIGNMENTS)
@on_loom
async def test_a_variable_only_gets_a_different_value_while_no_other_attempt_runs(env, folder, way, is_alone):
    @loom.job
    def export(customer: str) -> None:
        ASSIGNMENTS[way](customer)

    env.work(export) if is_alone else await work_beside_a_stranger(env, export)

    assert await finish(env, export, "ada") == "completed"
    assert await finish(env, export, "ada") == "completed"
    assert await finish(env, export, "bob") == ("completed" if is_alone else "blocked")
    assert os.environ["TENANT"] == ("bob" if is_alone else "ada")


@pytest.mark.parametrize("customers", [("ada", "bob"), ("default", "ada"), ("ada", "default")])
@on_loom
async def test_no_job_sees_the_value_of_a_job_that_began_later(env, folder, customers):
    os.environ["TENANT"] = "default"
    seen = []

    @loom.job
    async def upload(customer: str) -> None:
        os.environ["TENANT"] = customer
        await asyncio.sleep(5)
        seen.append(os.environ["TENANT"])

    env.work(upload)
    await env.client.start(upload, customers[0])
    await asyncio.sleep(1)

    assert await finish(env, upload, customers[1]) == "blocked"
    assert seen == [customers[0]]


async def finish_two(env, job):
    env.work(job)
    await env.client.start(job, "ada")
    await asyncio.sleep(1)
    return await finish(env, job, "bob")


class Tee(io.TextIOBase):
    """A stream that passes its text on."""

    def __init__(self, stream):
        self.stream = stream

    def write(self, text):
        return self.stream.write(text)


def print_through_a_tee(customer):
    with contextlib.redirect_stdout(Tee(sys.stdout)):
        print(customer)


def print_after_silence(customer):
    with contextlib.redirect_stdout(None):
        print("chatter", flush=True)
    print(customer)


def print_to_stderr(customer):
    with contextlib.redirect_stderr(sys.stdout):
        print(customer, file=sys.stderr)


def print_as_django(customer):
    BaseCommand(no_color=True).stdout.write(customer)


@pytest.mark.parametrize(
    "show", [print, click.echo, print_as_django, print_through_a_tee, print_after_silence, print_to_stderr]
)
@on_loom
async def test_a_redirect_only_captures_the_output_of_its_own_block(env, capsys, show):
    reports, stream = [], sys.stdout

    @loom.job
    async def report(customer: str) -> None:
        with contextlib.redirect_stdout(io.StringIO()) as output:
            await asyncio.sleep(2)
            await asyncio.to_thread(show, customer)
            await asyncio.sleep(2)
        reports.append(output.getvalue())

    asyncio.get_running_loop().call_later(1.5, print, "application")
    await finish_two(env, report)

    assert reports == ["ada\n", "bob\n"]
    assert capsys.readouterr().out == "application\n"
    assert sys.stdout is stream


@on_loom
async def test_a_job_blocks_if_its_redirect_has_missed_the_output_of_a_new_thread(env):
    reports = []

    @loom.job
    def report() -> None:
        with contextlib.redirect_stdout(io.StringIO()) as output:
            thread = threading.Thread(target=contextvars.Context().run, args=(print, "a line"))
            thread.start()
            thread.join()
        reports.append(output.getvalue())

    env.work(report)

    assert await finish(env, report) == "blocked"
    assert reports == []


def test_a_process_takes_back_every_change_that_no_import_has_made(folder):
    process_state.guard_process_state()
    os.environ.update(KEPT="old", REMOVED="old")
    before = dict(os.environ)
    guard = process_state.RestoringGuard("export", enter)

    token = running_step.RUNNING_STEP.set(SimpleNamespace(_process_guard=guard))
    os.environ.update(KEPT="new", ADDED="constant")
    del os.environ["REMOVED"]
    import_settings()
    running_step.RUNNING_STEP.reset(token)
    guard.restore()

    assert dict(os.environ) == {**before, "SHOP_HOME": str(folder)}


@pytest.mark.parametrize("has_conveyor", [False, True])
@pytest.mark.parametrize(("workers", "status"), [(1, "completed"), (2, "blocked")])
@on_loom
async def test_a_concurrency_of_one_allows_the_change_in_the_only_worker_of_a_process(
    env, folder, workers, status, has_conveyor
):
    @loom.job
    def export(customer: str) -> None:
        os.chdir(customer)

    for _ in range(workers):
        env.work(export, concurrency=1)._has_conveyor = has_conveyor

    assert await finish(env, export, "ada") == status


@loom.job(process=True)
def export_alone(customer: str) -> None:
    os.chdir(customer)


@on_loom
async def test_a_job_with_a_process_goes_on_in_a_test_that_runs_it_in_a_thread(env, folder):
    env.work(export_alone)

    assert await finish(env, export_alone, "ada") == "completed"


@on_loom
async def test_a_workflow_that_is_not_strict_goes_on(env, folder):
    @loom.workflow(strict=False)
    async def export(ctx: loom.Context) -> None:
        await ctx.step("enter", lambda: os.chdir("ada"))

    env.work(export)

    assert await finish(env, export) == "completed"


# --- results ----------------------------------------------------------------------------------------------------------


@on_loom
async def test_a_thread_may_reuse_the_list_that_it_has_returned(env):
    """The event loop only continues when the thread has changed the list."""
    rows, has_reused = [], threading.Event()

    @loom.job
    def export(customer: str) -> list[str]:
        rows[:] = [customer]
        return rows

    def reuse():
        rows[:] = ["bob"]
        has_reused.set()

    def wait_for_reuse(call):
        call.add_done_callback(lambda _: reuse())
        has_reused.wait(PATIENCE_S)
        return wrap_future(call)

    wrap_future = asyncio.wrap_future
    env.work(export)._has_conveyor = False  # its tasks wait for their threads in another way
    with mock.patch("asyncio.wrap_future", wait_for_reuse):
        assert await (await env.client.start(export, "ada")).result() == ["ada"]


@on_loom
async def test_an_async_job_may_reuse_the_list_that_another_has_returned(env):
    rows, go = [], asyncio.Event()

    @loom.job
    async def export(customer: str) -> list[str]:
        await go.wait()
        rows[:] = [customer]
        return rows

    env.work(export)
    executions = [await env.client.start(export, customer) for customer in ("ada", "bob")]
    await asyncio.sleep(5)
    go.set()

    assert [await each.result() for each in executions] == [["ada"], ["bob"]]


ROWS = partial(test_no_job_commits_the_rows_of_another_attempt, options={})
BLOCKS = partial(test_a_job_blocks_before_it_changes_the_process, is_async=False)
GOES_ON = test_a_change_that_is_the_same_for_all_jobs_goes_on
ALONE = partial(test_a_concurrency_of_one_allows_the_change_in_the_only_worker_of_a_process, has_conveyor=False)
MUTANTS = (
    (sessions._get_registry, "sessions is None", "True", "engine", partial(ROWS, kind="in thread")),
    (Attempts._leave, "running.view._close_sessions()", "pass", "engine", partial(ROWS, kind="on loop")),
    (
        scopes.list_hooks,
        "isolation_scope is None",
        "True",
        None,
        partial(test_each_attempt_has_its_own_scope_in_sentry, is_async=False),
    ),
    (ProcessGuard.raise_refusal, "raise self._refusal", "pass", "folder", partial(BLOCKS, change="swallowed")),
    (ProcessGuard.check_clearing, "self._is_own(caller)", "False", "folder", partial(BLOCKS, change="clear")),
    (process_state._is_importing, "in _IMPORTS", "in ()", "folder", partial(GOES_ON, change="import")),
    (process_state._locate_guard, "guard._pid != os.getpid()", "False", "folder", partial(GOES_ON, change="fork")),
    (Attempts._choose_guard, "self._has_neighbours()", "True", "folder", partial(ALONE, workers=1, status="completed")),
    (
        call_and_pack,
        "pack(result)",
        "pass",
        None,
        test_a_thread_may_reuse_the_list_that_it_has_returned,
    ),
)


@pytest.mark.exhaustive
@pytest.mark.parametrize(("function", "old", "new", "fixture", "test"), MUTANTS, ids=[m[1] for m in MUTANTS])
def test_each_rule_is_needed(request, function, old, new, fixture, test):
    fixtures = {} if fixture is None else {fixture: request.getfixturevalue(fixture)}
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test(**fixtures)
