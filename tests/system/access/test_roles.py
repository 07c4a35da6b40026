"""Each part of Loom does its work with the key that the documents give it, and no more."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import httpx

from loom_servicekit.access.judge import Allowance
from tests.fixtures import forking
from tests.fixtures.cli.processes import LOOM, PATIENCE_S, environ, loom
from tools.drills.access.matrix import Keys, access_of, running_services

WORKFLOWS = Path(__file__).with_name("trip.py")


@contextmanager
def worker(url: str, key: str) -> Iterator[None]:
    """`loom run` with this key."""
    process = forking.Popen([*LOOM, "run", WORKFLOWS], env=environ(LOOM_URL=url, LOOM_API_KEY=key))
    try:
        yield
    finally:
        process.terminate()
        process.wait(PATIENCE_S)


def test_documented_scopes_are_enough_for_services_workers_and_clients(tmp_path: Path) -> None:
    """`read,serve` for services, `read,work` for workers, `read,start,send` for those who use them."""
    keys = Keys(tmp_path)
    works, uses, rules = (
        keys.make(Allowance.parse(text)) for text in ("read,work:default", "read,start,send", "admin")
    )
    settings = {**access_of(tmp_path, keys), "LOOM_SWEEP_MS": "200"}
    with running_services(tmp_path, **settings) as urls:
        client = {"LOOM_URL": urls["event-store"], "LOOM_API_KEY": uses}
        with worker(urls["event-store"], works):
            assert loom("start", "trip", "Oslo", "--id", "t-1", cwd=tmp_path, **client).returncode == 0
            assert loom("send", "t-1", "approved", cwd=tmp_path, **client).returncode == 0
            assert loom("result", "t-1", cwd=tmp_path, **client).stdout == '"Oslo for 104"\n'

        with httpx.Client(headers={"Authorization": f"Bearer {rules}"}, trust_env=False) as admin:
            policy = {"keep": {"completed": 0}}
            admin.put(f"{urls['retention']}/v1/policies/default", json=policy).raise_for_status()
            swept = admin.post(f"{urls['retention']}/v1/sweeps", json={"dry_run": False}).raise_for_status()
        assert swept.json()["counts"] == {"deleted": 2}
        assert loom("show", "t-1", cwd=tmp_path, **client).returncode == 6
