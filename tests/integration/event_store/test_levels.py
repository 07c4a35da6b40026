"""The gauges of the event store, read from SQLite and from Postgres."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, closing
from pathlib import Path

import pytest

from loom import metrics
from loom.clock import ManualClock
from loom.ids import Credential, ExecutionId, GrantSecret, Namespace
from loom.instruments import Gauge
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.parks import Child, ChildWait, Operator, OperatorWait, Wait
from loom_conformance import Subject
from loom_conformance.debts import doubt, pay, start_owing
from loom_conformance.harness import Harness
from loom_event_store.monitoring import queue_gauge
from loom_event_store.monitoring.gauges import (
    GAUGES,
    SLOW_EVERY_S,
    SLOW_SHARE,
    UNREAD_MS,
    Gauges,
    MeasuredStore,
    Pace,
    measure,
)
from loom_event_store.postgres.canary import is_fence_intact
from loom_event_store.postgres.statements import STATEMENTS
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.settings import EventStoreSettings
from loom_event_store.sqlite.store import SqliteEventStore
from loom_servicekit.database.postgres import open_pool
from loom_servicekit.database.tables import Statement
from loom_servicekit.observing.metric_export import MetricsSettings
from tests.fixtures.event_stores import DatabaseClock, migrated_database
from tests.fixtures.postgres import Postgres

SHOP = Namespace("shop")


@pytest.fixture(params=["sqlite", "postgres"])
async def store_and_clock(
    request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> AsyncIterator[tuple[MeasuredStore, ManualClock]]:
    """Open a store in SQLite or Postgres, with a clock that the test moves. Each poll looks for lost owners."""
    monkeypatch.setattr("loom_event_store.storage.best_effort.RECORD_S", 0.0)
    async with AsyncExitStack() as stack:
        stack.callback(lambda: [gauge.clear() for gauge in GAUGES])
        if request.param == "sqlite":
            clock = ManualClock()
            yield stack.enter_context(closing(SqliteEventStore.open(tmp_path / "s.db", clock=clock))), clock
            return
        database = await stack.enter_async_context(migrated_database(request.getfixturevalue("postgres")))
        clock = stack.enter_context(DatabaseClock(database.owner))
        store = await PostgresEventStore.open(database.application, size=3)
        stack.push_async_callback(store.close)
        yield store, clock


@pytest.fixture
def store(store_and_clock: tuple[MeasuredStore, ManualClock]) -> MeasuredStore:
    """Return the store."""
    return store_and_clock[0]


@pytest.fixture
def clock(store_and_clock: tuple[MeasuredStore, ManualClock]) -> ManualClock:
    """Return the clock of the store."""
    return store_and_clock[1]


async def start(store: MeasuredStore, id: str, delay_ms: int | None = None) -> None:
    """Start an execution, which then waits for a worker."""
    await store.ask(
        c.Start(namespace=SHOP, execution_id=ExecutionId(id), batch_id=id, workflow="w", queue="q", delay_ms=delay_ms)
    )


async def claim(store: MeasuredStore, ttl_ms: int = 60_000) -> Credential:
    """Claim the oldest runnable execution."""
    claims = await store.ask(
        c.ClaimRunnable(
            namespace=SHOP,
            queue="q",
            workflows=("w@0",),
            max=1,
            grant_secret=GrantSecret("n" * 32),
            owner="me",
            ttl_ms=ttl_ms,
        )
    )
    return claims.items[0].credential


async def park(store: MeasuredStore, own: Credential, wait: Wait) -> None:
    """Park the execution on `wait`."""
    await store.ask(c.Park(namespace=SHOP, execution_id=own.execution_id, credential=own, batch_id="p", waits=(wait,)))


def seconds(gauge: Gauge) -> float:
    """Return the value of a gauge without labels."""
    ((value,),) = [gauge.series().values()]
    return value


@pytest.mark.exhaustive(every=3)
async def test_status_gauge_counts_live_executions_by_display_status(store: MeasuredStore) -> None:
    """Runnable and blocked are derived, not stored. Ended executions are not counted."""
    for id in ("a", "b", "c", "d"):
        await start(store, id)
    await park(store, await claim(store), OperatorWait(id="o", operator=Operator(reason="look")))
    ended = await claim(store)
    done = NewEvent(kind="EXECUTION_COMPLETED")
    await store.ask(
        c.Append(namespace=SHOP, execution_id=ended.execution_id, credential=ended, batch_id="e", events=(done,))
    )
    released = await claim(store)
    await store.ask(c.Release(namespace=SHOP, execution_id=released.execution_id, credential=released))

    await Gauges(store).read()

    counts = {status: count for (status,), count in metrics.EXECUTIONS.series().items()}
    assert counts == {"pending": 1, "limited": 0, "runnable": 1, "running": 0, "parked": 0, "blocked": 1}


@pytest.mark.exhaustive(every=3)
async def test_unread_gauge_counts_for_a_day_after_the_end(store: MeasuredStore, clock: ManualClock) -> None:
    """I16: also if no worker sees the end. A live execution may still read its messages."""
    for id in ("old", "ended", "live"):
        at = {"namespace": SHOP, "execution_id": id}
        await start(store, id)
        for message_id in "ab":
            await store.ask(c.Send(**at, chain="*", message_id=message_id, name="paid"))
        if id != "live":
            await store.ask(c.Terminate(**at, incarnation="*"))
        clock.advance(UNREAD_MS * 2 // 5)

    await Gauges(store).read()

    assert seconds(metrics.UNREAD_MESSAGES) == 2


@pytest.mark.exhaustive(every=3)
async def test_oldest_runnable_gauge_ignores_delayed_and_leased_executions(
    store: MeasuredStore, clock: ManualClock
) -> None:
    """Delayed and leased executions don't count. An expired lease counts from its expiry."""
    gauges = Gauges(store)
    await start(store, "owned")
    await claim(store, ttl_ms=10_000)
    await start(store, "later", delay_ms=30_000)
    clock.advance(5_000)
    await gauges.read()
    assert seconds(metrics.RUNNABLE_OLDEST) == 0

    clock.advance(12_000)
    await gauges.read()
    assert seconds(metrics.RUNNABLE_OLDEST) == 7

    await claim(store)
    clock.advance(20_000)
    await gauges.read()
    assert seconds(metrics.RUNNABLE_OLDEST) == 7


@pytest.mark.exhaustive(every=3)
async def test_outbox_gauges_show_number_and_age_of_unpublished_hints(store: MeasuredStore, clock: ManualClock) -> None:
    """Alerts use these gauges during an outage of the brokers, since the API stays ready."""
    gauges = Gauges(store)
    await start(store, "a")
    clock.advance(20_000)
    await gauges.read()
    assert (seconds(metrics.OUTBOX_PENDING), seconds(metrics.OUTBOX_OLDEST)) == (1, 20)

    rows = await store.read_outbox(0, 10)  # type: ignore[attr-defined]
    await store.delete_outbox(tuple(id for id, _ in rows))  # type: ignore[attr-defined]
    await gauges.read()
    assert (seconds(metrics.OUTBOX_PENDING), seconds(metrics.OUTBOX_OLDEST)) == (0, 0)


@pytest.mark.exhaustive(every=3)
async def test_satisfied_park_gauge_grows_while_nobody_resumes_it(store: MeasuredStore) -> None:
    """The supervisor may be dead, so the event store itself has to notice."""
    now = 100.0
    gauges = Gauges(store, monotonic=lambda: now)
    await start(store, "parent")
    own = await claim(store)
    child = c.StartChild(
        namespace=SHOP, execution_id=own.execution_id, credential=own, batch_id="k", child_key="kid", workflow="kid"
    )
    kid = (await store.ask(child)).child
    await park(store, own, ChildWait(id="w", child=Child(key="kid")))
    await gauges.read()
    now += SLOW_EVERY_S
    await store.ask(c.Terminate(namespace=SHOP, execution_id=kid.execution_id, incarnation=kid.incarnation, reason="x"))

    ages = []
    for _ in range(3):
        await gauges.read()
        ages.append(seconds(metrics.PARKED_SATISFIED_OLDEST))
        now += SLOW_EVERY_S

    assert ages == [0, SLOW_EVERY_S, 2 * SLOW_EVERY_S]


@pytest.mark.exhaustive(every=3)
async def test_fence_gauge_reports_that_only_one_racing_writer_wins(store: MeasuredStore) -> None:
    """H24: on Postgres one of two rivals wins each time. SQLite has one writer, so there is nothing to report."""
    held = [await store.is_fence_intact() for _ in range(3)]

    assert held == ([None] * 3 if isinstance(store, SqliteEventStore) else [True] * 3)


async def test_fence_gauge_reports_a_database_that_lets_both_writers_win(
    postgres: Postgres, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Negative control for the fence gauge: without its condition, the update also succeeds after the wait."""
    guarded = STATEMENTS["take_canary"]
    blind = guarded.text.replace("AND term = $1", "AND $1::bigint IS NOT NULL")
    assert blind != guarded.text
    monkeypatch.setitem(STATEMENTS, "take_canary", Statement(blind, guarded.names))

    async with migrated_database(postgres) as database:
        pool = await open_pool(database.application, size=3)
        held = await is_fence_intact(pool)
        await pool.close()

    assert held is False


async def test_gauges_are_not_read_unless_metrics_are_exported(store: MeasuredStore) -> None:
    """A service without metrics export does not pay for them."""
    settings = EventStoreSettings(dev=True)
    read = EventStoreSettings(dev=True, metrics=MetricsSettings(port=0))

    assert measure(settings, store, "one") == ()
    assert len(measure(read, store, "one")) == 1


async def test_slow_gauges_are_read_less_often() -> None:
    """Counting reads the whole table of executions, which may have millions of rows."""
    now, began = 0.0, []

    async def read() -> None:
        nonlocal now
        began.append(now)
        now += 2.0

    pace = Pace(read, lambda: now)
    while now < 1_000:
        await pace.read_if_due()
        now += 10.0

    assert len(began) == 5
    assert 2.0 * len(began) <= SLOW_SHARE * now


@pytest.mark.exhaustive(every=3)
async def test_only_some_queues_get_a_series(store: MeasuredStore, monkeypatch: pytest.MonkeyPatch) -> None:
    """A queue keeps its series while others come, reports 0 when it is empty, and gives way after an hour."""
    monkeypatch.setattr(queue_gauge, "NAMED_MAX", 1)
    now_s = 0.0
    gauges = Gauges(store, monotonic=lambda: now_s)

    async def start_in(queue: str) -> None:
        await store.ask(c.Start(namespace=SHOP, execution_id=queue, batch_id=queue, workflow="w", queue=queue))

    async def read_waiting() -> dict[str, float]:
        await gauges.read()
        return {
            name: count for (name, status), count in metrics.QUEUE_EXECUTIONS.series().items() if status == "waiting"
        }

    assert await read_waiting() == {"other": 0}
    await start_in("gpu")
    assert await read_waiting() == {"gpu": 1, "other": 0}
    await store.ask(
        c.Claim(
            namespace=SHOP,
            execution_id="gpu",
            incarnation="*",
            token=0,
            grant_secret="s" * 30,
            owner="me",
            ttl_ms=60_000,
        )
    )
    await start_in("a")
    await start_in("b")
    assert await read_waiting() == {"gpu": 0, "other": 2}
    assert metrics.QUEUE_EXECUTIONS.series()["gpu", "running"] == 1
    await store.ask(c.Terminate(namespace=SHOP, execution_id="gpu", incarnation="*"))
    assert await read_waiting() == {"gpu": 0, "other": 2}
    now_s += queue_gauge.IDLE_S
    assert await read_waiting() == {"a": 1, "other": 1}


@pytest.mark.exhaustive(every=3)
async def test_executions_in_debt_are_counted_by_their_most_urgent_debt(store):
    """I76: an alert on owed undos needn't fire for doubts."""
    for events in (pay(), (*pay(), *doubt()), doubt()):
        await start_owing(Harness(Subject("store", store), "debts"), *events)

    await Gauges(store).read()

    assert metrics.EXECUTIONS_IN_DEBT.series() == {("owed",): 2, ("cut",): 0, ("doubts",): 1, ("kept",): 0}


@pytest.mark.exhaustive(every=3)
async def test_executions_without_progress_are_counted_from_their_fourth_claim(store_and_clock):
    """The alert must not fire for an innocent execution in quarantine."""
    store, clock = store_and_clock
    harness = Harness(Subject("store", store), "losses")
    execution = await harness.start()
    counts = []
    for _ in range(4):
        await execution.claim()
        await Gauges(store).read()
        counts.append(metrics.EXECUTIONS_WITHOUT_PROGRESS.series()[()])
        clock.advance(3_600_000)

    assert counts == [0, 0, 0, 1]
