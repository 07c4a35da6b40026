"""Sweeps over many executions: their calls, what they skip, and what one bad execution does to the others."""

from collections import Counter
from dataclasses import replace

import pytest

from loom import metrics
from loom.buckets.port import BucketUnavailable
from loom.errors import StoreUnavailable
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.kernel.model.raw_json import RawJson
from loom.retention.policies import DAY_MS, RetentionPolicy
from loom_retention import sweep as sweeps
from loom_retention.sweep import Sweeper
from tests.fixtures.archives import make_archive
from tests.fixtures.doubles.store_stub import StoreStub, fail_times
from tests.fixtures.executions import NAMESPACE, end_execution, read_head, start_execution
from tests.fixtures.policies import set_policy


async def proceed():
    """Stay the leader."""
    return True


@pytest.fixture
def sweep(store, catalogue, clock, monkeypatch):
    """Return a function that sweeps in pages of four, with some calls replaced. Its `calls` counts them by name."""
    monkeypatch.setattr(sweeps, "PAGE", 4)

    async def run(archive=None, **overrides):
        class Counting(StoreStub):
            async def ask(self, call):
                run.calls[c.name_of(type(call))] += 1
                return await super().ask(call)

        run.calls = Counter()
        sweeper = Sweeper(Counting(store, **overrides), catalogue, archive, RetentionPolicy())
        return await sweeper.run(clock.now(), dry_run=False, proceed=proceed)

    return run


@pytest.fixture
async def ten(store, clock):
    """Return ten executions that have expired."""
    executions = [await end_execution(store, f"e{number}", "1") for number in range(10)]
    clock.advance(31 * DAY_MS)
    return executions


async def test_a_page_takes_three_calls(ten, sweep):
    """No call is about one execution."""
    assert (await sweep()).counts == {"deleted": 10}
    assert {name: count for name, count in sweep.calls.items() if count > 2} == {
        "list_ended": 3,
        "audit": 3,
        "delete_ended": 3,
    }


async def test_pinned_executions_are_read_once_and_still_counted(ten, store, clock, sweep):
    """Otherwise a legal hold on a million executions would slow every sweep."""
    for each in ten:
        await store.ask(
            c.SetPin(namespace=NAMESPACE, execution_id=each.execution_id, incarnation="*", owner="a", reason="b")
        )
    assert (await sweep()).counts == {"kept": 10}
    clock.advance(3_600_000)

    assert (await sweep()).counts == {}
    assert metrics.RETENTION_BACKLOG.series() == {(): 10}


async def test_a_longer_time_stops_a_sweep_that_is_under_way(ten, store, catalogue, sweep):
    """A sweep after a mistaken policy may take hours."""

    async def delete_ended(call):
        await set_policy(catalogue, {"completed": None}, NAMESPACE, "w")
        return await store.ask(call)

    assert (await sweep(delete_ended=delete_ended)).counts == {"deleted": 4}


async def test_a_head_that_was_ended_by_hand_is_kept(store, clock, sweep):
    """Its log hasn't ended. The finding pins it, also against `loom delete`."""
    head = await read_head(store, await start_execution(store, "a"))
    ended = {"status": Status.COMPLETED, "final_status": Status.COMPLETED, "ended_at": clock.now()}
    store.rows.heads[head.row_id] = replace(head, **ended)
    clock.advance(31 * DAY_MS)

    (first,), (second,) = (await sweep()).items, (await sweep()).items

    assert (first.fate, first.why.partition(":")[0]) == ("kept", "the audit found stranded")
    assert (second.fate, second.why.partition(":")[0]) == ("kept", "loom-audit")


async def test_an_event_that_changed_after_its_audit_becomes_a_finding(ten, store, catalogue, sweep, tmp_path):
    """The archive compares the hash chain."""
    head = await read_head(store, ten[0])
    await store.ask(c.Audit(namespace=NAMESPACE, incarnations=(head.incarnation,)))
    log = store.rows.log[head.row_id]
    log[1] = replace(log[1], payload=RawJson("2"))

    report = await sweep(make_archive(store, catalogue, tmp_path / "archive"))

    assert report.counts == {"failed": 1, "deleted": 9}
    assert [pin.owner for pin in store.rows.pins(head.row_id)] == ["loom-audit"]


async def test_one_execution_that_cannot_be_deleted_keeps_no_other(ten, store, sweep):
    """Its set is halved until it is alone."""

    async def delete_ended(call):
        if any(item.execution_id == "e5" for item in call.items):
            raise StoreUnavailable("status 500")
        return await store.ask(call)

    assert (await sweep(delete_ended=delete_ended)).counts == {"deleted": 9, "failed": 1}


async def test_a_set_that_times_out_is_halved(ten, store, sweep):
    """Transcripts can make a page too slow for one call, which would then fail in every sweep."""

    async def delete_ended(call):
        if len(call.items) > 1:
            raise StoreUnavailable("no response within 10 s")
        return await store.ask(call)

    assert (await sweep(delete_ended=delete_ended)).counts == {"deleted": 10}


async def test_a_group_that_cannot_be_listed_keeps_no_other(ten, store, clock, sweep):
    """The sweep doesn't count as finished."""
    await end_execution(store, "failed", kind="EXECUTION_FAILED")
    clock.advance(91 * DAY_MS)

    report = await sweep(list_ended=fail_times(StoreUnavailable("status 500"), 1, store.ask))

    assert (report.finished, report.counts) == (False, {"deleted": 1})


async def test_a_failing_archive_ends_the_sweep_visibly(ten, store, catalogue, sweep, tmp_path):
    """I45: nothing is deleted, the backlog is counted, and the sweep is due again."""

    async def write(*args):
        raise BucketUnavailable("the bucket is gone")

    report = await sweep(StoreStub(make_archive(store, catalogue, tmp_path), write=write))

    assert (report.finished, report.counts) == (False, {"failed": 4})
    assert metrics.RETENTION_BACKLOG.series() == {(): 10}
