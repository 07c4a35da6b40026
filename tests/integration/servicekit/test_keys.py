"""The keys of Loom's tables: each table has one, and a database that lacks one is noticed."""

from unittest.mock import AsyncMock

import asyncpg
import pytest

from loom.errors import StoreUnavailable
from loom.ids import Instant
from loom.retention.sweeps import Report
from loom_cli.commands.doctor.checks.database import check_database
from loom_cli.commands.doctor.checks.settings import DoctorSettings
from loom_embedded.schemas import SCHEMAS
from loom_retention.schema import SCHEMA as RETENTION
from loom_retention.store import SWEEPS_KEPT, SqlCatalogue
from loom_servicekit.database import migrations, schema_check
from loom_servicekit.database.migrations import (
    SQL,
    MigrationFailed,
    keys_of,
    migrate,
    migrations_of,
    read_lost_keys,
    read_record,
)
from loom_servicekit.database.postgres import open_pool
from loom_servicekit.database.schema_check import SchemaCheck
from loom_servicekit.database.storage import tables_in
from loom_servicekit.database.table_keys import Key, list_keys
from loom_servicekit.database.tables import Statement
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.waiting import await_new_round

WITHOUT_IDENTITY = """
SELECT oid::regclass::text FROM pg_class AS own
 WHERE relkind IN ('r', 'p') AND relnamespace::regnamespace::text = ANY ($1) AND relreplident <> 'f' AND NOT EXISTS (
    SELECT FROM pg_index WHERE indrelid = own.oid AND (indisreplident OR indisprimary AND own.relreplident = 'd')
)
"""


@pytest.fixture
async def database(postgres):
    """Create a migrated database of the test's own."""
    async with migrated_database(postgres) as database:
        yield database


@pytest.fixture
async def owner(database):
    """Connect as the database's owner."""
    connection = await asyncpg.connect(database.owner)
    yield connection
    await connection.close()


async def test_every_table_has_a_replica_identity(owner):
    """Without one, a publication FOR ALL TABLES makes Postgres refuse its updates and deletes."""
    names = ["loom", *(schema.name for schema in SCHEMAS)]
    assert await owner.fetch(WITHOUT_IDENTITY, names) == []

    await owner.execute("ALTER TABLE retention.sweeps DROP CONSTRAINT sweeps_pkey")

    assert await owner.fetchval(WITHOUT_IDENTITY, names) == "retention.sweeps"


async def test_sweeps_are_trimmed_under_a_publication_and_a_refusal_names_its_cause(database, owner):
    """All of them start in the same millisecond, except for the oldest."""
    await owner.execute("CREATE PUBLICATION everything FOR ALL TABLES")
    pool = await open_pool(database.application)
    catalogue = SqlCatalogue(tables_in(pool, RETENTION))
    try:
        for at in (1, *[2] * SWEEPS_KEPT):
            await catalogue.write_sweep(make_report(at))
        assert [report.started_at for report in await catalogue.read_sweeps(500)] == [2] * SWEEPS_KEPT

        await owner.execute("ALTER TABLE retention.sweeps DROP CONSTRAINT sweeps_pkey")

        with pytest.raises(StoreUnavailable, match=r'55000: cannot delete from table "sweeps" .* replica identity'):
            await catalogue.write_sweep(make_report(3))
    finally:
        await pool.close()


def make_report(at):
    """Return the report of a sweep that found nothing."""
    return Report(started_at=Instant(at), dry_run=False, finished=True, counts={}, items=())


async def read_keys(connection, schema):
    """Return the keys that Postgres has."""
    rows = await connection.fetch(SQL["read_keys"].text, [schema])
    return {Key(row["name"], tuple(row["columns"])) for row in rows}


@pytest.mark.exhaustive
async def test_the_keys_in_the_migrations_are_those_that_postgres_has_after_each(postgres):
    """If this fails, teach `table_keys.py` the new migration's statement."""
    name = await postgres.create_database()
    connection = await asyncpg.connect(postgres.database_url(name))
    try:
        await connection.execute("SELECT set_config('loom.application', current_user, false)")
        await connection.execute(SQL["record"].text)
        for schema in SCHEMAS:
            for migration in migrations_of(schema):
                await migrations._apply(connection, schema, migration, migration.text)
                assert keys_of(schema, migration.number) == await read_keys(connection, schema.name), migration.name
    finally:
        await connection.close()
        await postgres.drop_database(name)


async def test_statements_that_change_keys_are_understood(owner):
    """Later migrations may use them."""
    scripts = [
        "CREATE TABLE a (\n id int PRIMARY KEY, -- UNIQUE; no\n b int,\n c int UNIQUE,\n UNIQUE (b, c)\n)",
        "ALTER TABLE a DROP CONSTRAINT a_pkey, ADD PRIMARY KEY (b, id)",
        "ALTER TABLE a ADD COLUMN d int UNIQUE; ALTER TABLE a DROP CONSTRAINT a_b_c_key",
        "ALTER TABLE a ADD CONSTRAINT named UNIQUE (c, d); CREATE UNIQUE INDEX one ON a (id) INCLUDE (b) WHERE c > 0",
        "ALTER TABLE a RENAME TO e; DROP INDEX more.one; ALTER TABLE e DROP CONSTRAINT named",
        "DROP TABLE e",
    ]
    await owner.execute("CREATE SCHEMA more; SET search_path = more")

    for count, script in enumerate(scripts, 1):
        await owner.execute(script)
        assert list_keys(scripts[:count]) == await read_keys(owner, "more"), script


async def test_the_loss_of_any_key_is_noticed(owner):
    """Also that of a key whose table has another one, and an index that isn't in force."""
    record = await read_record(owner)
    indexes = "SELECT indexrelid, relnamespace::regnamespace::text FROM pg_index JOIN pg_class ON oid = indrelid"
    rows = await owner.fetch(f"{indexes} WHERE indisunique AND relnamespace::regnamespace::text !~ '^(pg_|loom)'")
    assert await read_lost_keys(owner, SCHEMAS, record) == {}

    for index, schema in rows:
        await owner.execute("UPDATE pg_index SET indisvalid = false WHERE indexrelid = $1", index)
        assert list(await read_lost_keys(owner, SCHEMAS, record)) == [schema]
        await owner.execute("UPDATE pg_index SET indisvalid = true WHERE indexrelid = $1", index)
    assert len(rows) > 40


async def test_services_doctor_and_migrate_name_a_lost_key(database, owner):
    """A newer version may have replaced the key, so only that one judges its schema."""
    pool = await open_pool(database.application)
    check = SchemaCheck(pool, SCHEMAS, every_ms=10)
    await check.start()
    try:
        await await_new_round(check)
        assert check.why_unready() is None

        await owner.execute("ALTER TABLE event_store.heads DROP CONSTRAINT heads_namespace_execution_id_key")

        await await_new_round(check)
        lost = "event_store lacks the unique key of heads (namespace, execution_id), so rows may exist twice"
        assert str(check.why_unready()).startswith(
            f"{lost}: stop the services, and restore a backup into an empty database"
        )
        findings = await check_database(DoctorSettings(db_url=database.application))
        assert [finding.found for finding in findings if finding.verdict == "wrong"] == [lost]
        with pytest.raises(MigrationFailed, match="lacks the unique key of heads"):
            await migrate(database.owner, SCHEMAS)

        await owner.execute("INSERT INTO loom.migrations VALUES ('event_store', 999, 'later', 'c')")
        await await_new_round(check)
        assert check.why_unready() is None
    finally:
        await check.stop()
        await pool.close()


async def test_a_mutant_that_trusts_an_invalid_index_is_noticed(owner, monkeypatch):
    """Negative control."""
    monkeypatch.setitem(SQL, "read_keys", Statement(SQL["read_keys"].text.replace(" AND indisvalid", ""), ()))

    with pytest.raises(AssertionError):
        await test_the_loss_of_any_key_is_noticed(owner)


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("module", [schema_check, migrations], ids=["services", "migrate"])
async def test_a_mutant_that_misses_no_key_is_noticed(database, owner, monkeypatch, module):
    """Negative control."""
    monkeypatch.setattr(module, "read_lost_keys", AsyncMock(return_value={}))

    with pytest.raises((AssertionError, pytest.fail.Exception)):
        await test_services_doctor_and_migrate_name_a_lost_key(database, owner)
