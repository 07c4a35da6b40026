"""Lost messages while workers or services of 0.9.0 still run. It needs the history of the repository."""

import runpy

import pytest

import loom
from tests.fixtures.cli import processes
from tests.fixtures.lost_messages import PROGRAM, start_desk, until_waits
from tests.fixtures.old_workers import run_old_worker
from tests.fixtures.served_store import run_worker
from tools.drills.upgrade.releases import extract_release


@pytest.mark.parametrize("services", ["today", "0.9.0"])
async def test_workers_of_both_releases_take_turns(services, postgres, tmp_path):
    """I56: a new worker lists what an old one has lost, and the old one can still finish that log."""
    release = extract_release("95083083", tmp_path / "release")
    (tmp_path / "orders.py").write_text(PROGRAM)
    desk = runpy.run_path(str(tmp_path / "orders.py"))["desk"]
    database = postgres.database_url(await postgres.create_database())
    variables = {"PYTHONPATH": release.python_path} if services == "0.9.0" else {}
    with processes.loom_dev(tmp_path, "--postgres", database, **variables) as (_, announced):
        url = announced["url"]
        async with loom.Client(url) as client:
            with run_old_worker(release, tmp_path, url):
                await start_desk(client, desk)
                await client.send("desk", "note", id="note")
                await until_waits(client, 4)
            unlisted = await client.debts()
            async with run_worker(url, [desk]):
                await client.send("desk", "item", id="item")
                await until_waits(client, 3)
            with run_old_worker(release, tmp_path, url):
                await client.send("desk", "end")
                result = await client.result("desk", timeout=120)

            assert unlisted == []
            assert result == 1
            assert sorted(debt.step for debt in await client.debts()) == ["unread@item", "unread@note"]
            assert all("the workflow never read it" in debt.text for debt in await client.debts())
