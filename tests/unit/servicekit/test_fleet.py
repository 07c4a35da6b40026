from __future__ import annotations

from loom.clock import ManualClock
from loom.errors import StoreUnavailable
from loom.kernel.calls import ReadStore
from loom.kernel.model.gates import FEATURES
from loom.stores.memory import MemoryEventStore
from loom_servicekit.database.tables import CannotWrite
from loom_servicekit.replicas.heartbeats import RETRY_MS, Heartbeats
from tests.fixtures.doubles.store_stub import StoreStub, fail_times


def member(store: object, *features: str, requires_store: bool = True) -> Heartbeats:
    """Return the heartbeats of a node that knows these features."""
    return Heartbeats(store, "timers", "host-1", requires_store=requires_store, features=features)  # type: ignore[arg-type]


async def test_a_service_joins_the_fleet_with_its_first_heartbeat() -> None:
    """The heartbeat contains instance, role, version and known features."""
    store = MemoryEventStore(ManualClock())

    await member(store, "redrives").step()

    (node,) = (await store.ask(ReadStore())).fleet
    assert (node.instance, node.role, node.features) == ("timers.host-1", "timers", ("redrives",))


async def test_a_service_that_does_not_know_an_enabled_feature_is_unready() -> None:
    """It would destroy data that the rest of the fleet writes."""
    old, new = (member(MemoryEventStore(ManualClock()), *knows) for knows in ((), FEATURES))

    for each in (old, new):
        await each.step()

    assert "redrives" in (old.why_unready() or "")
    assert new.why_unready() is None


async def test_an_event_store_that_cannot_write_is_unready() -> None:
    """Another replica may know the new primary.

    An outage of the database itself does not make it unready.
    """
    store = MemoryEventStore(ManualClock())
    full = StoreStub(store, heartbeat=fail_times(CannotWrite("the disk is full"), 1, store.ask))
    event_store = member(full, *FEATURES, requires_store=False)

    await event_store.step()
    assert "the disk is full" in (event_store.why_unready() or "")
    await event_store.step()
    assert event_store.why_unready() is None


async def test_a_service_that_requires_the_store_is_unready_until_it_responds() -> None:
    """The event store itself depends on no other service."""
    store = MemoryEventStore(ManualClock())
    away = StoreStub(store, heartbeat=fail_times(StoreUnavailable("nobody there"), 2, store.ask))
    consumer, event_store = member(away, *FEATURES), member(away, *FEATURES, requires_store=False)
    assert consumer.why_unready() is not None

    due_ms = await consumer.step()
    assert "nobody there" in (consumer.why_unready() or "")
    assert due_ms == RETRY_MS
    await event_store.step()
    assert event_store.why_unready() is None

    await consumer.step()
    assert consumer.why_unready() is None
