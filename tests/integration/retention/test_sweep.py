import hashlib
from base64 import b64encode
from collections.abc import Awaitable, Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from loom import metrics
from loom.clock import ManualClock
from loom.errors import StoreUnavailable
from loom.ids import ExecutionId, ExecutionRef
from loom.kernel.calls import AppendIfUnchanged, PutValue, ReadEvents, ReadStore, RemovePin, SetPin, Start
from loom.kernel.model.events import NewEvent
from loom.kernel.model.raw_json import RawJson
from loom.retention.policies import DAY_MS, RetentionPolicy
from loom.retention.sweeps import Report
from loom.stores.memory import MemoryEventStore
from loom_conformance import Subject
from loom_conformance.harness import Harness
from loom_conformance.large_values import store_value
from loom_retention.archive.rows import PAGE
from loom_retention.catalogue import Catalogue
from loom_retention.sweep import Sweeper
from loom_retention.sweep_loop import SweepLoop
from loom_servicekit.database import server_clock
from tests.fixtures.archives import make_archive, read_archived
from tests.fixtures.doubles.store_stub import StoreStub
from tests.fixtures.executions import (
    NAMESPACE,
    append,
    cancel_execution,
    end_execution,
    read_head,
    send,
    start_execution,
)
from tests.fixtures.policies import set_policy

KEEP = RetentionPolicy(completed=30 * DAY_MS, failed=90 * DAY_MS, cancelled=None)


async def has_leader_lease() -> bool:
    """Return True, as while the leader lease is held."""
    return True


@pytest.fixture
def sweep(
    store: MemoryEventStore, catalogue: Catalogue, tmp_path: Path, clock: ManualClock
) -> Callable[..., Awaitable[Report]]:
    """Return a function that runs a sweep at the store's current time."""

    async def run(of: Any = None, *, dry_run: bool = False, to: Path | None = tmp_path / "archive") -> Report:
        sweeper = Sweeper(of or store, catalogue, to and make_archive(of or store, catalogue, to), KEEP)
        return await sweeper.run(clock.now(), dry_run=dry_run, proceed=has_leader_lease)

    return run


async def test_old_executions_are_archived_and_deleted(store, sweep, clock, catalogue, tmp_path) -> None:
    """I45, I46: audit, archive, delete. The head stays as a tombstone with its final status."""
    old = await end_execution(store, "old", '{"a": 1}')
    clock.advance(31 * DAY_MS)
    young = await end_execution(store, "young")

    report = await sweep()

    assert report.counts == {"deleted": 1}
    tombstone = await read_head(store, old)
    assert (tombstone.status, tombstone.final_status) == ("deleted", "completed")
    assert (await read_head(store, young)).status == "completed"
    (manifest,) = await catalogue.archives.read(NAMESPACE, old.execution_id)
    assert (manifest.incarnation, manifest.events, manifest.last_seq) == (old.incarnation, 3, 3)


async def test_executions_are_kept_as_long_as_their_final_status_requires(store, sweep, clock) -> None:
    """Completed, failed and cancelled executions have different times."""
    await end_execution(store, "a")
    await end_execution(store, "b", kind="EXECUTION_FAILED")
    await cancel_execution(store, "c")
    clock.advance(31 * DAY_MS)
    assert (await sweep()).counts == {"deleted": 1}
    clock.advance(60 * DAY_MS)
    assert (await sweep()).counts == {"deleted": 1}
    clock.advance(1000 * DAY_MS)
    assert (await sweep()).counts == {}


async def test_a_sweep_applies_the_policy_of_each_namespace(store, sweep, clock, catalogue) -> None:
    """The policy of one namespace does not affect another."""
    await end_execution(store, "a")
    await set_policy(catalogue, {"completed": None}, NAMESPACE)
    clock.advance(31 * DAY_MS)
    assert (await sweep()).counts == {}

    await set_policy(catalogue, None, NAMESPACE)

    assert (await sweep()).counts == {"deleted": 1}


async def test_a_dry_run_lists_executions_with_reasons_and_deletes_nothing(store, sweep, clock, tmp_path) -> None:
    """The store itself decides, not a copy of its rules."""
    plain = await end_execution(store, "plain")
    pinned = await end_execution(store, "pinned")
    await pin(store, pinned)
    clock.advance(31 * DAY_MS)

    report = await sweep(dry_run=True)

    assert {item.execution.execution_id: item.fate for item in report.items} == {"plain": "would-go", "pinned": "kept"}
    assert "audit" in next(item.why for item in report.items if item.fate == "kept")
    assert (await read_head(store, plain)).status == "completed"
    assert not (tmp_path / "archive").exists()


async def test_a_pinned_execution_is_kept_until_the_pin_is_removed(store, sweep, clock, tmp_path) -> None:
    """I45: it is not archived at every sweep either."""
    execution = await end_execution(store, "a")
    await pin(store, execution)
    clock.advance(31 * DAY_MS)
    assert (await sweep()).counts == {"kept": 1}
    assert not (tmp_path / "archive").exists()

    await store.ask(RemovePin(**address_of(execution), owner="audit"))

    assert (await sweep()).counts == {"deleted": 1}


async def test_retention_gauges_report_the_backlog_and_the_oldest_pin(store, sweep, clock) -> None:
    """A forgotten pin keeps its log forever, which its age reveals. A dry run does not change the gauges."""
    pinned = await end_execution(store, "pinned")
    await pin(store, pinned)
    clock.advance(31 * DAY_MS)
    await end_execution(store, "young")
    metrics.RETENTION_BACKLOG.clear()

    await sweep(dry_run=True)
    assert metrics.RETENTION_BACKLOG.series() == {}

    await sweep()
    assert metrics.RETENTION_BACKLOG.series() == {(): 1}
    assert metrics.PINNED_OLDEST.series() == {(): 31 * DAY_MS / 1000}


async def test_an_event_after_archiving_prevents_the_deletion(store, sweep, clock) -> None:
    """I45: an OUTCOME_RECORDED arrives in between, so the archive lacks it. The next sweep archives again."""
    execution = await end_execution(store, "a")
    clock.advance(31 * DAY_MS)

    async def delete_ended(call: Any) -> Any:
        await store.ask(AppendIfUnchanged(**address_of(execution), kind="OUTCOME_RECORDED"))
        return await store.ask(call)

    assert (await sweep(StoreStub(store, delete_ended=delete_ended))).counts == {"kept": 1}
    assert (await read_head(store, execution)).status == "completed"
    assert (await sweep()).counts == {"deleted": 1}


async def test_a_new_execution_with_a_listed_id_is_not_deleted(store, sweep, clock) -> None:
    """I45, I48: the delete names the listed incarnation, not only the id."""
    execution = await end_execution(store, "a")
    clock.advance(31 * DAY_MS)
    reborn: list[ExecutionRef] = []

    async def list_ended(call: Any) -> Any:
        page = await store.ask(call)
        if page.items and not reborn:
            await sweep(to=None)
            reborn.append(await end_execution_again(store))
        return page

    report = await sweep(StoreStub(store, list_ended=list_ended))

    assert report.counts == {"deleted": 1}
    assert report.items[0].why == "it had already been deleted"
    assert (await read_head(store, execution)).ref == reborn[0]


async def test_payloads_are_archived_byte_for_byte(store, sweep, clock, catalogue, tmp_path) -> None:
    """I47: they are never parsed. Newlines and lone surrogates are kept, with one line per event."""
    texts = ['{"b":1,\n "a":"\\ud800\\u0000"}', "1" * 400, '"\u2028"', "[1.0, 1e2]"]
    execution = await end_execution(store, "a", *texts)
    clock.advance(31 * DAY_MS)
    await sweep()

    (manifest,) = await catalogue.archives.read(NAMESPACE, execution.execution_id)
    lines = await read_archived(catalogue, tmp_path / "archive", manifest)

    assert [line["event"]["payload"] for line in lines if "event" in line][1:-1] == texts
    assert lines[0]["head"]["incarnation"] == str(int(execution.incarnation))


async def test_meta_transcripts_and_large_values_are_archived(store, sweep, clock, catalogue, tmp_path) -> None:
    """I62, I63: the store deletes them with the execution. Bytes are base64 in the lines."""
    execution = await Harness(Subject("archive", store), "archive").start_owned(namespace=NAMESPACE)
    await execution.set_meta({"step": 2}, name="nightly")
    await execution.put_transcript("turns/1", b"\x00\xff")
    digest = hashlib.sha256(b"large").hexdigest()
    value = await store.ask(PutValue(namespace=NAMESPACE, digest=digest, data=b"large"))
    await execution.append(NewEvent(kind="EXECUTION_COMPLETED", payload=value.payload))
    clock.advance(31 * DAY_MS)

    assert (await sweep()).counts == {"deleted": 1}

    (manifest,) = await catalogue.archives.read(NAMESPACE, execution.ref.execution_id)
    lines = await read_archived(catalogue, tmp_path / "archive", manifest)
    meta, transcript, stored = lines[-4:-1]
    assert (meta["meta"]["meta"], meta["meta"]["name"]) == ('{"step":2}', "nightly")
    assert transcript["transcript"] == {"ref": "turns/1", "data": "AP8="}
    assert stored["value"] == {"digest": digest, "data": b64encode(b"large").decode()}


async def test_types_are_archived_with_the_large_values_that_they_refer_to(store, sweep, clock, catalogue, tmp_path):
    """I63: those of events, edges and unread messages."""
    harness = Harness(Subject("archive", store), "archive")
    harness.namespace = NAMESPACE
    stored = [await store_value(harness, data) for data in (b"event", b"edge", b"message")]
    execution = await harness.start_owned(types=stored[0][0])
    child = await execution.start_child("child")
    await child.claim()
    await child.append(NewEvent(kind="EXECUTION_COMPLETED", types=stored[1][0]))
    await store.ask(SetPin(**child.seen, owner="test", reason="its deletion would empty the edge"))
    await execution.send(types=stored[2][0])
    await execution.end()
    clock.advance(31 * DAY_MS)

    await sweep()

    (manifest,) = await catalogue.archives.read(NAMESPACE, execution.ref.execution_id)
    lines = await read_archived(catalogue, tmp_path / "archive", manifest)
    rows = [row for line in lines for row in line.values()]
    assert [row["types"] for row in rows if row.get("types")] == [reference for reference, _ in stored]
    assert {row["digest"] for row in rows if "digest" in row} == {digest for _, digest in stored}


async def test_logs_with_undecryptable_payloads_are_deleted_like_others(store, sweep, clock) -> None:
    """I47: retention does not need to read them."""
    await end_execution(store, "a", RawJson.of("\ufffd" * 100))
    clock.advance(31 * DAY_MS)

    assert (await sweep()).counts == {"deleted": 1}


async def test_an_execution_whose_log_cannot_be_read_is_kept_and_reported(store, sweep, clock) -> None:
    """I47: an error neither pins a log nor allows its deletion. Other executions are handled."""
    broken = await end_execution(store, "broken")
    await end_execution(store, "whole")
    clock.advance(31 * DAY_MS)
    before = metrics.RETENTION_ERRORS.series().get(("archive",), 0)

    report = await sweep(StoreStub(store, export_executions=None, read_events=fail_reads_of(store, broken)))

    assert report.counts == {"failed": 1, "deleted": 1}
    assert metrics.RETENTION_ERRORS.series()["archive",] == before + 1
    assert "RuntimeError" in next(item.why for item in report.items if item.fate == "failed")
    assert (await read_head(store, broken)).status == "completed"


async def test_a_log_with_missing_events_is_not_deleted(store, sweep, clock) -> None:
    """I47: the audit finds the gap, with or without an archive."""
    execution = await end_execution(store, "a", "1", "2")
    store.rows.log[(await read_head(store, execution)).row_id].pop(1)
    clock.advance(31 * DAY_MS)

    assert (await sweep(to=None)).counts == {"kept": 1}


async def test_all_unread_messages_are_archived_in_order(store, sweep, clock, catalogue, tmp_path) -> None:
    """They are read page by page."""
    execution = await start_execution(store, "a")
    for number in range(2 * PAGE + 1):
        await send(store, execution, str(number))
    await append(store, execution, NewEvent(kind="EXECUTION_COMPLETED"))
    clock.advance(31 * DAY_MS)

    assert (await sweep()).counts == {"deleted": 1}

    (manifest,) = await catalogue.archives.read(NAMESPACE, execution.execution_id)
    rows = await read_archived(catalogue, tmp_path / "archive", manifest)
    archived = [row["message"]["message_id"] for row in rows if "message" in row]
    assert archived == [str(number) for number in range(2 * PAGE + 1)]
    assert manifest.messages == len(archived)


async def test_an_outage_of_the_store_ends_the_retention_sweep(store, sweep, clock) -> None:
    """It says nothing about any log, so nothing is counted as failed or kept."""
    await end_execution(store, "a")
    clock.advance(31 * DAY_MS)

    async def delete(call: Any) -> Any:
        raise StoreUnavailable

    with pytest.raises(StoreUnavailable):
        await sweep(StoreStub(store, delete_ended=delete, read_store=delete))


async def test_an_overdue_retention_sweep_runs_at_once(store, catalogue, clock) -> None:
    """The store keeps the time of the last run of any replica. The next sweep waits for its interval."""
    await end_execution(store, "a")
    clock.advance(31 * DAY_MS)
    one, two = (make_schedule(store, catalogue, owner) for owner in ("one", "two"))

    await one.step()
    await two.step()
    await one.stop()
    await two.step()

    assert [report.counts for report in await catalogue.read_sweeps(10)] == [{"deleted": 1}]
    clock.advance(3_600_000)
    await two.step()
    assert len(await catalogue.read_sweeps(10)) == 2


async def test_retention_uses_the_stores_clock(store, catalogue, clock) -> None:
    """Law 5: a host whose clock is a year ahead must not delete anything early."""
    execution = await end_execution(store, "a")

    await make_schedule(store, catalogue, "one").step()

    assert (await read_head(store, execution)).status == "completed"


@pytest.mark.parametrize(("database", "status"), [("postgres", "completed"), ("sqlite", "deleted")])
async def test_no_sweep_runs_while_postgres_is_far_ahead(
    store, catalogue, clock, monkeypatch, database, status
) -> None:
    """I26: the sweep follows as soon as the clocks agree. A file's clock never goes back, so it doesn't count."""
    execution = await end_execution(store, "a")
    own_clock, ask = ManualClock(clock.now()), store.ask

    async def ask_as_database(call):
        answer = await ask(call)
        return replace(answer, database=database) if isinstance(call, ReadStore) else answer

    monkeypatch.setattr(store, "ask", ask_as_database)
    monkeypatch.setattr(server_clock, "SystemClock", lambda: own_clock)
    schedule = make_schedule(store, catalogue, "one")
    clock.advance(365 * DAY_MS)

    await schedule.step()
    assert (await read_head(store, execution)).status == status

    own_clock.advance(365 * DAY_MS)
    await schedule.step()
    assert (await read_head(store, execution)).status == "deleted"


def make_schedule(store: MemoryEventStore, catalogue: Catalogue, owner: str) -> SweepLoop:
    """Return the sweep schedule of one replica."""
    return SweepLoop(store, Sweeper(store, catalogue, None, KEEP), catalogue, owner, every_ms=3_600_000)


def address_of(execution: ExecutionRef) -> dict[str, Any]:
    """Return the fields that address the execution."""
    return {
        "namespace": execution.namespace,
        "execution_id": execution.execution_id,
        "incarnation": execution.incarnation,
    }


async def pin(store: MemoryEventStore, execution: ExecutionRef) -> None:
    """Pin the execution as an operator."""
    await store.ask(SetPin(**address_of(execution), owner="audit", reason="until March"))


async def end_execution_again(store: MemoryEventStore) -> ExecutionRef:
    """Start and end another execution with the id of a deleted one."""
    started = await store.ask(
        Start(namespace=NAMESPACE, execution_id=ExecutionId("a"), batch_id="again", workflow="w", recreate=True)
    )
    await append(store, started.execution, NewEvent(kind="EXECUTION_COMPLETED"))
    return started.execution


def fail_reads_of(store: MemoryEventStore, execution: ExecutionRef) -> Callable[[ReadEvents], Awaitable[Any]]:
    """Return a read of events that fails for this execution."""

    async def read_events(call: ReadEvents) -> Any:
        if call.execution_id == execution.execution_id:
            raise RuntimeError("page 7 is damaged")
        return await store.ask(call)

    return read_events
