from __future__ import annotations

from pathlib import Path

from loom.clock import ManualClock
from loom.retention.policies import DAY_MS, RetentionPolicy
from loom.stores.memory import MemoryEventStore
from loom_retention.schema import SCHEMA
from loom_retention.store import SqlCatalogue
from loom_retention.sweep import Sweeper
from tests.fixtures.executions import end_execution
from tests.fixtures.own_tables import tables_of_file
from tests.fixtures.spans import Spans


async def has_leader_lease() -> bool:
    """Return True, as while the leader lease is held."""
    return True


async def test_a_retention_sweep_creates_a_trace_only_if_it_finds_something(spans: Spans, tmp_path: Path) -> None:
    """Otherwise each namespace would have a trace per minute."""
    clock = ManualClock()
    store = MemoryEventStore(clock)
    await end_execution(store, "old", "1")

    with tables_of_file(tmp_path / "retention.db", SCHEMA) as tables:
        sweeper = Sweeper(store, SqlCatalogue(tables), None, RetentionPolicy(completed=DAY_MS))
        await sweeper.run(clock.now(), dry_run=False, proceed=has_leader_lease)
        assert spans.find_all("retention sweep") == []
        clock.advance(2 * DAY_MS)
        report = await sweeper.run(clock.now(), dry_run=False, proceed=has_leader_lease)

    swept = spans.one("retention sweep")
    assert (swept.parent, swept.attributes["loom.count"]) == (None, 1)
    assert report.finished
