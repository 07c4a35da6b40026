"""Reruns of what the release e5541ca has failed, beside its workers. It needs the history of the repository."""

import subprocess
import sys

from tests.fixtures.cli.processes import environ, loom, loom_dev
from tools.drills.upgrade.releases import extract_release

SHOP = """
import os
from pathlib import Path

import loom

def note(name):
    with open("calls", "a") as calls:
        print(name, loom.this_step().idempotency_key, os.environ["RELEASE"], file=calls)

@loom.step
async def charge(ticket: str) -> int:
    note("charge")
    return 5

@loom.step(retry=loom.Retry(1))
async def ship(ticket: str) -> int:
    note("ship")
    if Path("outage").exists():
        raise ConnectionError("the carrier is down")
    return 7

@loom.workflow
async def packing(ctx) -> int:
    return 1

@loom.workflow
async def order(ctx) -> int:
    ticket = str(ctx.uuid())
    return await charge(ticket) + await ctx.run_child(packing) + await ship(ticket)
"""


def test_execution_that_the_release_has_failed_is_rerun_by_a_new_worker_only(tmp_path):
    """I56, I67: the old worker polls before and during the rerun, and completes a later execution meanwhile."""
    old = {"PYTHONPATH": extract_release("e5541ca", tmp_path / "release").python_path, "RELEASE": "old"}
    (tmp_path / "shop.py").write_text(SHOP)
    (tmp_path / "outage").touch()
    with loom_dev(tmp_path, "shop.py", "--port", "0", **old) as (server, started):
        assert (
            loom("start", "order", "--id", "x", "--wait", cwd=tmp_path, LOOM_URL=started["url"], **old).returncode == 1
        )
        server.terminate()
        server.wait()
    (tmp_path / "outage").unlink()

    with loom_dev(tmp_path) as (_, started):

        def run(*words):
            return loom(*words, cwd=tmp_path, LOOM_URL=started["url"])

        def work(**variables):
            words = [sys.executable, "-m", "loom_cli", "run", "shop.py", "--url", started["url"]]
            return subprocess.Popen(words, cwd=tmp_path, env=environ(**variables))

        assert "needs the feature gate replay-5" in run("rerun", "x").stderr
        while (switched := run("features", "on", "replay-5")).returncode:  # until the old services count as gone
            assert "fleet-behind" in switched.stderr
        workers = [work(**old)]
        try:
            assert run("rerun", "x", "--yes").returncode == 0
            assert run("start", "packing", "--wait").stdout == "1\n"
            assert "too old" in run("why", "x").stdout
            workers.append(work(RELEASE="new"))
            assert run("result", "x").stdout == "13\n"
            assert run("audit").returncode == 0
        finally:
            for worker in workers:
                worker.kill()
                worker.wait()

    calls = [line.split() for line in (tmp_path / "calls").read_text().splitlines()]
    assert [(name, release) for name, _, release in calls] == [("charge", "old"), ("ship", "old"), ("ship", "new")]
    assert calls[1][1] == calls[2][1]
