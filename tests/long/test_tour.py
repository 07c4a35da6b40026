"""The stack of `make up` with Jaeger and a worker: idle at first, then with the commands of docs/operate/tour.md."""

import os
import re
import shlex
import signal
import subprocess
import sys
from contextlib import suppress

import httpx
import pytest

from tests.fixtures.cli.processes import environ
from tests.fixtures.paths import ROOT
from tests.fixtures.waiting import until
from tools.stack_keeper import read_state

SETUP, *BLOCKS = re.findall(r"^```shell\n(.*?)^```", (ROOT / "docs/operate/tour.md").read_text("utf-8"), re.M | re.S)
TOUR_S = 240


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """Run the page's first line, with a folder that no stack of a developer has."""
    folder = tmp_path_factory.mktemp("tour")
    (folder / ".venv").symlink_to(sys.prefix)
    own = f"STACK_FOLDER={folder / '.loom-stack'}"
    try:
        subprocess.run([*shlex.split(SETUP.splitlines()[0]), own], cwd=ROOT, check=True)
        yield folder
    finally:
        subprocess.run(["make", "down", own], cwd=ROOT, check=True)


async def test_an_idle_system_exports_no_span(folder):
    """Each loop makes its first round at the start. The tour below shows that these processes do export."""
    state = read_state(folder / ".loom-stack")
    rounds = set()

    def has_audited_twice():
        query = "SELECT last_run FROM event_store.leader_leases WHERE name LIKE '%audit%'"
        rounds.update(subprocess.check_output(["psql", "-At", state["postgres"], "-c", query]).split())
        return len(rounds) > 1

    await until(has_audited_twice, within_s=TOUR_S, every_s=1)

    async with httpx.AsyncClient(base_url=f"{state['urls']['jaeger']}/api", trust_env=False, timeout=TOUR_S) as jaeger:
        services = (await jaeger.get("/services")).json()["data"] or []
        assert {name: (await jaeger.get(f"/services/{name}/operations")).json()["data"] for name in services} == {}


def test_the_tour_prints_what_the_page_shows(folder):
    """The blocks run without a pause, as if a reader pasted them all. `…` stands for any text."""
    script = "".join([SETUP.partition("\n")[2], *BLOCKS])
    shown = "".join(re.findall(r"^# (.*\n)", script, re.M))

    with (folder / "printed").open("w") as printed:
        bash = subprocess.Popen(
            ["bash", "-c", script], cwd=folder, env=environ(no_proxy="*"), stdout=printed, process_group=0
        )
    try:
        bash.wait(TOUR_S)
    finally:
        with suppress(ProcessLookupError):
            os.killpg(bash.pid, signal.SIGKILL)
        bash.wait()

    output = (folder / "printed").read_text()
    assert re.fullmatch(".*".join(map(re.escape, shown.split("…"))), output), output
