import asyncio
from dataclasses import replace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from loom.clock import ManualClock
from loom.errors import NotParked, StoreUnavailable
from loom.ids import Chain, ExecutionId, ExecutionRef, Incarnation, Namespace
from loom.kernel.calls import Due, DueList, ListDue
from loom.stores.memory import MemoryEventStore
from loom.testing.virtual_time import LoopClock, run_virtually
from loom_servicekit.replicas.leadership import Leadership
from loom_servicekit.replicas.sweeps import EVERY_MS, HINT_MS, PAGE, Sweep
from tests.fixtures.doubles.store_stub import StoreStub


def make_finding(number: int) -> Due:
    """Return an execution that a sweep found."""
    execution = ExecutionRef(
        namespace=Namespace("shop"), execution_id=ExecutionId(f"e{number}"), incarnation=Incarnation(number)
    )
    return Due(execution=execution, chain=Chain(number))


class Listing:
    """A store in which a sweep finds `count` executions, page by page."""

    def __init__(self, count: int) -> None:
        self.findings = [make_finding(number) for number in range(count)]
        self.asked: list[ListDue] = []
        self.outbox_age_ms = 0

    async def list_due(self, call: ListDue) -> DueList:
        self.asked.append(call)
        first = int(call.cursor or 0)
        last = first + call.limit
        page = tuple(self.findings[first:last])
        cursor = str(last) if last < len(self.findings) else None
        return DueList(items=page, cursor=cursor, outbox_age_ms=self.outbox_age_ms)


class FakeSweepHandler:
    """A sweep handler that records its calls. `outcomes` sets the result or exception by execution."""

    def __init__(self, **outcomes: Any) -> None:
        self.outcomes = outcomes
        self.given: list[str] = []

    async def act(self, due: Due) -> bool:
        self.given.append(due.execution.execution_id)
        outcome = self.outcomes.get(due.execution.execution_id, True)
        if isinstance(outcome, Exception):
            raise outcome
        return bool(outcome)


@pytest.fixture
def store() -> StoreStub:
    """Return the store of the leader leases."""
    return StoreStub(MemoryEventStore(ManualClock()))


def sweep(store: StoreStub, handler: FakeSweepHandler, owner: str = "one") -> Sweep:
    """Return the sweep of one replica."""
    return Sweep(store, Leadership(store, "sweep", owner), "overdue", handler.act, grace_ms=5_000)


def test_an_idle_leader_keeps_its_lease_with_a_renewal_in_every_second_round() -> None:
    """Each renewal costs several statements."""

    async def scenario():
        store = StoreStub(memory := MemoryEventStore(LoopClock()))
        store.overrides["acquire_leadership"] = renew = AsyncMock(side_effect=memory.ask)
        one = sweep(store, FakeSweepHandler())

        for _ in range(10):
            await one.step()
            await asyncio.sleep(1.1 * EVERY_MS / 1000)
            assert not await Leadership(memory, "sweep", "rival").acquire_or_renew()

        assert renew.call_count == 5

    run_virtually(scenario)


async def test_a_sweep_handles_every_page(store: StoreStub) -> None:
    """A page has at most 500 executions."""
    listing, handler = Listing(2 * PAGE + 1), FakeSweepHandler()
    store.overrides["list_due"] = listing.list_due
    one = sweep(store, handler)

    await one.step()

    assert sorted(handler.given) == sorted(due.execution.execution_id for due in listing.findings)
    assert [call.cursor for call in listing.asked] == [None, "500", "1000"]
    assert {(call.kind, call.grace_ms, call.limit) for call in listing.asked} == {("overdue", 5_000, PAGE)}
    assert one.found == 2 * PAGE + 1


async def test_only_work_with_an_overdue_hint_counts_as_unannounced(store: StoreStub) -> None:
    """A healthy system reports no lost hints, although a sweep may find work whose hint is on its way or
    that has none.
    """
    listing = Listing(3)
    for number, late_ms in enumerate((None, HINT_MS - 1, HINT_MS)):
        listing.findings[number] = replace(listing.findings[number], late_ms=late_ms)
    store.overrides["list_due"] = listing.list_due
    one = sweep(store, FakeSweepHandler())

    await one.step()

    assert (one.found, one.unannounced) == (3, 1)


async def test_a_sweep_hurries_as_long_as_hints_are_stuck(store: StoreStub) -> None:
    """With silent brokers, each sleep would otherwise take up to 10 seconds longer."""
    listing = Listing(0)
    store.overrides["list_due"] = listing.list_due
    one, delays_ms = sweep(store, FakeSweepHandler()), []

    for listing.outbox_age_ms in (HINT_MS - 1, HINT_MS, HINT_MS, 0, 0):
        delays_ms.append(await one.step())

    assert delays_ms == [None, 1_000, 1_000, None, None]
    assert [call.grace_ms for call in listing.asked] == [5_000, 5_000, 0, 0, 5_000]


async def test_a_hurried_sweep_counts_recent_work_as_unannounced(store: StoreStub) -> None:
    """The metric must not fall silent just while hints are stuck."""
    listing = Listing(2)
    listing.findings[0] = replace(listing.findings[0], late_ms=0)
    listing.outbox_age_ms = HINT_MS
    store.overrides["list_due"] = listing.list_due
    one = sweep(store, FakeSweepHandler())

    await one.step()

    assert (one.found, one.unannounced) == (2, 1)


async def test_found_counter_ignores_items_already_handled(store: StoreStub) -> None:
    """The counter stays near 0 while the bus works."""
    store.overrides["list_due"] = Listing(3).list_due
    one = sweep(store, FakeSweepHandler(e0=NotParked(), e1=False))

    await one.step()

    assert one.found == 1


async def test_a_failing_item_does_not_stop_the_sweep(store: StoreStub) -> None:
    """I38: the other executions are handled first, then the round fails visibly."""
    store.overrides["list_due"] = Listing(PAGE + 20).list_due
    handler = FakeSweepHandler(e0=ZeroDivisionError())
    one = sweep(store, handler)

    with pytest.raises(ZeroDivisionError):
        await one.step()

    assert len(handler.given) == PAGE + 20
    assert one.found == PAGE + 19


async def test_an_outage_of_the_store_fails_the_sweep(store: StoreStub) -> None:
    """The loop backs off, and the service becomes unready."""
    store.overrides["list_due"] = Listing(3).list_due

    with pytest.raises(StoreUnavailable):
        await sweep(store, FakeSweepHandler(e1=StoreUnavailable("down"))).step()


async def test_only_the_leader_sweeps(store: StoreStub) -> None:
    """Another replica takes the leader lease as soon as the first one stops."""
    store.overrides["list_due"] = Listing(1).list_due
    mine, others = FakeSweepHandler(), FakeSweepHandler()
    one, two = sweep(store, mine, "one"), sweep(store, others, "two")
    await one.step()
    await two.step()
    assert (len(mine.given), len(others.given)) == (1, 0)

    await one.stop()
    await two.step()

    assert len(others.given) == 1


async def test_a_sweep_stops_between_pages_if_it_loses_the_leader_lease(store: StoreStub) -> None:
    """The leader lease is checked before every page."""
    listing, handler = Listing(3 * PAGE), FakeSweepHandler()

    async def list_and_be_overtaken(call: ListDue) -> DueList:
        if call.cursor == str(PAGE):
            store.overrides["acquire_leadership"] = refuse
        return await listing.list_due(call)

    async def refuse(call: Any) -> Any:
        raise NotParked("an example of a refusal")

    store.overrides["list_due"] = list_and_be_overtaken

    await sweep(store, handler).step()

    assert len(handler.given) == 2 * PAGE
