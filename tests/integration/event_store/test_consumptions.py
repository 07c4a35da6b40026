"""The function that consumes a message on Postgres, for today's services and those of the last release."""

import pytest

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
