from types import SimpleNamespace

import pytest

from loom.clock import ManualClock
from loom.errors import StoreUnavailable, UnchangedMismatch
from loom.kernel.calls import AcquireLeadership, ReadLeaderLease
from loom.kernel.model.heads import LeaderLease
from loom.stores.memory import MemoryEventStore
from loom_servicekit.replicas.leadership import Leadership, new_owner
from tests.fixtures.doubles.store_stub import StoreStub, fail_times


@pytest.fixture
def clock() -> ManualClock:
    """Return the store's clock."""
    return ManualClock()


@pytest.fixture
def store(clock: ManualClock) -> StoreStub:
    """Return a store whose calls can be made to fail."""
    return StoreStub(MemoryEventStore(clock))


def leadership(store: StoreStub, owner: str) -> Leadership:
    """Return the leadership of one replica."""
    return Leadership(store, "sweep", owner, ttl_ms=15_000)


async def row(store: StoreStub) -> LeaderLease:
    """Return the leader lease as it is stored."""
    return await store.ask(ReadLeaderLease(name="sweep"))


async def test_only_one_replica_holds_and_renews_a_leader_lease(store: StoreStub, clock: ManualClock) -> None:
    """I54: the term is taken by compare-and-set, and grows each time."""
    one, two = leadership(store, "one"), leadership(store, "two")
    for _ in range(5):
        assert await one.acquire_or_renew()
        assert not await two.acquire_or_renew()
        clock.advance(10_000)

    assert ((await row(store)).owner, (await row(store)).term) == ("one", 5)


async def test_the_leader_lease_of_a_dead_replica_is_taken_over(store: StoreStub, clock: ManualClock) -> None:
    """I38: a crash delays a round by one lease at most. The old leader loses when it comes back."""
    one, two = leadership(store, "one"), leadership(store, "two")
    await one.acquire_or_renew()
    clock.advance(15_000)

    assert await two.acquire_or_renew()
    assert not await one.acquire_or_renew()


async def test_a_resigned_leader_lease_is_free_at_once(store: StoreStub) -> None:
    """A service resigns on SIGTERM, so that no replica has to wait for the lease to expire."""
    one, two = leadership(store, "one"), leadership(store, "two")
    await one.acquire_or_renew()

    await one.resign()

    assert await two.acquire_or_renew()
    await one.resign()
    assert (await row(store)).owner == "two"


async def test_leadership_stores_the_last_run_with_its_next_renewal_or_on_resigning(
    store: StoreStub, clock: ManualClock
) -> None:
    """Another replica then knows when the next round is due."""
    one, two = leadership(store, "one"), leadership(store, "two")
    await one.acquire_or_renew()
    assert one.is_due(60_000)
    one.mark_run()
    clock.advance(5)
    await one.resign()

    await two.acquire_or_renew()
    assert (await row(store)).last_run == clock.now()
    assert not two.is_due(60_000)
    clock.advance(14_000)
    await two.acquire_or_renew()
    assert not two.is_due(60_000)
    assert two.is_due(14_000)
    assert (await row(store)).last_run == clock.now() - 14_000


async def test_leadership_uses_the_stores_clock(store: StoreStub, clock: ManualClock) -> None:
    """Law 5: due rounds are measured on it, not on the replica's clock."""
    one = leadership(store, "one")
    await one.acquire_or_renew()

    assert one.now() == clock.now()


async def test_leadership_reads_its_lease_again_after_an_error(store: StoreStub) -> None:
    """The call whose response was lost may have succeeded, so the term must not be assumed."""
    one = leadership(store, "one")
    await one.acquire_or_renew()
    acquire_leadership = store.real.ask

    async def lose_the_answer(call: object) -> object:
        await acquire_leadership(call)
        raise StoreUnavailable("the answer was lost")

    store.overrides["acquire_leadership"] = lose_the_answer
    with pytest.raises(StoreUnavailable):
        await one.acquire_or_renew()
    store.overrides.clear()

    assert await one.acquire_or_renew()
    assert (await row(store)).term == 3


async def test_leadership_with_an_outdated_term_is_refused(store: StoreStub) -> None:
    """Negative control for reading the lease again."""
    one = leadership(store, "one")
    await one.acquire_or_renew()
    remembered = one._row
    await one.acquire_or_renew()
    await one.acquire_or_renew()
    one._row = remembered

    assert not await one.acquire_or_renew()


async def test_leadership_raises_an_outage_of_the_store(store: StoreStub) -> None:
    """It must not look as if another replica leads, so that the loop backs off."""
    store.overrides["read_leader_lease"] = fail_times(StoreUnavailable("down"), 1, store.real.ask)
    one = leadership(store, "one")

    with pytest.raises(StoreUnavailable):
        await one.acquire_or_renew()
    assert await one.acquire_or_renew()


async def test_a_changed_leadership_term_costs_one_failed_round(store: StoreStub) -> None:
    """Terms are compared: a leader that was replaced is refused, and reads the row again."""
    one, twin = leadership(store, "one"), leadership(store, "one")
    await one.acquire_or_renew()
    await twin.acquire_or_renew()
    await twin.acquire_or_renew()

    assert not await one.acquire_or_renew()
    assert await one.acquire_or_renew()
    assert UnchangedMismatch.retryable is False


def test_every_start_of_a_process_has_its_own_owner_name() -> None:
    """Two owners with one name could not be distinguished."""
    assert len({new_owner() for _ in range(100)}) == 100


@pytest.mark.parametrize(("between_s", "tries"), [(5, 1), (15, 4)])
async def test_a_lease_that_was_just_renewed_is_only_read(store, clock, monkeypatch, between_s, tries) -> None:
    """Each idle process looks at each lease. After a longer gap, the renewal may have expired again."""
    monkeypatch.setattr("loom_servicekit.replicas.leadership.monotonic", lambda: clock.now() / 1000)
    calls = []

    async def ask(call):
        calls.append(type(call))
        return await store.ask(call)

    one, two = leadership(store, "one"), leadership(SimpleNamespace(ask=ask), "two")
    for _ in range(4):
        clock.advance(between_s * 1000)
        assert await one.acquire_or_renew()
        assert not await two.acquire_or_renew()
    assert calls.count(AcquireLeadership) == tries

    clock.advance(15_000)
    assert await two.acquire_or_renew()
