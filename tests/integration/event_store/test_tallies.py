"""The counters of the charts, and the rows of troubles, in both databases."""

from collections import Counter
from dataclasses import replace
from types import SimpleNamespace

import pytest

from loom import metrics
from loom.kernel import calls as c
from loom.kernel.failures import queries as failure_queries
from loom_conformance.failures import failure
from loom_conformance.harness import WORKFLOW, Harness
from loom_conformance.waits import operator
from loom_event_store.monitoring.stats_loop import StatsLoop
from loom_event_store.storage import stats
from loom_event_store.storage import store as sql_store
from loom_event_store.storage.stats import DAY, HOUR, MINUTE_MS, SETTLE_MS, WAITING, WAITING_NOW

pytestmark = pytest.mark.parametrize("subject", ["sqlite", "postgres"], indirect=True)


async def read(harness, span=HOUR, *place):
    """Return the totals by measure."""
    totals = Counter()
    for tally in await harness.store.stats.read(span, await harness.store.stats.now(), *place):
        totals[tally.measure] += tally.number
    return totals


async def count(harness):
    """Let the writes settle, and run rounds until nothing is left."""
    await harness.pass_time(SETTLE_MS + 1)
    while await harness.store.stats.count():
        pass


@pytest.mark.exhaustive(every=3)
async def test_every_start_and_end_counts_once(subject, monkeypatch):
    """Retries, links of a chain and further rounds add nothing. A deleted execution still counts."""
    monkeypatch.setattr(stats, "STARTS_MAX", 2)
    harness = Harness(subject, "tallies")
    start = harness.start_call(workflow="other")
    for _ in range(2):
        await harness.store.ask(start)
    parent = await harness.start_owned()
    await harness.store.ask(parent.children_call("a", "b"))
    await harness.pass_time(1_500)
    await (await parent.continue_as_new()).end()
    await (await harness.start()).terminate()
    await (await harness.start_ended("EXECUTION_FAILED")).delete()

    for _ in range(2):
        await count(harness)

    expected = {"started": 6, "completed": 1, "failed": 1, "cancelled": 1}
    for span in (HOUR, DAY):
        assert {name: (await read(harness, span))[name] for name in expected} == expected
    assert (await read(harness, HOUR, harness.namespace))["started"] == 6
    assert await read(harness, HOUR, harness.namespace, "other") == {"started": 1}
    assert not +await read(harness, HOUR, "elsewhere")


@pytest.mark.exhaustive(every=3)
async def test_the_metric_counts_each_end_once_by_its_outcome(subject):
    """A rival overtakes the round, which then adds nothing."""
    harness, before = Harness(subject, "ends"), Counter(metrics.EXECUTIONS_ENDED.series())
    parent, late = await harness.start_owned(), await harness.start(timeout_ms=1)
    await (await parent.start_child("a")).terminate()
    await (await parent.continue_as_new()).end()
    await harness.start_ended("EXECUTION_FAILED")
    await harness.pass_time(2)
    await late.cancel(by="deadline")
    await harness.pass_time(SETTLE_MS + 1)
    own = harness.store.stats

    async def write_late(*requests):
        await own.count()
        return await own.tables.write(*requests)

    await replace(own, tables=SimpleNamespace(read=own.tables.read, write=write_late)).count()

    ends = [("cancelled", "yes"), ("completed", "no"), ("failed", "no"), ("timed-out", "no")]
    assert Counter(metrics.EXECUTIONS_ENDED.series()) - before == Counter(ends)


@pytest.mark.exhaustive(every=3)
async def test_a_round_that_another_replica_has_overtaken_adds_nothing(subject):
    """The rival runs between this round's reads and its write."""
    harness = Harness(subject, "rivals")
    await harness.start()
    await harness.pass_time(SETTLE_MS + 1)
    own, rival = harness.store.stats, await subject.reopen()

    class Overtaken:
        read = own.tables.read

        async def write(self, *requests):
            await rival.stats.count()
            return await own.tables.write(*requests)

    assert await replace(own, tables=Overtaken()).count()
    assert (await read(harness))["started"] == 1


@pytest.mark.exhaustive(every=3)
async def test_a_backlog_stays_in_the_chart_while_nothing_is_written(subject):
    """Rounds without news don't even move the cursor. Durations are split by their first digit."""
    harness = Harness(subject, "backlog")
    waiting = await harness.start()
    await count(harness)
    cursor = await harness.store.stats.tables.read("tally_cursor")

    await harness.pass_time(5 * MINUTE_MS)
    await count(harness)
    assert await harness.store.stats.tables.read("tally_cursor") == cursor
    assert await read(harness) == {"started": 1, WAITING: 6, WAITING_NOW: 1}

    await waiting.end()
    await count(harness)
    assert await read(harness) == {"started": 1, "completed": 1, WAITING: 6, WAITING_NOW: 0}
    totals = await harness.store.stats.read_totals(DAY, await harness.store.stats.now(), harness.namespace)
    (done,) = (tally for tally in totals if tally.measure == "completed")
    assert (done.workflow, done.least_ms, done.total_ms) == (WORKFLOW, 300_000, 5 * MINUTE_MS + 2 * (SETTLE_MS + 1))


@pytest.mark.exhaustive(every=3)
async def test_old_tallies_are_deleted(subject):
    """The table holds little more than a day."""
    harness = Harness(subject, "old")
    await harness.start_ended()
    await count(harness)
    then = await harness.store.stats.now()

    await harness.pass_days(2)
    await harness.start_ended()
    await count(harness)

    assert sum(tally.number for tally in await harness.store.stats.read(DAY, then) if tally.measure == "started") == 1


@pytest.mark.exhaustive(every=3)
async def test_many_failures_are_sorted_in_the_background(subject, monkeypatch):
    """A query says that it is partial. The background goes on until nothing is left, and then rests until a write."""
    for module in (failure_queries, sql_store):
        monkeypatch.setattr(module, "SORTED_AT_ONCE", 1)
    harness = Harness(subject, "many")
    for _ in range(sql_store.SORTING_ROUNDS + 2):
        await (await harness.start()).end("EXECUTION_FAILED", failure())
    call, stats_loop = c.ListFailures(namespace=harness.namespace), StatsLoop(harness.store)

    first = await harness.store.ask(call)
    while await stats_loop.step():
        pass
    monkeypatch.setattr(sql_store, "SORTING_ROUNDS", 0)
    second = await harness.store.ask(call)

    assert [(each.items[0].count, each.is_partial) for each in (first, second)] == [(3, True), (5, False)]
    await harness.pass_time(SETTLE_MS + 1)
    await stats_loop.step()
    assert (await read(harness))["failed"] == 0
    stats_loop.track_write()
    await stats_loop.step()
    assert (await read(harness))["failed"] == 5


@pytest.mark.exhaustive(every=3)
async def test_a_cause_that_was_read_before_a_resume_is_not_stored(subject, monkeypatch):
    """The execution is blocked again, for another reason, between the query's read and its write."""
    harness = Harness(subject, "late")
    execution = await harness.start_parked(operator("First: one"))
    write = harness.store._write_troubles

    async def write_late(rows):
        monkeypatch.undo()
        await execution.resume((await execution.head()).waits[0].id)
        await execution.claim()
        await execution.park(operator("Second: two"))
        await write(rows)

    monkeypatch.setattr(harness.store, "_write_troubles", write_late)

    (group,) = (await harness.store.ask(c.ListFailures(namespace=harness.namespace))).items
    assert group.error == "Second"
