"""Gauges that one replica exports."""

from __future__ import annotations

import pytest

from loom.clock import ManualClock
from loom.errors import StoreUnavailable
from loom.instruments import Gauge
from loom.stores.memory import MemoryEventStore
from loom_servicekit.replicas.gauges import LEADER_TTL_MS, GaugeReader
from tests.fixtures.doubles.store_stub import StoreStub


def replica(store: StoreStub, owner: str) -> tuple[GaugeReader, Gauge]:
    """Return the survey of one process, which reads 7, and its gauge."""
    gauge = Gauge(f"loom_{owner}", "For this test", fed_by=("event-store",))

    async def read() -> None:
        gauge.set(7)

    return GaugeReader(store, "gauges", owner, (gauge,), read), gauge


async def test_one_replica_exports_the_gauges_and_another_takes_them_over() -> None:
    """Dashboards would add up two values, and a value that stayed behind would hide later changes."""
    clock = ManualClock()
    store = StoreStub(MemoryEventStore(clock))
    (one, first), (two, second) = replica(store, "one"), replica(store, "two")

    await one.step()
    await two.step()
    assert (first.series(), second.series()) == ({(): 7}, {})

    clock.advance(LEADER_TTL_MS)
    await two.step()
    await one.step()
    assert (first.series(), second.series()) == ({}, {(): 7})


async def test_gauges_are_cleared_when_the_database_does_not_respond() -> None:
    """The last value from before an outage would look like a healthy system."""
    store = StoreStub(MemoryEventStore())
    survey, gauge = replica(store, "one")
    await survey.step()

    async def fail() -> None:
        raise StoreUnavailable("gone")

    survey._read = fail
    with pytest.raises(StoreUnavailable):
        await survey.step()

    assert gauge.series() == {}
    assert survey.why_unready() is None
