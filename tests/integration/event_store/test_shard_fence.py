"""A database refuses writes to a namespace that it has given away, and goes on with the others."""

import asyncio

import asyncpg
import pytest

from loom.buckets.folder import Folder
from loom.errors import NotFound
from loom.kernel import calls as c
from loom.retention.erasures import Erasure
from loom_embedded.schemas import SCHEMAS
from loom_event_store.placements import Placements
from loom_event_store.postgres import placements, split_cleanup
from loom_event_store.postgres.schema import SCHEMA
from loom_event_store.postgres.statements import STATEMENTS
from loom_retention.erasure.catalogue import ErasureCatalogue
from loom_retention.erasure.eraser import Eraser
from loom_retention.erasure.index import CopyIndex
from loom_retention.erasure.journal import Journal
from loom_retention.schema import SCHEMA as RETENTION
from loom_servicekit.background.retries import poll
from loom_servicekit.database import migrations
from loom_servicekit.database.postgres import open_pool
from loom_servicekit.database.storage import tables_in
from loom_servicekit.database.tables import Elsewhere
from loom_servicekit.replicas.local_store import LocalStore
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.shards import enter, fetch, fill, open_statements, read_rows
from tests.fixtures.stores import on_postgres

GIVEN = Placements(urls={"main": "http://main", "east": "http://east"}, shards={"gone": "east"})
WRITE = "INSERT INTO retention.policies VALUES ('gone', '{}')"

OF_NO_NAMESPACE = {
    "event_store": (
        "audit_cursors births leader_leases namespaces nodes placements restores shards splits store tally_cursor"
    ),
    "retention": "installation sweeps",
}
"""Both sides of a split keep these tables whole. Nothing writes to `namespaces`."""


@pytest.fixture
async def database(postgres):
    """Yield a database without a fence."""
    async with migrated_database(postgres) as database:
        yield database


@pytest.fixture
async def subject(database):
    """Yield an event store that never reads the map."""
    async with on_postgres("postgres", database) as subject:
        yield subject


@pytest.fixture
async def owner(database):
    """Connect as the database's owner."""
    async with open_statements(database.owner) as at:
        yield at


async def give_away(owner):
    """Give the namespace `gone` to another shard."""
    await placements.install_fence(owner)
    await placements.write_placements(owner, GIVEN)


async def test_every_table_is_guarded_or_exempt(database):
    """Give a new table a column `namespace` or `head`. Otherwise a split neither guards it nor cleans it up."""
    tables = await fetch(
        database.owner,
        "SELECT schemaname || '.' || tablename FROM pg_tables WHERE schemaname = ANY ($1)"
        " EXCEPT SELECT name FROM event_store.list_placed_tables()"
        " WHERE NOT is_guarded OR key IN ('namespace', 'child_namespace', 'head')",
        [schema.name for schema in SCHEMAS],
    )

    assert set(tables) == {f"{schema}.{name}" for schema, names in OF_NO_NAMESPACE.items() for name in names.split()}


@pytest.mark.parametrize("name", ["numbers_in_new", "numbers_logged_or_watched"])
async def test_single_database_pays_nothing(database, name):
    """It has no trigger, and its plans have no condition on the map."""
    plan = await fetch(database.application, f"EXPLAIN {STATEMENTS[name].text}", 0, 10)

    assert not [line for line in plan if "owns" in line or "placed" in line]
    assert await fetch(database.owner, "SELECT 1 FROM pg_trigger WHERE tgname = 'guard_placement'") == []


async def test_store_without_the_map_writes_nothing(subject, database, owner):
    """I75: each call would succeed without the fence."""
    gone = enter(subject, "gone")
    owned, parked, ended = await gone.start_owned(), await gone.start_parked(), await gone.start_ended()
    pending = await gone.start()
    await give_away(owner)
    before = await read_rows(database.owner)
    writes = (
        *(gone.start, pending.claim, parked.resume, parked.send, parked.cancel, parked.terminate, ended.delete),
        *(owned.renew, owned.release, owned.park, owned.end, owned.continue_as_new, owned.evict, owned.note),
        *(owned.send, owned.set_meta, owned.request_permit),
        lambda: owned.append("STEP_STARTED"),
        lambda: owned.start_child("child"),
        lambda: owned.put_transcript("t"),
        lambda: owned.report("step", 0, "text"),
        lambda: gone.store.ask(c.SetPin(**ended.seen, owner="me", reason="hold")),
        lambda: gone.store.ask(c.PauseQueue(namespace="gone", queue="q")),
    )

    for write in writes:
        with pytest.raises(Elsewhere):
            await write()

    assert await read_rows(database.owner) == before


async def test_only_the_owner_can_pass_the_fence(subject, database, owner):
    """I75: the setting of the cleanup doesn't help the services' role."""
    filled = {table for table, _ in await fill(subject, database.owner, "gone")}
    guarded = filled & set(
        await fetch(database.owner, "SELECT name FROM event_store.list_placed_tables() WHERE is_guarded")
    )
    await give_away(owner)

    assert len(guarded) > 15
    for table in guarded:
        with pytest.raises(asyncpg.PostgresError, match="doesn't own gone"):
            await owner.connection.execute(f"DELETE FROM {table}")
    async with open_statements(database.application) as at:
        with pytest.raises(asyncpg.PostgresError, match="doesn't own gone"):
            await at.connection.execute("SET loom.passes_fence = on; DELETE FROM retention.archives")
        with pytest.raises(asyncpg.PostgresError, match="repeatable read"):  # its snapshot could have an old map
            await at.connection.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; DELETE FROM retention.archives")


async def test_foreign_call_fails_alone_in_a_shared_statement(subject, owner):
    """The three starts arrive in one turn of the loop, so they share a batch."""
    await give_away(owner)
    starts = [enter(subject, name).start() for name in ("kept", "gone", "kept")]

    outcomes = await asyncio.gather(*starts, return_exceptions=True)

    assert [type(outcome).__name__ for outcome in outcomes] == ["Execution", "Elsewhere", "Execution"]


async def is_blocked(database, task):
    """Return True once the task waits for the map's lock, and False if it ends instead."""
    waits = "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'advisory'"

    async def is_decided():
        return task.done() or await fetch(database.owner, waits)

    assert await poll(is_decided, every_s=0.01, within_s=30)
    return not task.done()


@pytest.fixture(params=[True, False], ids=["fence", "mutant without the lock"])
async def has_lock(request, owner):
    """Install the fence, or its mutant."""
    if not request.param:
        text = SCHEMA.read("functions/shards.sql")
        await owner.connection.execute(text.replace("pg_advisory_xact_lock_shared", ""))
    await placements.install_fence(owner)
    return request.param


@pytest.mark.exhaustive(every=3)
async def test_change_of_the_map_waits_for_admitted_writes(database, owner, has_lock):
    """I75: otherwise the write would be acknowledged after the standby is believed to have all."""
    async with open_statements(database.application) as writer, writer.connection.transaction():
        await writer.connection.execute(WRITE)
        change = asyncio.create_task(placements.write_placements(owner, GIVEN))
        assert await is_blocked(database, change) == has_lock
    await change


@pytest.mark.exhaustive(every=3)
async def test_write_during_a_change_of_the_map_sees_the_new_one(database, owner, has_lock):
    """I75: its statement began while the old map was still in force."""
    async with owner.connection.transaction(isolation="read_committed"):
        await placements.write_placements(owner, GIVEN)
        write = asyncio.create_task(fetch(database.owner, WRITE))
        await is_blocked(database, write)

    (outcome,) = await asyncio.gather(write, return_exceptions=True)
    assert ("doesn't own gone" in str(outcome)) == has_lock


async def list_work(store):
    """Return the namespaces in each list that a service works through."""
    found = {}
    for kind in ("overdue", "satisfied", "cancels", "deadlines", "closes"):
        found[kind] = {due.execution.namespace for due in (await store.ask(c.ListDue(kind=kind))).items}
    found["schedules"] = {each.namespace for each in (await store.ask(c.ListDueSchedules())).items}
    found["waitlists"] = {each.namespace for each in (await store.ask(c.ListDueWaitlists())).items}
    found["namespaces"] = set((await store.ask(c.ListNamespaces())).items)
    return found


async def test_services_skip_foreign_rows_until_the_cleanup(subject, database, owner):
    """The objects of large values matter most, because the other shard may use them again."""
    store, harness = subject.store, enter(subject, "kept")
    foreign, own = await fill(subject, database.owner, "gone"), await fill(subject, database.owner, "kept")
    await harness.pass_days(400)
    before = await list_work(store)
    assert before == {kind: {"gone", "kept"} for kind in before}
    await give_away(owner)

    await harness.send_heartbeat("node")
    purged = await store.ask(c.Purge())
    for lane in ("new", "live", "all"):
        await store.ask(c.AuditNext(lane=lane, limit=500))

    assert await list_work(store) == {kind: {"kept"} for kind in before}
    assert ([name.namespace for name in purged.objects], purged.more) == (["kept"], False)
    audited = "SELECT DISTINCT namespace FROM event_store.audits JOIN event_store.heads USING (head)"
    assert await fetch(database.owner, audited) == ["kept"]
    assert (await store.ask(c.AuditStore(limit=2))).executions == 2
    left = await read_rows(database.owner)
    assert foreign <= left
    assert {"event_store.heads", "event_store.large_values", "event_store.rates"} <= {name for name, _ in own - left}


async def test_hints_and_timers_of_foreign_executions_are_obsolete(subject, owner):
    """Consumers and timers drop their work at NotFound, but retry every other error."""
    parked = await enter(subject, "gone").start_parked()
    await give_away(owner)

    with pytest.raises(NotFound):
        await LocalStore(subject.store).ask(parked.resume_call())


@pytest.mark.exhaustive
async def test_cleanup_spares_own_namespaces_whatever_it_is_told(subject, database, owner, monkeypatch):
    """It deletes all foreign rows, also across pages."""
    monkeypatch.setattr(split_cleanup, "PAGES", 1)
    foreign, own = await fill(subject, database.owner, "gone"), await fill(subject, database.owner, "kept")
    await give_away(owner)

    await split_cleanup.delete_foreign_rows(owner, ["gone", "kept"], print)

    assert len({table for table, _ in foreign}) > 22
    assert await read_rows(database.owner) == own


async def test_migration_reaches_foreign_rows_and_guards_its_tables(subject, database, owner, monkeypatch):
    """An abort may still bring the foreign rows back."""
    await enter(subject, "gone").start()
    await give_away(owner)
    known = migrations.migrations_of(SCHEMA)
    text = "UPDATE heads SET note = 'migrated'; CREATE TABLE later (namespace text);"
    later = migrations.Migration(number=len(known) + 1, name="later", text=text)
    monkeypatch.setattr(migrations, "migrations_of", lambda schema: (*known, later))

    await migrations.migrate(database.owner, [SCHEMA])

    assert await fetch(database.owner, "SELECT note FROM event_store.heads") == ["migrated"]
    assert (await subject.store.ask(c.ListNamespaces())).items == ()
    with pytest.raises(asyncpg.PostgresError, match="doesn't own gone"):
        await fetch(database.owner, "INSERT INTO event_store.later VALUES ('gone')")


async def test_erasure_that_has_moved_stops_no_other(subject, database, owner, tmp_path, monkeypatch):
    """Before the cleanup its row is still due, and fills the page. Afterwards, the journal would bring it back."""
    monkeypatch.setattr("loom_retention.erasure.eraser.AT_ONCE", 1)
    pool, archive = await open_pool(database.application, size=1), Folder(tmp_path)
    tables = tables_in(pool, RETENTION)
    catalogue = ErasureCatalogue(tables)
    eraser = Eraser(subject.store, catalogue, CopyIndex(tables), archive, None)
    for name in ("gone", "kept"):
        erasure = Erasure(id=name, namespace=name, subject="customer", requested_at=0, state="running")
        await Journal(archive, catalogue).append(erasure)
    await give_away(owner)

    async def proceed():
        return True

    assert await eraser.run(proceed) == 0
    await eraser.run(proceed)
    assert (await catalogue.locate("kept", "kept")).state == "done"
    assert await eraser.run(proceed) != 0, "retention would spin"
    await split_cleanup.delete_foreign_rows(owner, None, print)
    assert await eraser.run(proceed, recovers=True) is None
    await pool.close()
