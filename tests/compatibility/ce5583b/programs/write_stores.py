"""Write the dumps in ../stores. Only ce5583b can run this: `python write_stores.py [URL of an empty database]`.

The clocks are set back to 2024, so that on any machine the leases have expired and the timers of an hour are due.
"""

# ruff: noqa: D103, ASYNC220

import asyncio
import json
import os
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import asyncpg
import httpx
import under_way as w

import loom
from loom.clock import SystemClock
from loom.errors import Stale
from loom.ids import Nonce
from loom.kernel import calls as c
from loom.kernel.events import NewEvent
from loom_cli.__main__ import main
from loom_cli.migrate import SCHEMAS
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.sqlite.store import SqliteEventStore
from loom_servicekit import migrations

STORES = Path(__file__).resolve().parent.parent / "stores"
BACK_MS = int(os.environ.setdefault("BACK_MS", str(int(time.time() * 1000) - 1_704_067_200_000)))
OLD_NAMES = {"about": 1, "close": 2, "heard": 3, "nonce": 4, "release": 5, "ending": 6}
YEARS = 90 * 365 * 24 * w.HOUR
SET_BACK = f"""
CREATE OR REPLACE FUNCTION event_store.instant() RETURNS bigint LANGUAGE sql VOLATILE AS
    'SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint - {BACK_MS}';
CREATE OR REPLACE FUNCTION timers.loom_now() RETURNS bigint LANGUAGE sql STABLE AS 'SELECT event_store.instant()';
"""
SystemClock.now = lambda _: int(time.time() * 1000) - BACK_MS


async def settle(client, status, *ids):
    """Wait until these executions have the status, and no others are runnable."""
    async with asyncio.timeout(60):
        while True:
            heads = {head.execution_id: head.status async for head in client.list()}
            busy = {id for id, found in heads.items() if found in ("pending", "running")} - set(ids)
            if not busy and all(heads[id] == status for id in ids):
                return
            await asyncio.sleep(0.2)


async def child_of(client, id):
    children = await client.store.read_children(c.ReadChildren(namespace="default", execution_id=id))
    return children.items[0].child.execution_id


async def with_all_services(url):
    async with loom.Client(url) as client, httpx.AsyncClient(base_url=url) as http:
        worker = loom.Worker(url, w.WORKFLOWS, poll_wait_ms=200)
        working = asyncio.create_task(worker.run())
        await (await client.start(w.plain, id="archived")).result()
        (await http.put("/v1/policies/default", json={"keep": {"completed": 0}})).raise_for_status()
        (await http.post("/v1/sweeps", json={"dry_run": False})).raise_for_status()
        forever = dict.fromkeys(("completed", "failed", "cancelled", "continued"))
        (await http.put("/v1/policies/default", json={"keep": forever})).raise_for_status()
        await client.start(w.plain, OLD_NAMES, id="completed", idempotency_key="once")
        await client.start(w.fails, id="failed")
        await client.start(w.retries, id="retrying")
        await client.start(w.sleeps, w.HOUR, id="sleeping")
        await client.start(w.sleeps, YEARS, id="sleeping-long")
        await client.start(w.receives, w.HOUR, id="timing-out")
        await client.start(w.receives, id="past-deadline", timeout=w.HOUR)
        for id in ("waiting", "resumed", "acquired", "cancelled", "terminated"):
            await client.start(w.receives, id=id)
        await client.start(w.reads_late, id="unread")
        await client.start(w.awaits_child, id="parent")
        await client.start(w.awaits_child, id="parent-not-resumed")
        await client.start(w.gathers, id="gathering")
        await client.start(w.races, id="raced")
        await client.start(w.attaches, "waiting", id="attached")
        await client.start(w.leaves_children, id="left-children")
        await client.start(w.continues, [], id="continued")
        await client.start(w.cleans_up, id="cleaning-up")
        await client.start(w.cleans_up, id="cancel-requested")
        await client.start(w.blocks, id="blocked")
        await settle(client, "parked")
        await client.send("unread", "early", OLD_NAMES, key="k")
        await client.send("continued", "go")
        await client.cancel("cleaning-up", deadline=YEARS)
        await client.cancel("cancelled")
        await client.terminate("terminated")
        await settle(client, "parked")
        await asyncio.sleep(7)  # a sweep of timers and supervisor
        await settle(client, "parked")
        worker.stop()
        await working


async def with_a_worker_only(store):
    """Nothing reads the hints, so they stay in the outbox. The worker never stops: the process ends under it."""
    client = loom.Client(store)
    working = asyncio.create_task(loom.Worker(store, w.WORKFLOWS, idle_ms=50).run())
    await client.send(await child_of(client, "parent-not-resumed"), "go", "to the child")
    await client.send("left-children", "go")
    await settle(client, "completed", "left-children")
    await client.start(w.in_step, id="in-step")
    await settle(client, "running", "in-step")
    await asyncio.sleep(1)

    async def never(call):
        await asyncio.Event().wait()

    store.claim_runnable = never
    await asyncio.sleep(1)
    return working


async def with_nobody(store):
    client = loom.Client(store)
    await client.start(w.plain, OLD_NAMES, id="pending")
    await client.start(w.plain, id="delayed", delay=w.HOUR)
    await client.send("resumed", "go", OLD_NAMES)
    await client.cancel("cancel-requested", deadline=YEARS)
    await client.start("by-hand", id="unfenced", queue=None)
    seen = {"namespace": "default", "incarnation": "*"}
    await store.append(c.Append(**seen, execution_id="unfenced", batch_id="b", events=(NewEvent(kind="noted"),)))
    await store.set_pin(c.SetPin(**seen, execution_id="completed", owner="audit", reason="needed"))
    grant = {**seen, "nonce": Nonce("n" * 32), "owner": "by-hand", "ttl_ms": 60_000}
    head = await client.get("acquired")
    await store.acquire_if_parked(
        c.AcquireIfParked(**grant, execution_id="acquired", park_seq=head.park_seq, token=head.token)
    )
    await client.start(w.plain, id="evicted")
    claimed = await store.claim(c.Claim(**grant, execution_id="evicted", token=(await client.get("evicted")).token))
    await store.evict(c.Evict(**seen, execution_id="evicted", token=claimed.credential.token))
    try:
        late = {"credential": claimed.credential, "batch_id": "late", "events": (NewEvent(kind="late"),)}
        await store.append(c.Append(namespace="default", execution_id="evicted", **late))
    except Stale:
        await asyncio.sleep(2)  # the refusal is recorded in the background


def dump_files(folder):
    for path in folder.glob("*.db"):
        connection = sqlite3.connect(path)
        (version,) = connection.execute("PRAGMA user_version").fetchone()
        lines = [*connection.iterdump(), f"PRAGMA user_version = {version};"]
        (STORES / f"{path.stem}.sql").write_text("\n".join(lines) + "\n")
    shutil.copytree(folder / "archive", STORES / "archive", dirs_exist_ok=True)


def dump_database(database):
    options = ["--no-owner", "--inserts", "--rows-per-insert=100"]
    lines = subprocess.check_output(["pg_dump", *options, database], text=True).splitlines()
    kept = [line for line in lines if line and not line.startswith(("--", "\\"))]
    (STORES / "postgres.sql").write_text("\n".join(kept) + "\n")


async def write(database):
    folder = Path(tempfile.mkdtemp())
    if database:
        await migrations.migrate(database, SCHEMAS)
        await (await asyncpg.connect(database)).execute(SET_BACK)
    words = ["dev", "--json", "--port", "0", "--data", str(folder), *(("--postgres", database) if database else ())]
    environ = {**os.environ, "LOOM_ARCHIVE": str(folder / "archive")}
    with subprocess.Popen([sys.executable, __file__, *words], env=environ, stdout=subprocess.PIPE) as server:
        try:
            await with_all_services(json.loads(server.stdout.readline())["url"])
        finally:
            server.kill()
    store = await PostgresEventStore.open(database) if database else SqliteEventStore.open(folder / "event-store.db")
    _working = await with_a_worker_only(store)
    await with_nobody(store)
    if database:
        await migrations.migrate(database, SCHEMAS)  # puts the real clock back
        dump_database(database)
    else:
        dump_files(folder)
    shutil.rmtree(folder)
    os._exit(0)


if __name__ == "__main__":
    if sys.argv[1:2] == ["dev"]:
        migrations.migrate = lambda *_, **__: asyncio.sleep(0)  # would put the real clock back
        sys.exit(main())
    asyncio.run(write(next(iter(sys.argv[1:]), None)))
