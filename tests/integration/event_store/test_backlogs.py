from __future__ import annotations

import logging

import pytest

from loom.kernel import calls as c
from loom_event_store.monitoring.backlogs import LATE_MS, BacklogWatch, format_warnings
from tests.fixtures.kernel.drivers import StoreHarness


def test_long_queue_waits_are_logged_and_short_ones_are_not() -> None:
    """The log shows a shortage of workers before anybody asks why executions wait."""
    harness = StoreHarness()
    first, _ = harness.start(), harness.start()
    harness.store.rows.outbox.clear()
    harness.clock.advance(LATE_MS)
    assert [*format_warnings(harness.do(c.ListQueues()))] == []

    harness.clock.advance(1)

    (warning,) = format_warnings(harness.do(c.ListQueues()))
    assert warning.startswith(
        f"queue default of shop: 2 waiting for a worker; {first.ref.execution_id} has waited 1m00s"
    )


def test_unpublished_hints_are_logged() -> None:
    """Without hints no work is lost, but all of it is late."""
    harness = StoreHarness()
    harness.start_ended()
    harness.start().claim(ttl_ms=10 * LATE_MS)

    harness.clock.advance(LATE_MS + 1)

    assert [*format_warnings(harness.do(c.ListQueues()))] == [
        "the oldest hint has waited 1m00s to be published: no replica of the event store reaches the brokers"
    ]


async def test_only_one_replica_logs_backlog_warnings(caplog: pytest.LogCaptureFixture) -> None:
    """The other replicas would only repeat it."""
    harness = StoreHarness()
    harness.start()
    harness.store.rows.outbox.clear()
    harness.clock.advance(LATE_MS + 1)
    replicas = [BacklogWatch(harness.store, owner) for owner in ("one", "two")]

    with caplog.at_level(logging.WARNING, "loom_event_store.monitoring.backlogs"):
        for replica in replicas:
            await replica.step()

    assert len(caplog.messages) == 1
    assert "no worker on queue 'default' runs 'w@0'" in caplog.messages[0]
