"""A rerun on Postgres locks its edges before it plans, so that it reads and plans a long log only once."""

from collections import Counter

import asyncpg
import pytest

import loom
from loom.kernel.reruns import rules
from loom_conformance import Subject
from loom_conformance.harness import Harness
from loom_conformance.reruns import make_rerun, start_failed
from loom_event_store.postgres import kernel_decisions
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.postgres.view import LockedView
from tests.fixtures import batches
from tests.fixtures.event_stores import migrated_database


@pytest.fixture
async def database(postgres):
    """Create a migrated database."""
    async with migrated_database(postgres) as database:
        yield database


@pytest.fixture
async def harness(database):
    """Return a harness over a store on that database."""
    store = await PostgresEventStore.open(database.application, size=3)
    yield Harness(Subject(name="postgres", store=store), "locks")
    await store.close()


@pytest.fixture
def plans(monkeypatch):
    """Return the number of plans for each run, apart for previews."""
    counts, make_plan = Counter(), rules._make_plan

    def count(call, old, *others):
        counts[old.execution_id, call.dry_run] += 1
        return make_plan(call, old, *others)

    monkeypatch.setattr(rules, "_make_plan", count)
    return counts


def interfere(monkeypatch, rival, *, has_head):
    """Run `rival` once between the read and the lock of edges, in a round with or without the parent's head."""
    read, waiting = kernel_decisions._read_edges_around, [rival]

    async def read_then_wait(statements, view, run):
        edges = await read(statements, view, run)
        if waiting and (len(view.heads) > 1) == has_head:
            await waiting.pop()()
        return edges

    monkeypatch.setattr(kernel_decisions, "_read_edges_around", read_then_wait)
    return waiting


async def test_each_part_is_planned_for_its_preview_and_once_more(database, plans):
    """So is the batch itself."""
    batches.reset(down={1, 3})
    async with loom.embedded(database.application, [batches.batch, batches.part]) as client:
        await (await client.start(batches.batch.options(id="day1"), 2, 2)).result()
        batches.WORLD.down.clear()

        await client.rerun("day1")

        assert await client.result("day1") == 4
        kept = [head async for head in client.list(parent="day1")]
    assert len(kept) == 2
    assert len(plans) == 3 * 2
    assert set(plans.values()) == {1}


async def test_a_parent_that_moves_its_edge_before_the_lock_still_gets_the_new_run(harness, monkeypatch):
    """The edge that the rerun has read is gone, and the next link has it."""
    child, parent, links = await start_failed(harness), await harness.start_owned(), []
    await parent.attach("k", child)

    async def continue_parent():
        links.append(await parent.continue_as_new())

    interfere(monkeypatch, continue_parent, has_head=False)

    again = await make_rerun(child)

    edge = (await links[0].edges())["k"]
    assert edge.child == again.ref
    assert edge.status == "open"


@pytest.mark.parametrize("forgets", [True, False], ids=["sound", "mutant"])
async def test_a_change_of_an_edge_before_the_lock_is_kept(database, harness, monkeypatch, forgets):
    """A rerun that planned with the edge as it was before the lock would overwrite the change."""
    child, parent = await start_failed(harness), await harness.start_owned()
    await parent.attach("k", child)
    if not forgets:
        monkeypatch.setattr(LockedView, "forget", lambda view: None)

    async def change_edge():
        connection = await asyncpg.connect(database.owner)
        await connection.execute("UPDATE event_store.edges SET ignored = true")
        await connection.close()

    waiting = interfere(monkeypatch, change_edge, has_head=True)

    await make_rerun(child)

    assert not waiting
    assert (await parent.edges())["k"].ignored == forgets
