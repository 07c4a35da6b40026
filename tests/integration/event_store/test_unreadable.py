"""A wait that the store can't read is shown with a reason and does not affect other executions."""

from __future__ import annotations

import sqlite3
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, closing
from pathlib import Path
from typing import Any, get_args, get_type_hints

import asyncpg
import pytest

from loom.kernel import calls as c
from loom_conformance import Subject
from loom_conformance.harness import Execution, Harness
from loom_conformance.waits import child, timer
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.sqlite.store import SqliteEventStore
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.postgres import Postgres

STRANGE = ('[{"id":"x","tide":{"turns":2}}]', '[{"id":"x","timer":{"wake_at":"soon"}}]', '{"id":"x"}')
KINDS = get_args(get_type_hints(c.ListDue)["kind"])

Execute = Callable[[str], Awaitable[Any]]


@asynccontextmanager
async def in_sqlite(folder: Path, server: Postgres) -> AsyncIterator[tuple[Subject, Execute]]:
    """Open a store on a file of its own."""
    store = SqliteEventStore.open(folder / "events.sqlite")

    async def execute(statement: str) -> Any:
        with closing(sqlite3.connect(folder / "events.sqlite")) as connection, connection:
            return connection.execute(statement).fetchall()

    try:
        yield Subject(name="sqlite", store=store), execute
    finally:
        store.close()


@asynccontextmanager
async def in_postgres(folder: Path, server: Postgres) -> AsyncIterator[tuple[Subject, Execute]]:
    """Open a store on a database of its own."""
    async with migrated_database(server) as database:
        store = await PostgresEventStore.open(database.application, size=3)
        connection = await asyncpg.connect(database.owner)
        try:
            yield Subject(name="postgres", store=store), connection.fetch
        finally:
            await connection.close()
            await store.close()


@pytest.fixture(params=[in_sqlite, in_postgres], ids=["sqlite", "postgres"])
async def store_and_sql(request: Any, tmp_path: Path, postgres: Postgres) -> AsyncIterator[tuple[Harness, Execute]]:
    """Open a store, with a function that runs SQL on its tables."""
    async with request.param(tmp_path, postgres) as (subject, execute):
        yield Harness(subject, "damaged"), execute


async def create_satisfied_parent(harness: Harness) -> Execution:
    """Create a parent whose child has ended, so that it could continue."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid", queue=None)
    await parent.park(child("kid"), timer())
    await kid.end()
    return parent


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("waits", STRANGE)
async def test_an_unreadable_wait_is_listed_with_a_reason(store_and_sql: Any, waits: str) -> None:
    """Lists, sweeps and explanations still work for all other executions."""
    harness, execute = store_and_sql
    strange, sound = await create_satisfied_parent(harness), await create_satisfied_parent(harness)
    await execute(f"UPDATE {_heads(harness)} SET waits = '{waits}' WHERE execution_id = '{strange.ref.execution_id}'")

    listed = await harness.store.ask(c.ListExecutions(namespace=harness.namespace, statuses=("parked",)))  # type: ignore[arg-type]
    due = {about: (await harness.store.ask(c.ListDue(kind=about))).items for about in KINDS}
    why = await harness.store.ask(c.ReadWhy(**strange.at))

    assert [(head.execution_id, head.display_status) for head in listed.items] == [
        (sound.ref.execution_id, "parked"),
        (strange.ref.execution_id, "blocked"),
    ]
    assert {about: [each.execution for each in found] for about, found in due.items() if found} == {
        "overdue": [sound.ref],
        "satisfied": [sound.ref],
    }
    assert "this version of Loom can't read what it waits for" in why.sentence
    assert (await harness.store.ask(c.ListNeeds())).others


async def test_sweep_does_not_mark_children_of_an_unreadable_wait(store_and_sql: Any) -> None:
    """A newer version that can read the wait still finds the parent (I38)."""
    harness, execute = store_and_sql
    parent = await create_satisfied_parent(harness)
    ((waits,),) = await execute(f"SELECT waits FROM {_heads(harness)} WHERE waits IS NOT NULL")
    await execute(f"UPDATE {_heads(harness)} SET waits = '{STRANGE[0]}' WHERE waits IS NOT NULL")
    assert await parent.due("satisfied") == []

    await execute(f"UPDATE {_heads(harness)} SET waits = '{waits}' WHERE waits IS NOT NULL")

    assert [due.keys for due in await parent.due("satisfied")] == [("kid",)]


async def test_writing_the_head_keeps_an_unreadable_wait(store_and_sql: Any) -> None:
    """An older version that writes the head, for a note, must not change a wait that newer versions can read."""
    harness, execute = store_and_sql
    parent = await create_satisfied_parent(harness)
    await execute(f"UPDATE {_heads(harness)} SET waits = '{STRANGE[0]}' WHERE waits IS NOT NULL")

    await harness.store.ask(c.SetNote(**parent.seen, note="look here"))

    ((waits,),) = await execute(f"SELECT waits FROM {_heads(harness)} WHERE waits IS NOT NULL")
    assert waits.replace(" ", "") == STRANGE[0]


def _heads(harness: Harness) -> str:
    return "heads" if harness.subject.name == "sqlite" else "event_store.heads"
