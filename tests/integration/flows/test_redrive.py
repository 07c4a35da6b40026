import logging
from dataclasses import replace
from random import Random

import pytest

from loom import metrics
from loom.errors import ResumeContended, StoreUnavailable
from loom.ids import ExecutionRef
from loom.kernel.model.hints import ChildDone
from loom.stores.timer_store import REDRIVE, Retire, Schedule
from loom_supervisor.resume import ParentResumer
from loom_timers.firing import ATTEMPTS_ALERT, TimerDispatcher
from tests.fixtures.cluster import Cluster, Owner, on_child, on_timer
from tests.fixtures.doubles.store_stub import fail_times

CONTENDED = ResumeContended("locked", attempts=1)
TIMERS_DOWN = StoreUnavailable("timers is down")


async def create_contended_parent(cluster: Cluster, times: int) -> Owner:
    """Create a parent whose child has ended, and whose resume fails `times` times with a contention."""
    parent = await cluster.start_execution("parent")
    child = await parent.start_child("a")
    await parent.park(on_child("a"))
    await cluster.deliver()
    await cluster.finish_child(child)
    cluster.store.overrides["resume"] = fail_times(CONTENDED, times, cluster.store.real.ask)
    await cluster.deliver()
    return parent


async def test_a_contended_resume_becomes_a_redrive_row(cluster: Cluster) -> None:
    """I13, I44: the row is durable before the hint is acknowledged. The consumer itself does not retry."""
    await create_contended_parent(cluster, times=1)

    (row,) = await cluster.rows("parent")
    assert (row.key.kind, row.key.wait_id, row.attempt) == (REDRIVE, "wait-a", 0)
    assert cluster.bus.pauses == []
    assert "RESUMED" not in await cluster.kinds("parent")


async def test_a_redrive_resumes_the_parent_and_deletes_its_row(cluster: Cluster) -> None:
    """I34: the re-driver decides from the store again."""
    await create_contended_parent(cluster, times=1)

    cluster.clock.advance(200)
    await cluster.fire()

    assert await cluster.status("parent") == "runnable"
    assert await cluster.rows("parent") == ()
    assert await cluster.sweep() == 0


async def test_a_redrive_of_an_answered_park_only_deletes_its_row(cluster: Cluster) -> None:
    """I31, I33: the next park of the execution is not touched."""
    await create_contended_parent(cluster, times=1)
    assert await cluster.sweep() == 1
    await (await cluster.claim("parent")).park(on_timer(3_600_000))
    head = await cluster.head("parent")

    cluster.clock.advance(200)
    await cluster.fire()

    assert await cluster.rows("parent") == ()
    assert (await cluster.head("parent")).last_seq == head.last_seq


@pytest.mark.exhaustive(every=3)
async def test_redrives_continue_after_one_alert_until_the_parent_resumes(
    cluster: Cluster, caplog: pytest.LogCaptureFixture
) -> None:
    """I34: RedriveExhausted is logged once after eight attempts, and retries continue at the longest interval."""
    alerts = metrics.REDRIVE_EXHAUSTED.total
    await create_contended_parent(cluster, times=20)

    with caplog.at_level(logging.ERROR):
        await run_timers_for(cluster, seconds=600)

    assert await cluster.status("parent") == "runnable"
    assert metrics.REDRIVE_EXHAUSTED.total == alerts + 1
    assert [record.levelname for record in caplog.records if "RedriveExhausted" in record.message] == ["ERROR"]


@pytest.mark.exhaustive(every=3)
async def test_deleting_the_redrive_row_at_the_alert_loses_the_wake_up(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Negative control for re-drives after the alert."""
    retry_later = TimerDispatcher.retry_later

    async def give_up(self: TimerDispatcher, key, attempt: int, traceparent: str | None) -> None:
        await retry_later(self, key, attempt, traceparent)
        if attempt == ATTEMPTS_ALERT:
            await self._timers.retire(Retire(key=key))

    monkeypatch.setattr(TimerDispatcher, "retry_later", give_up)
    await create_contended_parent(cluster, times=20)

    await run_timers_for(cluster, seconds=600)

    assert await cluster.status("parent") == "parked"
    assert await cluster.rows("parent") == ()


async def test_repeated_hints_do_not_reset_the_attempts_of_a_redrive(cluster: Cluster) -> None:
    """I34: a repeated child-done schedules attempt 0 again, which changes nothing."""
    await create_contended_parent(cluster, times=1_000)
    await run_timers_for(cluster, seconds=30)
    (before,) = await cluster.rows("parent")
    assert before.attempt > 2

    await cluster.bus.send(*([hint for hint in cluster.bus.published if isinstance(hint, ChildDone)] * 3))
    await cluster.bus.wait_until_idle()

    assert await cluster.rows("parent") == (before,)


async def test_hints_are_not_acknowledged_while_timers_is_down(cluster: Cluster) -> None:
    """I44: the hint is retried until the row is written."""
    cluster.timer_rows.overrides["schedule"] = fail_times(TIMERS_DOWN, 5, cluster.timer_rows.schedule)

    await create_contended_parent(cluster, times=6)

    assert len(cluster.bus.pauses) == 5
    assert [row.key.kind for row in await cluster.rows("parent")] == [REDRIVE]


async def test_acknowledging_a_hint_without_its_redrive_row_loses_the_wake_up(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Negative control for outages of timers."""
    treat_as_success(monkeypatch, StoreUnavailable)
    cluster.timer_rows.overrides["schedule"] = fail_times(TIMERS_DOWN, 5, cluster.timer_rows.schedule)

    await create_contended_parent(cluster, times=6)
    await run_timers_for(cluster, seconds=60)

    assert await cluster.rows("parent") == ()
    assert await cluster.status("parent") == "parked"


async def test_an_outage_of_the_store_creates_no_redrive_rows(cluster: Cluster) -> None:
    """I44, H44: otherwise a storm of re-drives would follow the outage. Hints are not acknowledged either."""
    rows: list[Schedule] = []
    schedule = cluster.timer_rows.schedule

    async def record_schedule(call: Schedule) -> object:
        rows.append(call)
        return await schedule(call)

    cluster.timer_rows.overrides["schedule"] = record_schedule
    read_park = fail_times(StoreUnavailable("no connection"), 4, cluster.store.real.ask)
    parent = await cluster.start_execution("parent")
    child = await parent.start_child("a")
    await parent.park(on_child("a"))
    await cluster.deliver()
    cluster.store.overrides["read_park"] = read_park

    await cluster.finish_child(child)
    await cluster.deliver()

    assert len(cluster.bus.pauses) == 4
    assert rows == []
    assert await cluster.status("parent") == "runnable"


async def test_acknowledging_a_hint_before_its_work_loses_the_wake_up(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Negative control for outages of the store."""
    treat_as_success(monkeypatch, StoreUnavailable)
    parent = await cluster.start_execution("parent")
    child = await parent.start_child("a")
    await parent.park(on_child("a"))
    await cluster.deliver()
    cluster.store.overrides["read_park"] = fail_times(StoreUnavailable("no connection"), 1, cluster.store.real.ask)

    await cluster.finish_child(child)
    await cluster.deliver()

    assert await cluster.status("parent") == "parked"
    assert await cluster.sweep() == 1


@pytest.mark.exhaustive(every=3)
async def test_a_timers_node_without_redrivers_still_fires_timers(cluster: Cluster) -> None:
    """I35: rows that a node can't handle, including unknown kinds, stay and do not delay others."""
    await create_contended_parent(cluster, times=1)
    (redrive,) = await cluster.rows("parent")
    for number in range(200):
        key = replace(redrive.key, wait_id=f"w{number}", kind="from-tomorrow" if number % 2 else REDRIVE)
        await cluster.timers.schedule(Schedule(key=key, delay_ms=0))
    sleeper = await cluster.start_execution("sleeper")
    await sleeper.park(on_timer(1_000))
    await cluster.deliver()
    cluster.clock.advance(1_000)

    await TimerDispatcher(cluster.store, cluster.timers, (), Random(1), poll_ms=100).step()

    assert await cluster.status("sleeper") == "runnable"
    assert len(await cluster.rows("parent")) == 201


@pytest.mark.exhaustive(every=3)
async def test_a_park_behind_an_unknown_event_is_redriven_until_it_is_known(cluster: Cluster) -> None:
    """I15, I34: a newer server may have answered the park. Nothing is decided about it, and nothing is given up."""
    parent = await cluster.start_execution("parent")
    child = await parent.start_child("a")
    await parent.park(on_child("a"))
    await cluster.deliver()
    await cluster.body.append_stamped(parent.ref, "EXECUTION_FROM_TOMORROW")

    await cluster.finish_child(child)
    await cluster.deliver()
    await run_timers_for(cluster, seconds=30)

    (row,) = await cluster.rows("parent")
    assert row.key.kind == REDRIVE
    assert row.attempt > 0
    assert (await cluster.head("parent")).unknown_tail


async def run_timers_for(cluster: Cluster, *, seconds: int, every_ms: int = 5_000) -> None:
    """Run timers every `every_ms` for this many seconds."""
    for _ in range(seconds * 1_000 // every_ms):
        cluster.clock.advance(every_ms)
        await cluster.fire()


def treat_as_success(monkeypatch: pytest.MonkeyPatch, error: type[Exception]) -> None:
    """Apply the mutant: this error of the supervisor's work counts as success."""
    resume_if_satisfied = ParentResumer.resume_if_satisfied

    async def careless(self: ParentResumer, parent: ExecutionRef) -> bool:
        try:
            return await resume_if_satisfied(self, parent)
        except error:
            return False

    monkeypatch.setattr(ParentResumer, "resume_if_satisfied", careless)
