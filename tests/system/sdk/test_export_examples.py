"""The Flask and the FastAPI example: their own tests, and their commands on a real Postgres and on `loom dev`."""

import shutil
import subprocess
import sys
from contextlib import ExitStack, contextmanager

import httpx
import pytest

from tests.fixtures.cli.processes import environ, loom_dev, run_worker
from tests.fixtures.embedded import empty_database, query
from tests.fixtures.paths import ROOT
from tests.fixtures.ports import keepable_ports
from tests.fixtures.waiting import until

SERVERS = {"flask_exports": ("flask", "run"), "fastapi_exports": ("uvicorn", "app:app")}
HAS_TABLES = "SELECT 1 WHERE to_regclass('loom.outbox') IS NOT NULL AND to_regclass('exports') IS NOT NULL"
HANDLED = "SELECT 1 FROM event_store.heads WHERE workflow = 'on_failure:export' AND status = 'completed'"


@pytest.fixture(params=SERVERS)
def folder(request, tmp_path):
    """A copy of the example, because it writes its SQLite files beside itself."""
    return shutil.copytree(ROOT / "examples" / request.param, tmp_path / request.param)


@contextmanager
def serve(folder, **variables):
    """Run the example's web server, and yield a client of it."""
    [port] = keepable_ports(1)
    command = [sys.executable, "-m", *SERVERS[folder.name], "--port", str(port)]
    with subprocess.Popen(command, cwd=folder, env=environ(**variables)) as server:
        try:
            with httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=60, follow_redirects=True) as web:
                yield web
        finally:
            server.kill()


def is_up(web):
    """Return whether the server accepts requests."""
    try:
        web.get("/")
    except httpx.ConnectError:
        return False
    return True


async def use(web):
    """Order one export that completes, one that is rolled back, and one that fails."""

    def order(address, pages):
        fields = {"address": address, "pages": pages}
        return web.post("/exports", params=fields, data=fields)

    await until(lambda: is_up(web))
    good = order("ada@example.com", 2)
    refused = order("ada@example.com", 2)
    empty = order("bob@example.com", 0)

    assert good.status_code == 200
    assert refused.status_code == 409
    done = await until(lambda: web.get(good.url).json(), lambda job: job["state"] == "completed")
    assert done["result"] == ["page 1", "page 2"]
    failed = await until(lambda: web.get(empty.url).json(), lambda job: job["state"] == "failed")
    assert failed["error"] == "Fatal: there is nothing to export"


def test_example_passes_its_own_tests(folder):
    """LOOM_URL names no Loom, and no test notices."""
    command = [sys.executable, "-m", "pytest", "-q", "-p", "no:django", "-p", "no:cacheprovider"]

    done = subprocess.run(command, cwd=folder, env=environ(LOOM_URL="nowhere"), capture_output=True, text=True)

    assert f"{6 if folder.name == 'fastapi_exports' else 5} passed" in done.stdout, done.stdout + done.stderr


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("has_server", [False, True], ids=["library", "server"])
async def test_example_runs_on_postgres_without_a_relay(folder, postgres, has_server):
    """The worker or the event store delivers the jobs, and starts the handler."""
    async with empty_database(postgres) as url:
        variables = {"LOOM_URL": url, "DATABASE_URL": url.replace("postgresql:", "postgresql+psycopg:")}
        with ExitStack() as stack:
            if has_server:
                variables["LOOM_URL"] = stack.enter_context(loom_dev(folder, "--port", "0", "--postgres", url))[1][
                    "url"
                ]
            stack.enter_context(run_worker(folder, "app.py", "--all-queues", **variables))
            await until(lambda: query(url, HAS_TABLES))

            await use(stack.enter_context(serve(folder, **variables)))

            await until(lambda: query(url, HANDLED))
        assert len(await query(url, "SELECT 1 FROM event_store.heads WHERE workflow = 'export'")) == 2


async def test_example_runs_on_sqlite(folder):
    """The session starts the job after its commit."""
    with loom_dev(folder, "--port", "0") as (_, started), serve(folder, LOOM_URL=started["url"]) as web:
        await until(lambda: is_up(web))
        with run_worker(folder, "app.py", "--all-queues", LOOM_URL=started["url"]):
            await use(web)
