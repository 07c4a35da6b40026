from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from pathlib import Path

import pytest

from loom.clock import ManualClock
from loom.stores.timer_store import MemoryTimerStore, TimerStore
from loom_servicekit.database.postgres import open_pool
from loom_servicekit.database.storage import tables_in
from loom_timers.schema import SCHEMA
from loom_timers.store import SqlTimerStore
from tests.fixtures.event_stores import DatabaseClock, migrated_database
from tests.fixtures.own_tables import tables_of_file


@pytest.fixture(params=["memory", "sqlite", "postgres"])
async def timers_and_clock(
    request: pytest.FixtureRequest, tmp_path: Path
) -> AsyncIterator[tuple[TimerStore, ManualClock]]:
    """Open every implementation of the timer store, on a clock that tests move."""
    async with AsyncExitStack() as stack:
        if request.param == "postgres":
            database = await stack.enter_async_context(migrated_database(request.getfixturevalue("postgres")))
            clock: ManualClock = stack.enter_context(DatabaseClock(database.owner))
            pool = await open_pool(database.application, size=4)
            stack.push_async_callback(pool.close)
            yield SqlTimerStore(tables_in(pool, SCHEMA)), clock
            return
        clock = ManualClock()
        if request.param == "memory":
            yield MemoryTimerStore(clock), clock
            return
        yield SqlTimerStore(stack.enter_context(tables_of_file(tmp_path / "timers.db", SCHEMA, clock))), clock


@pytest.fixture
def timers(timers_and_clock: tuple[TimerStore, ManualClock]) -> TimerStore:
    """Return the timer store."""
    return timers_and_clock[0]


@pytest.fixture
def clock(timers_and_clock: tuple[TimerStore, ManualClock]) -> ManualClock:
    """Return the clock of the timer store."""
    return timers_and_clock[1]
