"""`loom run` and `loom dev` on projects, in processes of their own."""

import asyncio
import json
import subprocess
import sys
from importlib.metadata import version

import pytest

import loom as sdk
from tests.fixtures.cli.processes import PATIENCE_S, environ, loom, loom_dev, run_worker
from tests.fixtures.cli.projects import flow, write_files
from tests.fixtures.sdk.quarantine import quarantine

pytestmark = pytest.mark.usefixtures("cold_starts")

AT_IMPORT = """
import asyncio, logging, os, signal
import loom

signal.signal(signal.SIGUSR1, signal.SIG_IGN)  # only the main thread may
LOADED = asyncio.run(asyncio.sleep(0, "{}"))

@loom.step
async def look() -> list:
    logging.getLogger("shop").info("looking")
    return [LOADED, os.environ.get("REGION"), os.getpid()]

@loom.workflow
async def flow(ctx: loom.Context) -> list:
    return await look()
"""


@pytest.fixture(scope="module")
def url(tmp_path_factory):
    """Run one server for all tests of this module."""
    with loom_dev(tmp_path_factory.mktemp("loom")) as (_, announced):
        yield announced["url"]


def test_python_m_loom_is_the_command(tmp_path):
    """Its hints begin in the same way if `loom` isn't on the PATH."""

    def run(*words):
        command = [sys.executable, "-m", "loom", *words]
        return subprocess.run(command, cwd=tmp_path, env=environ(PATH=""), capture_output=True, text=True, check=True)

    assert run("--version").stdout == f"loom {version('loom-durable')}\n"
    assert f"next: {sys.executable} -m loom dev hello.py " in run("new", "hello").stderr


def test_a_worker_runs_all_its_targets_and_its_hints_reach_it(url, tmp_path):
    """The hints are pasted into a shell without Loom's variables."""
    files = {
        "shop/__init__.py": "",
        "shop/tax.py": "VAT = 25",
        "shop/flows.py": flow("order", "from .tax import VAT", "VAT"),
    }
    write_files(tmp_path, files | {"my jobs/report.py": flow("report", returns="'done'")})

    with run_worker(tmp_path, "shop", "my jobs/report.py", "--queue", "a b", "-n", "eu", LOOM_URL=url) as worker:
        lines = (line.removeprefix("next: ") for line in worker.stderr if line.startswith("next: "))
        script = next(lines) + next(lines)
        pasted = subprocess.run(["bash", "-c", script], env=environ(), capture_output=True, timeout=PATIENCE_S)

    assert pasted.stdout == b'25\n"done"\n'


async def test_a_module_may_run_an_event_loop_at_import_also_in_quarantine(url, tmp_path):
    """That process gets the variables of --env-file and the level of --log-level, too."""
    write_files(tmp_path, {"flows.py": AT_IMPORT.format("loaded"), ".env": f"REGION=eu\nLOOM_URL={url}"})
    words = ("flows.py", "--queue", tmp_path.name, "--env-file", ".env", "--log-level", "INFO", "--lease", "8s")
    async with sdk.Client(url) as client:
        suspect = await quarantine(client, tmp_path, "flow")
        with run_worker(tmp_path, *words) as worker:
            loaded, region, pid = await client.result(suspect, timeout=PATIENCE_S)
            worker.terminate()
            _, log = await asyncio.to_thread(worker.communicate, timeout=PATIENCE_S)

    assert (loaded, region) == ("loaded", "eu")
    assert pid != worker.pid
    assert [json.loads(line)["execution_id"] for line in log.splitlines() if "looking" in line] == [suspect]


def test_a_module_may_need_the_running_loop_at_import(url, tmp_path):
    """An aiohttp session does. It belongs to the loop on which the steps run."""
    imports = "from asyncio import get_running_loop as get\nLOOP = get()\nasync def check(): return get() is LOOP"
    write_files(tmp_path, {"flows.py": flow("uses_loop", imports, "await ctx.step('check', check)")})

    result = loom("run", "flows.py", "--start", cwd=tmp_path, LOOM_URL=url)

    assert (result.returncode, result.stdout) == (0, "true\n")


def test_loom_dev_reloads_a_package_that_gets_a_new_module(tmp_path):
    """The new module runs an event loop when it is imported."""
    write_files(tmp_path, {"shop/__init__.py": "", "shop/old.py": flow("old")})

    with loom_dev(tmp_path, "shop", "--port", "0", XDG_STATE_HOME=str(tmp_path / "state")) as (process, announced):
        assert loom("start", "old", "--wait", cwd=tmp_path, LOOM_URL=announced["url"]).returncode == 0
        write_files(tmp_path, {"shop/new.py": AT_IMPORT.format("new")})
        result = loom("start", "flow", "--wait", cwd=tmp_path, LOOM_URL=announced["url"])
        process.terminate()
        process.wait(PATIENCE_S)

    assert json.loads(result.stdout)[0] == "new"
