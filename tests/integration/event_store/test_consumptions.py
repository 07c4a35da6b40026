"""The function that consumes a message on Postgres, for today's services and those of the last release."""

import asyncpg
import pytest

from loom.kernel.store.digests import grant_hash
from loom_conformance import Subject
from loom_conformance.debts import pay
from loom_conformance.harness import Harness, event
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database


@pytest.fixture
async def owned(postgres):
    """Yield a running execution with the waiting message `m`, and the URL of its database."""
    async with migrated_database(postgres) as database:
        store = await PostgresEventStore.open(database.application, size=2)
        execution = await Harness(Subject(name="postgres", store=store), "consumptions").start_owned()
        await execution.send(message_id="m")
        yield execution, database.application
        await store.close()


async def test_a_result_and_the_next_message_need_one_statement(owned):
    """The step has an undo."""
    execution, _ = owned
    call = execution.append_call(*pay(), event("MESSAGE_CONSUMED", message_id="m"))

    appended = await execution.store._frequent.make(call)

    assert appended.last_seq == 4


async def test_the_function_of_the_last_release_still_consumes(owned):
    """Its services call it during an upgrade."""
    execution, url = owned
    own = execution.credential
    writer = {"incarnation": own.incarnation, "token": own.token, "grant_hash": grant_hash(own.grant_secret)}
    call = {**execution.at, **writer, "batch_id": "b", "digest": "d", "message_id": "m", "wait": "w", "room": 9}

    connection = await asyncpg.connect(url)
    rows = await connection.fetch("SELECT * FROM event_store.consume_v2($1)", [{**call, "execution_id": "x"}, call])
    await connection.close()

    assert [(row["item"], row["last_seq"], row["messages"]) for row in rows] == [(2, 2, False)]
    assert (await execution.log())[-1].payload.parse()["wait"] == "w"
