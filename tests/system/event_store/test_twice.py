"""A call that is sent twice at once, as by a client whose connection broke, through two replicas of one database."""

from __future__ import annotations

import asyncio
import sqlite3
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace
from pathlib import Path as File
from typing import Any

import asyncpg
import pytest
import pytest_asyncio

from loom.clock import ManualClock
from loom.stores.event_store import EventStore
from loom.wire.paths import PATHS, Path
from loom_conformance.harness import Harness, mint
from loom_conformance.subject import Subject
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.sqlite.store import SqliteEventStore
from tests.fixtures.event_stores import DatabaseClock, migrated_database
from tests.fixtures.postgres import Postgres
from tools.drills.fuzz.calls import MAKERS
from tools.drills.interleavings.offers import NOT_RECOGNISED, calls_of_port, list_offers
from tools.drills.interleavings.oracle import ALIKE, try_alone, without_pending_work
from tools.drills.interleavings.scenarios import SCENARIOS, build_scenario
from tools.drills.interleavings.tables import from_memory, to_canonical_text

ROWS = """
SELECT (SELECT count(*) FROM {0}heads), (SELECT sum(token) FROM {0}heads), (SELECT count(*) FROM {0}events),
       (SELECT count(*) FROM {0}edges), (SELECT count(*) FROM {0}inbox), (SELECT count(*) FROM {0}pins),
       (SELECT count(*) FROM {0}grants), (SELECT count(*) FROM {0}outbox), (SELECT sum(term) FROM {0}leader_leases)
"""


@dataclass(frozen=True, slots=True)
class Replicas:
    """Two stores over one database. `measure` returns how much the database holds."""

    one: EventStore
    two: EventStore
    measure: Callable[[], Awaitable[list[int]]]


@asynccontextmanager
async def on_file(folder: File) -> AsyncIterator[Replicas]:
    """Open one SQLite file twice, as two processes would."""
    file, clock = folder / "events.sqlite", ManualClock()
    one, two = [SqliteEventStore.open(file, clock=clock) for _ in range(2)]
    reader = sqlite3.connect(file)

    async def measure() -> list[int]:
        return [value or 0 for value in reader.execute(ROWS.format("")).fetchone()]

    yield Replicas(one, two, measure)
    reader.close()
    one.close()
    two.close()


@asynccontextmanager
async def on_database(postgres: Postgres) -> AsyncIterator[Replicas]:
    """Open two stores on one Postgres database."""
    async with migrated_database(postgres) as database:
        clock = DatabaseClock(database.owner)
        one, two = [await PostgresEventStore.open(database.application, size=2) for _ in range(2)]
        reader = await asyncpg.connect(database.owner)

        async def measure() -> list[int]:
            return [int(value or 0) for value in await reader.fetchrow(ROWS.format("event_store.")) or ()]

        yield Replicas(one, two, measure)
        await reader.close()
        await one.close()
        await two.close()
        clock.close()


@pytest_asyncio.fixture(scope="module", loop_scope="module", params=["file", "database"])
async def replicas(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory, postgres: Postgres
) -> AsyncIterator[Replicas]:
    """Open two replicas on each kind of database."""
    opened = on_file(tmp_path_factory.mktemp("twice")) if request.param == "file" else on_database(postgres)
    async with opened as both:
        yield both


async def effect(replicas: Replicas, path: Path, *stores: EventStore) -> tuple[list[Any], list[int]]:
    """Make one new call of this path and send it through all of the stores at once.

    Returns the responses and what the call added to the database.
    """
    call = await MAKERS[path](Harness(Subject("twice", replicas.one), "twice"))
    call = replace(call, batch_id=mint()) if path.has_key else call
    before = await replicas.measure()
    answers = await asyncio.gather(*(store.ask(call) for store in stores))
    return answers, [after - was for after, was in zip(await replicas.measure(), before, strict=True)]


@pytest.mark.asyncio(loop_scope="module")
@pytest.mark.parametrize(
    "path", [path for path in PATHS if path.name not in NOT_RECOGNISED], ids=lambda path: path.name
)
async def test_a_call_sent_twice_at_once_takes_effect_once(replicas: Replicas, path: Path) -> None:
    """I3: whichever comes second counts as a retry. The calls come from the port's table; one without a maker raises
    KeyError.
    """
    _, once = await effect(replicas, path, replicas.one)

    (first, second), twice = await effect(replicas, path, replicas.one, replicas.two)

    assert without_pending_work(first) == without_pending_work(second)
    assert twice == once


@pytest.mark.parametrize("name", [call.name for call in calls_of_port() if call.name not in NOT_RECOGNISED])
def test_a_retry_returns_the_original_response_and_changes_nothing(name: str) -> None:
    """I3: in every scenario in which the call succeeds. `test_schedules.py` runs both calls at the same time."""
    for setting in SCENARIOS:
        for each in try_alone(setting, name):
            if each.succeeds:
                harness = build_scenario(setting, ALIKE)
                call = list_offers(harness, name)[each.move.offer]

                texts = []
                for _ in range(2):
                    answer = without_pending_work(harness.do(call))
                    texts.append(to_canonical_text(ALIKE, from_memory(harness.store.rows), [answer]))

                assert texts[0] == texts[1], f"{each.move} in {setting.__name__}"
