from collections.abc import AsyncIterator
from contextlib import closing
from pathlib import Path

import pytest

from loom.clock import ManualClock
from loom.stores.memory import MemoryEventStore
from loom.stores.timer_store import MemoryTimerStore
from loom_event_store.sqlite.store import SqliteEventStore
from loom_timers.schema import SCHEMA
from loom_timers.store import SqlTimerStore
from tests.fixtures.cluster import Cluster
from tests.fixtures.own_tables import tables_of_file


@pytest.fixture(params=["memory", "memory over rest", "sqlite"])
async def cluster(request: pytest.FixtureRequest, tmp_path: Path) -> AsyncIterator[Cluster]:
    """Run all services over memory, over memory with HTTP between them, and over SQLite."""
    clock = ManualClock()
    if request.param != "sqlite":
        cluster = Cluster(MemoryEventStore(clock), MemoryTimerStore(clock), clock, rest="rest" in request.param)
        await cluster.start()
        yield cluster
        await cluster.stop()
        return
    with (
        closing(SqliteEventStore.open(tmp_path / "loom.db", clock=clock)) as store,
        tables_of_file(tmp_path / "timers.db", SCHEMA, clock) as tables,
    ):
        cluster = Cluster(store, SqlTimerStore(tables), clock)
        await cluster.start()
        yield cluster
        await cluster.stop()
