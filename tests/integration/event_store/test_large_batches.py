"""The rerun of a long log, and `why` over many parts, on Postgres."""

import asyncio
import threading

import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.reruns import rules
from loom_conformance import Subject
from loom_conformance.harness import Harness, event
from loom_conformance.tallies import counted
from loom_event_store.postgres import long_decisions
from loom_event_store.postgres.statements import Statements
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures import batches
from tests.fixtures.event_stores import migrated_database


@pytest.fixture
async def harness(postgres):
    """Yield a store with the default limits and the real clock."""
    async with migrated_database(postgres) as database:
        store = await PostgresEventStore.open(database.application, size=4)
        yield Harness(Subject(name="postgres", store=store), "batches")
        await store.close()


async def end_part(harness, items):
    """Return a completed part, whose first item has failed."""
    part, events = await harness.start_owned(ttl_ms=600_000), []
    for n in range(items):
        step = {"command": f"0/fetch/{n}", "type": "step"}
        events.append(event("STEP_STARTED", step | {"digest": str(n), "maps": [["fetch", n, items]]}))
        events.append(event("STEP_COMPLETED", step) if n else event("STEP_FAILED", step | {"failure": {}}))
    for first in range(0, len(events), 100):
        await part.append(*events[first : first + 100])
    await part.append(counted([1, items - 1, 0, items, []]), "EXECUTION_COMPLETED")
    return part


@pytest.mark.exhaustive(for_release=True)
async def test_log_at_the_limit_is_rerun(harness):
    """It has almost 49,000 events."""
    part = await end_part(harness, 24_400)

    preview = (await harness.store.ask(c.Rerun(**part.seen, dry_run=True))).preview
    result = await harness.store.ask(c.Rerun(**part.seen))

    assert (len(preview.kept), preview.failed_items, result.start_at) == (24_399, 1, "0/fetch/0")


async def test_other_calls_pass_while_a_rerun_is_decided(harness, monkeypatch):
    """The decision is held until another execution has run. Its transaction may be idle for a minute."""
    part, loop, make_plan, run = (
        await end_part(harness, 600),
        asyncio.get_running_loop(),
        rules._make_plan,
        Statements.run,
    )
    passed, limits = [], []

    def hold(*arguments):
        assert threading.current_thread() is not threading.main_thread()
        passed.append(asyncio.run_coroutine_threadsafe(harness.start_ended(), loop).result())
        return make_plan(*arguments)

    async def watch(statements, name, /, **parameters):
        limits.append(await statements.connection.fetchval("SHOW idle_in_transaction_session_timeout"))
        await run(statements, name, **parameters)

    monkeypatch.setattr(rules, "_make_plan", hold)
    monkeypatch.setattr(long_decisions.LongStatements, "run", watch)
    await harness.store.ask(c.Rerun(**part.seen))

    assert (len(passed), limits) == (1, ["1min"])


async def test_decision_on_the_loop_is_noticed(harness, monkeypatch):
    """A mutant."""
    monkeypatch.setattr(long_decisions, "SHORT_BYTES", 1 << 30)
    with pytest.raises(AssertionError, match="current_thread"):
        await test_other_calls_pass_while_a_rerun_is_decided(harness, monkeypatch)


async def end_tiny_parts(parent, keys):
    """Start and end them together."""
    started = await parent.store.ask(parent.children_call(*map(str, keys), code_version="0"))
    parts = await asyncio.gather(*(parent.read_execution(item.child) for item in started.items))
    await asyncio.gather(*(part.claim() for part in parts))
    await asyncio.gather(*(part.append(counted([1, 1, 0, 2, [["parse", "KeyError", 1]]])) for part in parts))
    await asyncio.gather(*(part.end() for part in parts))


@pytest.mark.exhaustive
async def test_why_reads_as_often_for_1000_parts_as_for_10(harness, monkeypatch):
    """Each part has two items, of which one has failed."""
    parent, read, names, counts = await harness.start_owned(ttl_ms=600_000), Statements.all, [], []
    monkeypatch.setattr(Statements, "all", lambda at, name, /, *a, **k: names.append(name) or read(at, name, *a, **k))
    for keys in (range(10), range(10, 1_000)):
        for first in keys[::90]:
            await end_tiny_parts(parent, range(first, min(first + 90, keys.stop)))
        names.clear()
        tally = (await harness.store.ask(c.ReadWhy(**parent.at))).tally
        counts.append(len(names))

    assert (tally.total, tally.failed, tally.causes[0].count) == (2_000, 1_000, 1_000)
    assert counts[0] == counts[1]


@pytest.mark.exhaustive
@pytest.mark.parametrize("kind", ["postgres", "sqlite"])
async def test_batch_is_rerun_on_a_database(kind, postgres, tmp_path):
    """The copy has started the first part, and the last one comes from the cache."""
    size = 120
    batches.reset(down=[1, 3 * size - 2])
    async with migrated_database(postgres) as database:
        place = database.application if kind == "postgres" else tmp_path
        async with loom.embedded(place, workflows=[batches.batch, batches.part]) as client:
            await (await client.start(batches.batch.options(id="day1"), 3, size)).result()
            batches.WORLD.down = set()

            preview = (await client.rerun("day1")).preview

            assert (preview.failed_items, await client.result("day1")) == (2, 3 * size)
            assert (await client.get("day1")).tally.done == 3 * size
    assert batches.done("download") == batches.done("store") == list(range(3 * size))
