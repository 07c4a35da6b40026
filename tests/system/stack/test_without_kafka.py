"""The broker is dead, and only sweeps find work (I38)."""

from __future__ import annotations

import asyncio
import signal
import time
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager

import asyncpg
import pytest

import loom
from loom.client.event_store import HttpEventStore
from loom.ids import Namespace
from loom.kernel import calls as c
from tests.fixtures.stack import Stack, running_stack
from tests.fixtures.sweeping import NEVER_MS, count_found_by_sweeps, wait_for_first_sweeps

PARENTS, CHILDREN = 50, 5
WITHIN_S = 60.0


@loom.workflow(name="quiet.child")
async def child(ctx: loom.Context, number: int) -> int:
    """Return at once."""
    return number


@loom.workflow(name="quiet.parent")
async def parent(ctx: loom.Context) -> int:
    """Wait for five children and a timer, which makes two parks."""
    children = [await ctx.start_child(child, number) for number in range(CHILDREN)]
    done = await ctx.gather(*children)
    await ctx.sleep(1)
    return sum(done)


@pytest.fixture(autouse=True)
def _without_local_children(monkeypatch):
    """Let every parent need the supervisor."""
    monkeypatch.setattr("loom.worker.run.local_children.SHORT_S", 0)


@pytest.fixture
def without_kafka(request: pytest.FixtureRequest) -> Iterator[Stack]:
    """Run the complete stack until it is ready, then kill its broker."""
    with running_stack(environ=getattr(request, "param", {})) as stack:
        assert stack.kafka is not None
        stack.kafka.stop(signal.SIGKILL)
        yield stack


@asynccontextmanager
async def start_parents(stack: Stack) -> AsyncIterator[HttpEventStore]:
    """Start all parents and a worker that claims runnable executions."""
    async with HttpEventStore(stack.url) as store, loom.Client(store) as client:
        worker = loom.Worker(stack.url, [parent, child], concurrency=50, poll_wait_ms=500)
        working = asyncio.create_task(worker.run())
        for number in range(PARENTS):
            await client.start(parent.options(id=f"parent-{number}"))
        try:
            yield store
        finally:
            worker.stop()
            await working


async def count_by_status(store: HttpEventStore) -> dict[str, int]:
    """Return the number of executions by status."""
    return (await store.ask(c.CountExecutions(namespace=Namespace("default")))).counts


async def test_without_kafka_sweeps_finish_all_executions(without_kafka: Stack) -> None:
    """I38, H45: 50 parents with five children and a timer each, within a minute."""
    began = time.monotonic()
    async with start_parents(without_kafka) as store, asyncio.timeout(WITHIN_S):
        while (await count_by_status(store)).get("completed", 0) < PARENTS * (1 + CHILDREN):  # noqa: ASYNC110
            await asyncio.sleep(0.2)
        took_s = time.monotonic() - began

    assert took_s < WITHIN_S
    assert count_found_by_sweeps(without_kafka) > 0


async def count_overlooked_parents(store: HttpEventStore) -> int:
    """Return how many parents are parked although their children have ended or their timer is due."""
    return len((await store.ask(c.ListDue(kind="satisfied"))).items) + len(
        (await store.ask(c.ListDue(kind="overdue"))).items
    )


@pytest.mark.exhaustive
@pytest.mark.parametrize("without_kafka", [{"LOOM_SWEEP_MS": NEVER_MS}], indirect=True, ids=["and without sweeps"])
async def test_without_kafka_and_sweeps_parents_stay_parked(without_kafka: Stack) -> None:
    """Negative control for I38: all runnable work is done, and every parent waits for something that has happened.

    The hints are in the outbox, and nothing else looks for work.
    """
    await wait_for_first_sweeps(without_kafka)

    async with start_parents(without_kafka) as store:
        while await count_by_status(store) != {"completed": PARENTS * CHILDREN, "parked": PARENTS}:  # noqa: ASYNC110
            await asyncio.sleep(0.2)
        while await count_overlooked_parents(store) < PARENTS:  # noqa: ASYNC110
            await asyncio.sleep(0.2)
        connection = await asyncpg.connect(without_kafka.owner_url)
        hints = await connection.fetchval("SELECT count(*) FROM event_store.outbox WHERE topic LIKE '%child-done%'")
        await connection.close()

        assert await count_overlooked_parents(store) == (await count_by_status(store))["parked"] == PARENTS

    assert hints == PARENTS * CHILDREN
    assert count_found_by_sweeps(without_kafka) == 0
