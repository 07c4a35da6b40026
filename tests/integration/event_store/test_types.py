"""`types` on Postgres: in the functions, beside services of e5541ca, and in the migration that adds them."""

from __future__ import annotations

import asyncio
from unittest.mock import patch

import asyncpg
import pytest

from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.raw_json import RawJson
from loom_conformance.harness import Harness
from loom_conformance.waits import child, message
from loom_embedded.schemas import SCHEMAS
from loom_event_store.postgres import store as postgres_store
from loom_servicekit.background.retries import poll
from loom_servicekit.database.migrations import migrate
from tests.compatibility.dumps.keeping import POSTGRES, restored_database
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.stores import on_postgres

TYPES = RawJson('{"total":"Decimal"}')
END = NewEvent(kind="EXECUTION_COMPLETED", types=TYPES)
WAITING = "SELECT count(*) FROM pg_locks WHERE NOT granted AND relation = to_regclass($1)"


@pytest.fixture
async def database(postgres):
    """Create a migrated database."""
    async with migrated_database(postgres) as database:
        yield database


@pytest.fixture
async def harness(database):
    """Open a store on it."""
    async with on_postgres("postgres", database) as subject:
        yield Harness(subject, "types")


async def test_calls_with_types_are_made_by_the_functions(harness):
    """The kernel needs several round trips, and calls with types are common."""
    with patch.object(postgres_store.OptimisticCalls, "make", side_effect=AssertionError("left to the kernel")):
        parent = await harness.start_owned(types=TYPES)
        await parent.append(NewEvent(kind="STEP_COMPLETED", types=TYPES))
        kid = await parent.start_child("kid", code_version="0", types=TYPES)
        await kid.claim()
        await kid.append(END)
        await parent.send(message_id="m", types=TYPES)
        await parent.append(NewEvent(kind="MESSAGE_CONSUMED", message_id="m"))
        await parent.park(child("kid"))
        await parent.resume("kid", "kid")
        await parent.claim()
        await parent.park(message("mail"))
        await parent.send(types=TYPES)

    noted = [event.kind for event in await parent.log() if event.types == TYPES]
    assert noted == ["EXECUTION_STARTED", "STEP_COMPLETED", "MESSAGE_CONSUMED", "CHILD_OUTCOME", "MESSAGE_CONSUMED"]
    assert [event.types for event in await kid.log()] == [TYPES, TYPES]


async def test_pages_count_the_types(harness):
    """Five of these would exceed the size of a page."""
    large = RawJson.of("x" * 1_000_000)
    execution = await harness.start_owned()
    for _ in range(5):
        await execution.append(NewEvent(kind="A", types=large))
        await execution.send(types=large)

    assert len((await harness.store.ask(c.ReadEvents(**execution.at, from_seq=2))).events) == 4
    assert len(await execution.inbox()) == 4


@pytest.mark.exhaustive
async def test_migration_gives_way_to_a_call_that_locks_the_tables_in_another_order(postgres):
    """Otherwise Postgres would end one of them because of a deadlock."""
    async with restored_database(postgres, POSTGRES / "event_store.9-timers.1-retention.1.sql.xz") as name:
        url = postgres.database_url(name)
        reader = await asyncpg.connect(url)
        async with reader.transaction():
            await reader.execute("SELECT count(*) FROM event_store.inbox")
            migration = asyncio.create_task(migrate(url, SCHEMAS))
            assert await poll(lambda: reader.fetchval(WAITING, "event_store.inbox"), every_s=0.01, within_s=30)
            await reader.execute("SELECT count(*) FROM event_store.events")
        await reader.close()

        assert "event_store/0011_types" in await migration


async def test_read_that_waits_for_a_new_column_of_heads_succeeds(postgres):
    """Its function has begun with the former type of a row, so the store repeats it."""
    async with migrated_database(postgres) as database:
        store, owner = (
            await postgres_store.PostgresEventStore.open(database.application),
            await asyncpg.connect(database.owner),
        )
        await store.ask(c.Start(namespace="n", execution_id="e", batch_id="b", workflow="w"))
        read = c.ReadHead(namespace="n", execution_id="e")
        await store.ask(read)

        async with owner.transaction():
            await owner.execute("ALTER TABLE event_store.heads ADD COLUMN later text")
            reading = asyncio.create_task(store.ask(read))
            assert await poll(lambda: owner.fetchval(WAITING, "event_store.heads"), every_s=0.01, within_s=30)

        assert (await reading).workflow == "w"
        await owner.close()
        await store.close()
