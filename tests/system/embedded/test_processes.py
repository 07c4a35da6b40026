"""Embedded Loom in real processes: scripts, forks, gunicorn, and the services that an application grows into."""

import asyncio
import os
import re
import subprocess
import sys
from contextlib import suppress
from pathlib import Path
from subprocess import PIPE

import httpx
import pytest

import loom
from loom_embedded.stand_by import MARK
from loom_event_store.polls.relay import ALERT_S
from loom_servicekit.database.postgres import Database
from tests.fixtures.cli.processes import LOOM, PATIENCE_S, environ
from tests.fixtures.cli.processes import loom as run_loom
from tests.fixtures.console_forms import write_keys
from tests.fixtures.documents import list_blocks
from tests.fixtures.embedded import WORKFLOWS, empty_database, party, query, read_leaders
from tests.fixtures.paths import ROOT
from tests.fixtures.postgres import free_port
from tests.fixtures.stack import migrate, running_stack
from tests.fixtures.sweeping import NEVER_MS, wait_for_first_sweeps
from tests.fixtures.waiting import until
from tools.drills.release.rolling_restart import FRAMEWORKS, restart_under_load

FORKS = """
import os, sys, warnings, loom
from tests.fixtures.embedded import WORKFLOWS, throw_party

warnings.simplefilter("ignore", DeprecationWarning)  # of a fork beside threads
engine = loom.embedded(sys.argv[1], WORKFLOWS)
engine.start()
if os.fork() == 0:
    try:
        loom.wait(engine.client.get("a"))
    except RuntimeError as error:
        print(error)
    engine.start()
    print(loom.wait(throw_party(engine.client, "child")))
    sys.exit()
print(os.waitstatus_to_exitcode(os.wait()[1]), loom.wait(throw_party(engine.client, "parent")))
"""

WEB = """
import os, loom
from contextlib import asynccontextmanager
from fastapi import FastAPI
from tests.fixtures.embedded import party as order
"""

RELOADS = """
import os, pathlib, django.conf, loom
from {reloader} import run_with_reloader

@loom.workflow
async def order(ctx):
    return await ctx.step("read", lambda: "first")

def serve():
    print(result := loom.wait(loom.wait(engine.client.start(order)).result()), flush=True)
    file = pathlib.Path(__file__)
    file.write_text(file.read_text().replace(result, "edited"))
    os._exit(0 if result == "edited" else 3)  # with this code, a child asks for its successor

django.conf.settings.configure()
engine = loom.embedded("data", [order])
engine.start()
run_with_reloader(serve)
"""

ONCE = """
import os, signal, sys, time, loom

@loom.step(once=True)
def sms() -> str:
    print("sent", flush=True)
    os.kill(os.getpid(), signal.SIGKILL)

@loom.workflow
async def notify(ctx):
    return await sms()

with loom.embedded(sys.argv[1], [notify], ttl_ms=2000) as client:
    loom.wait(client.start(notify.options(id="n", if_exists="return")))
    while loom.wait(client.get("n")).display_status not in ("blocked", "completed"):
        time.sleep(0.1)
"""

KILLS = """
import os, sys, time, loom
from loom.worker.isolation import last_tries

last_tries.LEFT_MS = 3_600_000  # on a slow machine, the third process would run the execution itself

@loom.step
def crash():
    if __name__ == "__main__":
        os._exit(9)
    return os.getppid()

@loom.workflow
async def risky(ctx):
    return await crash()

if __name__ == "__main__":
    with loom.embedded(sys.argv[1], [risky], ttl_ms=2000) as client:
        loom.wait(client.start(risky.options(id="r", if_exists="return")))
        while loom.wait(client.get("r")).quarantined_at is None:
            time.sleep(0.1)
"""


@pytest.fixture
async def url(postgres):
    """Yield the URL of an empty database."""
    async with empty_database(postgres) as url:
        yield url


def run_python(folder, program, *arguments):
    """Run a program in this folder, with the repository's tests on its path."""
    (folder / "main.py").write_text(program)
    words, variables = [sys.executable, "main.py", *arguments], environ(PYTHONPATH=str(ROOT))
    return subprocess.run(words, cwd=folder, env=variables, capture_output=True, text=True, timeout=2 * PATIENCE_S)


def test_example_of_the_readme_runs(tmp_path):
    """It prints nothing else."""
    run_loom("new", "hello", cwd=tmp_path)

    result = run_python(tmp_path, *list_blocks("README.md", "Use it as a library"))

    assert (result.stdout, result.stderr) == ("Hello, Ada!\n", "")


async def test_open_pages_dont_keep_uvicorn_from_stopping(tmp_path):
    """Each response ends in order. A client that waits for a result learns that it is still open."""
    (manual,) = list_blocks("docs/workflows/embedded.md", "FastAPI")
    (tmp_path / "web.py").write_text(WEB + manual)
    port, key = free_port(), write_keys(tmp_path / "keys", ada="read,start")["ada"]
    variables = environ(PYTHONPATH=str(ROOT), DATABASE_URL="data", LOOM_ACCESS_KEYS="keys")
    words = ["-m", "uvicorn", "web:app", f"--port={port}"]
    server = await asyncio.create_subprocess_exec(sys.executable, *words, cwd=tmp_path, env=variables, stderr=PIPE)
    http = httpx.AsyncClient(base_url=f"http://127.0.0.1:{port}/loom", timeout=PATIENCE_S, trust_env=False)
    http.headers["Authorization"], api, streams = (
        f"Bearer {key}",
        "/v1/namespaces/default",
        {"Accept": "text/event-stream"},
    )

    async def start():
        with suppress(httpx.TransportError):
            return (await http.post(f"{api}/workflows/party?id=p", json=[])).is_success

    try:
        await until(start)
        waiting = asyncio.create_task(http.get(f"{api}/executions/p/result?wait=5m"))
        async with (
            http.stream("GET", "/console", headers=streams) as page,
            http.stream("GET", f"{api}/executions/p/updates", headers=streams) as updates,
        ):
            server.terminate()
            async with asyncio.timeout(PATIENCE_S):
                *_, result, (_, log) = await asyncio.gather(
                    page.aread(), updates.aread(), waiting, server.communicate()
                )
    finally:
        await http.aclose()
        with suppress(ProcessLookupError):
            server.kill()
        await server.wait()

    assert (page.status_code, updates.status_code, result.status_code) == (200, 200, 202)
    assert b"Application shutdown complete" in log
    assert b"ERROR" not in log


@pytest.mark.exhaustive(every=2)
@pytest.mark.parametrize("reloader", ["werkzeug._reloader", "django.utils.autoreload"])
def test_only_the_child_of_a_reloader_runs_steps(tmp_path, reloader):
    """On SQLite, the child couldn't open Loom beside its parent. The first child edits the step."""
    result = run_python(tmp_path, RELOADS.format(reloader=reloader))

    assert result.stdout.split() == ["first", "edited"], result.stderr


async def test_idle_process_makes_at_most_eight_transactions_a_second(url, monkeypatch):
    """The time covers two rounds of each sweep. A slow machine only makes fewer."""
    calls, run = [], Database.run
    monkeypatch.setattr(Database, "run", lambda *args, **options: calls.append(None) or run(*args, **options))
    async with loom.embedded(url, WORKFLOWS):
        await asyncio.sleep(2 * ALERT_S)
        calls.clear()
        await asyncio.sleep(10)

        assert 0 < len(calls) <= 80


def test_forked_process_opens_its_own_and_leaves_the_parent_working(url, tmp_path):
    """Before that, it gets an error that names the fix."""
    result = run_python(tmp_path, FORKS, url)

    advice, *results = result.stdout.splitlines()
    assert "post_worker_init" in advice
    assert (results, result.stderr) == (["Hello, Ada!", "0 Hello, Ada!"], "")


def test_step_with_once_is_not_repeated_after_a_kill(url, tmp_path):
    """The second process blocks it, and the third takes the operator's result."""
    printed = [run_python(tmp_path, ONCE, url).stdout for _ in range(2)]
    run_loom("resume", "n", "--result", '0/sms/0="SM17"', "--url", url, cwd=tmp_path)
    printed.append(run_python(tmp_path, ONCE, url).stdout)

    assert printed == ["sent\n", "", ""]
    assert "SM17" in run_loom("result", "n", "--url", url, cwd=tmp_path).stdout


@pytest.mark.exhaustive
def test_execution_that_kills_two_processes_waits_for_loom_run(url, tmp_path):
    """The third process lives, and `loom run` with the database's URL runs the execution in a process of its own."""
    codes = [run_python(tmp_path, KILLS, url).returncode for _ in range(3)]
    why = run_loom("why", "r", "--url", url, cwd=tmp_path).stdout
    words = [*LOOM, "run", "main.py", "--lease", "4s"]
    with subprocess.Popen(words, cwd=tmp_path, env=environ(LOOM_URL=url), stderr=PIPE) as worker:
        try:
            result = run_loom("result", "r", "--url", url, cwd=tmp_path).stdout
        finally:
            worker.terminate()
        log = worker.communicate()[1].decode()

    assert (codes, int(result), worker.returncode) == ([9, 9, 0], worker.pid, 0)
    assert "quarantined" in why
    assert url not in log


@pytest.mark.exhaustive(every=2)
@pytest.mark.parametrize("framework", FRAMEWORKS)
def test_application_survives_a_rolling_restart(postgres, tmp_path, framework):
    """`make dist` does the same with an installed package."""
    variables = environ(PATH=f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}")

    assert "once each" in restart_under_load(framework, tmp_path / "shop", variables, postgres)


@pytest.mark.exhaustive
async def test_application_grows_up_and_back_with_executions_under_way(caplog):
    """The database is one that the application has created. Each execution begins in one stage and ends in the next."""

    async def is_led_by(embedded):
        leaders = await read_leaders(url)
        owners = [leaders.get(name) for name in ("relay", "supervisor.satisfied", "timers.overdue")]
        return all(owner and owner.startswith(MARK) == embedded for owner in owners)

    async def finish(client, id):
        await client.send(id, "guest", id)
        return await client.result(id, timeout=PATIENCE_S)

    stacks = running_stack(start=False)
    stack = await asyncio.to_thread(stacks.__enter__)
    try:
        url = stack.owner_url
        await stack.postgres.execute("DROP SCHEMA loom, event_store, timers, retention CASCADE", stack.database)
        async with loom.embedded(url, WORKFLOWS) as client:
            await client.start(party.options(id="a"))
            await client.start(party.options(id="b"))
            await until(lambda: is_led_by(True))
            await asyncio.to_thread(migrate, url, {})
            for replica in stack.replicas.values():
                replica.start()
            await asyncio.to_thread(stack.await_ready)
            await until(lambda: is_led_by(False))
            results = [await finish(client, "a")]
        async with loom.embedded(stack.url, WORKFLOWS) as client:
            results.append(await finish(client, "b"))
            await client.start(party.options(id="c"))
        async with loom.embedded(url, WORKFLOWS) as client:
            await asyncio.to_thread(stack.stop)
            results.append(await finish(client, "c"))
            await until(lambda: is_led_by(True), within_s=2 * PATIENCE_S)
    finally:
        await asyncio.to_thread(stacks.__exit__, None, None, None)

    assert results == ["Hello, a!", "Hello, b!", "Hello, c!"]
    assert "standalone services use this database" in caplog.text


@loom.workflow
async def nap(ctx: loom.Context) -> None:
    """Park for a timer, while the parent parks for this child."""
    await ctx.sleep(2)


@loom.workflow
async def wait_for_nap(ctx: loom.Context) -> str:
    """Return only if timers and the supervisor have got their hints."""
    await ctx.run_child(nap)
    return "awake"


async def test_manual_grows_an_existing_database_into_services_that_need_neither_kafka_nor_sweeps():
    """The application has a table of its own, and its role may neither create nor configure another."""
    (recipe,) = re.findall(r"```sql\n(.*?)```", (ROOT / "docs/workflows/embedded.md").read_text(), re.DOTALL)
    stacks = running_stack(start=False, with_kafka=False, environ={"LOOM_SWEEP_MS": NEVER_MS})
    stack = await asyncio.to_thread(stacks.__enter__)
    name, url = stack.database, stack.postgres.database_url(stack.database, "shop")
    try:
        await stack.postgres.execute(f"DROP DATABASE {name}")
        await stack.postgres.execute("DROP ROLE loom_app; CREATE ROLE shop LOGIN")
        await stack.postgres.execute(f"CREATE DATABASE {name} OWNER shop")
        await query(url, "CREATE TABLE orders ()")
        async with loom.embedded(url) as client:
            await client.start(wait_for_nap.options(id="a"))

        await stack.postgres.execute(recipe.replace("shop", name))
        await asyncio.to_thread(migrate, url, {})
        for replica in stack.replicas.values():
            replica.start()
        await asyncio.to_thread(stack.await_ready)
        await wait_for_first_sweeps(stack)

        async with loom.embedded(stack.url, [nap, wait_for_nap], poll_wait_ms=500) as client:
            assert await client.result("a", timeout=PATIENCE_S) == "awake"
            assert "EXECUTION_RESUMED" in [event.kind async for event in client.events("a")]
    finally:
        await asyncio.to_thread(stacks.__exit__, None, None, None)
