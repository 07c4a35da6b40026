"""The memory of the audit: long logs, changed events, races with its own writes, and the supervisor's budget."""

from __future__ import annotations

import asyncio
import sqlite3
from contextlib import closing
from dataclasses import replace

import pytest

from loom.client.audit import audit_one, audit_pages, repair_one
from loom.errors import Deleted
from loom.kernel import calls as c
from loom.kernel.audit.queries import NEW_MS
from loom.kernel.model.heads import Status
from loom.kernel.model.log_digests import digest_log
from loom.kernel.model.raw_json import RawJson
from loom.testing import run_virtually
from loom_conformance.auditing import audit, check_findings, damage, repair, start_waiting
from loom_conformance.harness import Harness, event
from loom_servicekit.replicas.leadership import Leadership
from loom_supervisor.audit import REST_S, ContinuousAudit
from tests.fixtures.audits import list_findings
from tests.fixtures.stores import memory_subject

only_sql = pytest.mark.parametrize("subject", ["sqlite", "postgres"], indirect=True)


@pytest.mark.exhaustive(every=3)
async def test_a_log_larger_than_a_page_is_audited_and_repaired_in_several_calls(subject):
    """I8: no call reads more than a page, and `full` doesn't begin again in each."""
    harness = Harness(subject, "long")
    before, long, after = await harness.start(), await harness.start_owned(), await harness.start()
    large = event("large", "x" * 900_000)
    for _ in range(3):
        await long.append(large, large)
    await long.release()
    await damage(long, last_position=5)

    assert (await audit(long)).verdict == "unfinished"
    pages = [page async for page in audit_pages(subject.store, harness.namespace, full=True)]

    assert [(page.executions, len(page.findings)) for page in pages] == [(1, 0), (2, 1)]
    assert (await repair_one(subject.store, **long.seen)).outcome == "repaired"
    for each in (before, after):
        assert (await audit_one(subject.store, **each.at, full=True)).digest == digest_log(await each.log())


async def test_a_changed_event_stays_a_finding_until_it_is_restored_or_accepted():
    """I8: later events don't hide it, and a change after the acceptance is found again."""
    subject = memory_subject()
    execution = await Harness(subject, "changed").start_owned()
    await execution.append("order.placed")
    await audit(execution)
    log = subject.store.rows.log[1]
    right = log[1]

    async def read_again(payload):
        log[1] = replace(right, payload=RawJson(payload))
        return (await audit(execution, full=True)).verdict

    assert await read_again("1") == "inconsistent"
    await execution.append("order.paid")
    await check_findings(execution, "suspect")
    assert await read_again("1") == "inconsistent"
    assert await read_again("null") == "consistent"
    assert await read_again("2") == "inconsistent"
    await subject.store.ask(c.AcceptFindings(**execution.seen, reason="corrected by hand"))
    assert [await read_again("2"), await read_again("3")] == ["consistent", "inconsistent"]


async def test_a_log_that_was_set_back_with_its_head_is_suspect():
    """I8: head and log agree after a restore of both tables, but an earlier audit has read more."""
    subject = memory_subject()
    execution = await Harness(subject, "back").start_owned()
    await execution.append("order.placed")
    await audit(execution)
    subject.store.rows.log[1].pop()
    await damage(execution, last_seq=1)

    await check_findings(execution, "suspect")


@pytest.mark.parametrize("subject", ["sqlite"], indirect=True)
async def test_a_payload_that_is_no_text_is_a_finding_and_fails_no_page(subject, tmp_path):
    """SQLite stores any bytes as text, and its driver refuses to read them."""
    harness = Harness(subject, "bytes")
    damaged, _ = await harness.start(), await harness.start()
    with closing(sqlite3.connect(tmp_path / "events.sqlite")) as file, file:
        file.execute("UPDATE events SET payload = CAST(x'ff' AS TEXT) WHERE head = 1")

    assert {finding.execution for finding in await list_findings(subject.store)} == {damaged.ref}


@pytest.mark.exhaustive(every=3)
async def test_a_pin_that_was_removed_comes_back(subject):
    """Only a repair or an acceptance frees an execution with a finding."""
    execution = await start_waiting(Harness(subject, "pin"))
    await damage(execution, status=Status.COMPLETED)
    await audit(execution)
    await subject.store.ask(c.RemovePin(**execution.seen, owner="loom-audit"))

    await audit(execution)

    assert [pin.owner for pin in (await subject.store.ask(c.ReadPins(**execution.at))).items] == ["loom-audit"]


def overtake(store, monkeypatch, rival):
    """Run `rival` between the snapshot of the next audit and its write."""
    write = store._write_audits

    async def write_late(noted):
        monkeypatch.undo()
        await rival()
        return await write(noted)

    monkeypatch.setattr(store, "_write_audits", write_late)


@pytest.mark.exhaustive(every=3)
@only_sql
async def test_an_audit_of_an_old_snapshot_does_not_undo_a_repair(subject, monkeypatch):
    """It would open a finding, and alert somebody, for an execution that is consistent."""
    execution = await start_waiting(Harness(subject, "late"))
    await damage(execution, status=Status.COMPLETED)
    overtake(subject.store, monkeypatch, lambda: repair(execution))

    assert (await audit(execution)).verdict == "consistent"
    assert (await subject.store.read_gauge_values()).findings == 0


@pytest.mark.exhaustive(every=3)
@only_sql
async def test_an_audit_of_an_old_snapshot_does_not_pin_a_tombstone(subject, monkeypatch):
    """The next execution with the id would inherit the pin."""
    execution = await Harness(subject, "gone").start_ended()
    await damage(execution, last_position=5)
    overtake(subject.store, monkeypatch, execution.delete)

    with pytest.raises(Deleted):
        await audit(execution)
    assert (await subject.store.read_gauge_values()).findings == 0


@only_sql
async def test_the_gauge_counts_executions_with_findings(subject):
    """The alert reads it."""
    await damage(await start_waiting(Harness(subject, "gauge")), status=Status.COMPLETED, token=0)

    assert len(await list_findings(subject.store)) == 2
    assert (await subject.store.read_gauge_values()).findings == 1


class Metered:
    """A store that adds up what the continuous audit spends."""

    def __init__(self, store):
        self.store, self.spent = store, 0

    async def ask(self, call):
        answer = await self.store.ask(call)
        self.spent += answer.spent if isinstance(call, c.AuditNext) else 0
        return answer


def supervise(store, events_per_s):
    """Return the continuous audit of a new process."""
    return ContinuousAudit(store, Leadership(store, "supervisor.audit", "me"), events_per_s)


@pytest.mark.exhaustive(every=3)
async def test_the_supervisor_finds_damage_within_its_budget(subject, caplog):
    """I8: rounds continue where the last one stopped, even in another process, and log each finding once."""
    harness, store = Harness(subject, "budget"), Metered(subject.store)
    executions = [await harness.start_ended() for _ in range(12)]
    await damage(executions[-1], last_position=5)

    for _ in range(3):
        await supervise(store, 3).step()
    assert (store.spent <= 3 * (15 + 7), (await store.ask(c.ListAllFindings())).items) == (True, ())
    for _ in range(6):
        await supervise(store, 3).step()

    assert [finding.execution for finding in (await store.ask(c.ListAllFindings())).items] == [executions[-1].ref]
    assert caplog.text.count("has the finding head-behind") == 1


def test_the_supervisor_rests_after_it_has_audited_everything():
    """Otherwise an idle Loom would read its whole database all day. New executions are still audited."""

    async def scenario():
        subject = memory_subject()
        harness, store = Harness(subject, "rest"), Metered(subject.store)
        supervisor = supervise(store, 300)
        old = await harness.start_ended()
        await subject.pass_time(NEW_MS)
        await supervisor.step()
        new = await harness.start_ended()
        await subject.pass_time(NEW_MS)
        for execution in (old, new):
            await damage(execution, last_position=5)

        await supervisor.step()
        assert [finding.execution for finding in (await store.ask(c.ListAllFindings())).items] == [new.ref]
        await asyncio.sleep(REST_S)
        await supervisor.step()
        assert len((await store.ask(c.ListAllFindings())).items) == 2

    run_virtually(scenario)


@pytest.mark.exhaustive(every=3)
async def test_each_lane_visits_its_executions(subject):
    """`new` visits once, after a minute. `live` comes back to a live log, even if the head says that it has ended."""
    harness = Harness(subject, "lanes")
    waiting, _ = await start_waiting(harness), await harness.start_ended()

    async def spend(lane):
        return (await subject.store.ask(c.AuditNext(lane=lane))).spent

    assert await spend("new") == 0
    await subject.pass_time(NEW_MS)
    assert [await spend(lane) for lane in ("new", "new", "live", "all")] == [14, 0, 5, 10]
    await damage(waiting, status=Status.COMPLETED)
    assert [finding.code for finding in (await subject.store.ask(c.AuditNext(lane="live"))).findings] == ["stranded"]
