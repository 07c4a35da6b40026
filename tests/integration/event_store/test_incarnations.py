"""A random incarnation that another execution already has."""

from dataclasses import replace
from random import Random

import pytest

from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database

START = c.Start(
    namespace=Namespace("n"), execution_id=ExecutionId("one"), batch_id="b", workflow="w", code_version="0", queue="q"
)


@pytest.mark.parametrize("members", [{}, {"if_exists": "again", "debounce_ms": 1000}], ids=["plain", "debounced"])
async def test_an_incarnation_that_collides_is_discarded(postgres, members):
    """Two processes have the same seed, so the second one draws the incarnation of the first."""
    async with migrated_database(postgres) as database:
        first, second = [await PostgresEventStore.open(database.application, rng=Random(0)) for _ in range(2)]
        try:
            started = [await first.ask(START)]

            for id in ("two", "three"):
                started.append(await second.ask(replace(START, execution_id=ExecutionId(id), **members)))
        finally:
            await first.close()
            await second.close()

    assert len({each.execution.incarnation for each in started}) == 3
