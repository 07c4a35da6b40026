"""No upgrade fails silently: a folder gets the later replay gates, and Postgres names those that are forgotten."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import sqlite3
import time
from contextlib import closing
from pathlib import Path

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.model.gates import FEATURES
from tests.compatibility.dumps.keeping import restore_sqlite, restored_database
from tests.fixtures.shards import fetch, run_loom
from tests.fixtures.waiting import until

DUMPS = Path(__file__).with_name("dumps")
SQLITE = {"0.2.0": 17, "0.3.0": 24, "0.4.0": 28, "0.5.0": 35, "0.6.0": 36, "0.8.0": 39}
POSTGRES = {"0.3.0": 33, "0.4.0": 41}
LATER = {"replay-8", "replay-9", "unawaited-steps"}
WITHOUT_8 = """UPDATE store SET features = replace(features, '"replay-8",', '')"""


@loom.workflow
async def idle(ctx):
    pass


def restore(folder, release, *statements, workers=(), closed_s=0):
    """Leave a folder as a release has, so many seconds ago. `workers`: the replay numbers of those that polled."""
    restore_sqlite(DUMPS / f"sqlite/event-store.{SQLITE[release]}.sql.xz", folder / "event-store.db")
    at = int((time.time() - closed_s) * 1000)
    with closing(sqlite3.connect(folder / "event-store.db")) as file, file:
        for statement in ("DELETE FROM polls", "DELETE FROM nodes", *statements):
            file.execute(statement)
        file.execute("INSERT INTO nodes VALUES ('timers.loom-dev', 'timers', ?, '[]', ?)", (release, at))
        file.executemany(
            "INSERT INTO polls (namespace, queue, workflow, worker, seen_at, replay) "
            "SELECT min(namespace), 'default', 'idle@0', ?, ?, ? FROM heads",
            [(f"worker-{nth}", at, replay) for nth, replay in enumerate(workers)],
        )


async def read_later(client):
    return LATER & set((await client.store.ask(c.ReadStore())).features)


async def test_an_upgraded_folder_refunds_past_the_cancel_deadline(tmp_path, caplog):
    ledger, bank = [], asyncio.Event()

    @loom.step(retry=loom.Retry(duration=60, initial=0.1, cap=0.1))
    async def refund() -> None:
        if not bank.is_set():
            raise ConnectionError
        ledger.append("refund")

    @loom.step
    async def charge() -> None:
        ledger.append("charge")

    @loom.workflow
    async def order(ctx):
        await charge.options(undo=refund)()
        await ctx.receive("never")

    async def is_over():
        head = await client.get("o")
        if head.is_cut:
            bank.set()
        return head.ended

    restore(tmp_path, "0.3.0", workers=[7, 7])
    async with loom.embedded(tmp_path, [order]) as client:
        await client.start(order.options(id="o"))
        await until(lambda: ledger)
        await client.cancel("o", deadline=0.5)
        await until(is_over)

    assert ledger == ["charge", "refund"]
    assert caplog.text.count("turned on replay-8 and replay-9") == 1


@pytest.mark.parametrize(
    ("release", "statements", "expected"),
    [("0.2.0", (), set()), ("0.4.0", (WITHOUT_8,), {"replay-8", "replay-9"}), ("0.4.0", (), LATER)],
    ids=["without replay-7", "migrated by 0.4.0", "made by 0.4.0"],
)
async def test_a_folder_gets_the_gates_that_break_no_program(tmp_path, release, statements, expected):
    restore(tmp_path, release, *statements)

    async with loom.embedded(tmp_path) as client:
        assert await read_later(client) == expected


@pytest.mark.parametrize("release", ["0.5.0", "0.6.0", "0.8.0"])
async def test_a_folder_of_a_recent_release_gets_all_gates(tmp_path, release):
    restore(tmp_path, release)

    async with loom.embedded(tmp_path) as client:
        assert set((await client.store.ask(c.ReadStore())).features) == set(FEATURES)


async def test_a_gate_that_an_operator_has_turned_off_stays_off(tmp_path, caplog):
    async with loom.embedded(tmp_path) as client:
        await client.store.ask(c.SwitchFeature(name="replay-9", on=False))

    async with loom.embedded(tmp_path) as client:
        assert await read_later(client) == LATER - {"replay-9"}
    assert "replay-9" not in caplog.text


@pytest.mark.parametrize(
    ("workers", "expected"), [([7], {"replay-8", "replay-9"}), ([7, 7], set()), ([8, 8], {"replay-8"})]
)
async def test_a_served_folder_waits_for_older_remote_workers(tmp_path, workers, expected):
    """One worker was the application's own. The others may return, however long the folder was closed."""
    restore(tmp_path, "0.3.0", workers=workers, closed_s=7200)
    engine = loom.embedded(tmp_path, [idle])
    assert engine.app

    async with engine as client:
        assert await read_later(client) == expected


@pytest.mark.parametrize("closed_s", [0, 7200], ids=["still polls", "has gone"])
async def test_the_gates_follow_when_the_older_worker_has_gone(tmp_path, monkeypatch, closed_s):
    from loom_embedded.folder_gates import FolderGates

    looks, look = [], FolderGates._look_again

    async def count(self):
        looks.append(await look(self))

    monkeypatch.setattr("loom_embedded.folder_gates.POLL_SEEN_MS", 10)
    monkeypatch.setattr(FolderGates, "_look_again", count)
    restore(tmp_path, "0.3.0", workers=[7], closed_s=closed_s)
    engine = loom.embedded(tmp_path)
    assert engine.app

    async with engine as client:
        await until(lambda: len(looks) > 2)
        assert await read_later(client) == ({"replay-8", "replay-9"} if closed_s else set())


@pytest.mark.parametrize(
    ("release", "gate", "risk"), [("0.3.0", "replay-8", "refund"), ("0.4.0", "replay-9", "deploy")]
)
async def test_postgres_names_a_forgotten_gate_which_needs_no_server(postgres, caplog, release, gate, risk):
    dump = DUMPS / f"postgres/event_store.{POSTGRES[release]}-timers.1-retention.4.sql.xz"
    async with restored_database(postgres, dump) as name:
        url = postgres.database_url(name)
        await postgres.execute("DELETE FROM event_store.nodes", name)
        async with loom.embedded(url, migrate=True) as client:
            await until(lambda: f"loom features on {gate}" in caplog.text)
            assert await read_later(client) == (LATER - {"replay-9"} if release == "0.4.0" else set())

        _, before = await run_loom("needs", "--url", url)
        assert (await run_loom("features", "on", gate, "--url", url))[0] == 0
        _, after = await run_loom("needs", "--url", url)

    assert (f"features on {gate}" in before, risk in before, gate in after) == (True, True, False)


async def test_services_of_the_last_release_never_see_the_gate_of_unawaited_steps(postgres):
    """A service is unready while a gate is on that it doesn't know."""
    later = ("replay-9", "replay-10", "replay-11", "replay-12", "unawaited-steps")
    known = tuple(each for each in FEATURES if each not in later)
    async with restored_database(postgres, DUMPS / "postgres/event_store.41-timers.1-retention.4.sql.xz") as name:
        url = postgres.database_url(name)
        async with loom.embedded(url, migrate=True) as client:
            await client.store.ask(c.SwitchFeature(name="replay-9", on=False))
            heard = await client.store.ask(c.Heartbeat(instance="old", role="timers", version="0.4.0", features=known))

        assert [list(heard.features)] == await fetch(url, "SELECT features FROM event_store.store") == [list(known)]
