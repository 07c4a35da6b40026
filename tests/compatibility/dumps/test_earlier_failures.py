"""Executions that failed under e5541ca are grouped by cause after the upgrade."""

from loom.ids import Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom_embedded.schemas import SCHEMAS
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.database.migrations import APPLICATION, migrate
from tests.compatibility.dumps.keeping import POSTGRES, SQLITE, restored_database
from tests.fixtures.stores import upgraded_sqlite

NAMESPACE = Namespace("conformance")


async def check_grouped(store):
    """Compare the groups with the list of failed executions."""
    failed = await store.ask(c.ListExecutions(namespace=NAMESPACE, statuses=(Status.FAILED,)))
    groups = await store.ask(c.ListFailures(namespace=NAMESPACE))

    assert failed.items
    assert {each for group in groups.items for each in group.oldest} == {head.ref for head in failed.items}


async def test_postgres_groups_the_failures_of_a_release(postgres):
    """A migration adds their rows."""
    async with restored_database(postgres, POSTGRES / "event_store.9-timers.1-retention.1.sql.xz") as name:
        await migrate(postgres.database_url(name), SCHEMAS)
        store = await PostgresEventStore.open(postgres.database_url(name, APPLICATION))
        try:
            await check_grouped(store)
        finally:
            await store.close()


async def test_sqlite_groups_the_failures_of_a_release(tmp_path):
    """A migration adds their rows."""
    async with upgraded_sqlite(SQLITE / "event-store.4.sql.xz", tmp_path) as subject:
        await check_grouped(subject.store)
