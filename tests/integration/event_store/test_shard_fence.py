"""A database refuses writes to a namespace that it has given away, and goes on with the others."""

import asyncio

import pytest

from loom.kernel import calls as c
from loom_event_store.placements import Placements
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.database.tables import Elsewhere
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.shards import make_shards


async def test_foreign_call_fails_alone_in_a_shared_statement(postgres):
    async with migrated_database(postgres) as main, migrated_database(postgres) as other:
        store = await PostgresEventStore.open(main.application)
        assert await store.read_placements() == Placements()
        await make_shards({"main": (main.owner, "http://a"), "b": (other.owner, "http://b")}, {"gone": "b"})
        assert (await store.read_placements()).locate("gone") == "b"
        kept, gone = (
            asyncio.create_task(
                store.ask(
                    c.Start(namespace=name, execution_id="x", workflow="w", code_version="0", queue="q", batch_id="b")
                )
            )
            for name in ("kept", "gone")
        )
        await kept
        with pytest.raises(Elsewhere):
            await gone
        await store.close()
