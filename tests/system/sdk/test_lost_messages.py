"""Lost messages with real services, whose long polls must wake the sender of a lost request."""

import runpy

import pytest

import loom
from loom.client.event_logs import POLL_WAIT_MS
from loom.errors import Unanswered
from tests.fixtures.cli import processes
from tests.fixtures.lost_messages import PROGRAM, start_desk, until_waits
from tests.fixtures.served_store import run_worker


@pytest.mark.parametrize("store", ["postgres", pytest.param("sqlite", marks=pytest.mark.exhaustive)])
async def test_lost_inputs_are_listed_and_their_sender_is_told(store, postgres, tmp_path):
    """I16, I66: the execution stays open, and the printed command dismisses its entries."""
    (tmp_path / "orders.py").write_text(PROGRAM)
    desk = runpy.run_path(str(tmp_path / "orders.py"))["desk"]
    words = ("--postgres", postgres.database_url(await postgres.create_database())) if store == "postgres" else ()
    with processes.loom_dev(tmp_path, *words) as (_, announced):
        # Under the newest rules, the desk would block before it loses anything.
        processes.loom("features", "off", "replay-13", "--url", announced["url"], cwd=tmp_path).check_returncode()
        async with loom.Client(announced["url"]) as client, run_worker(announced["url"], [desk]):
            await start_desk(client, desk)

            await client.send("desk", "note", id="note")
            with pytest.raises(Unanswered):
                await client.ask("desk", "item", timeout=POLL_WAIT_MS / 1000 - 1)
            await until_waits(client, 3)
            needs = processes.loom("needs", "--url", announced["url"], cwd=tmp_path).stdout
            lost = [debt.name for debt in await client.debts("desk")]
            await client.dismiss("desk", reason="sent again")
            await client.send("desk", "end")

            assert lost == ["note", "item"]
            assert 'the message "note" was lost' in needs
            assert await client.result("desk") == 1
            assert await client.debts() == []
            assert await client.audit(full=True) == ()
