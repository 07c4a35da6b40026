"""A contended resume on real processes: it becomes a re-drive, and its hint is acknowledged."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import asyncpg

from loom.client.event_store import HttpEventStore
from loom.client.http.timers import HttpTimerStore
from loom.kernel.model.hints import ChildDone
from loom.stores.timer_store import ReadTimers
from loom_conformance import Subject
from loom_conformance.harness import Execution, Harness
from loom_conformance.waits import child as child_wait
from tests.fixtures.stack import Stack
from tests.fixtures.waiting import until
from tests.system.stack.offsets import read_lag


async def park_parent_on_child(store: HttpEventStore) -> tuple[Execution, Execution]:
    """Return a parent that is parked on its running child, and the child."""
    harness = Harness(Subject(name="stack", store=store), "redrives")
    parent = await harness.start_owned()
    child = await parent.start_child("kid")
    await child.claim()
    await parent.park(child_wait("kid"))
    return parent, child


@asynccontextmanager
async def lock_head(stack: Stack, execution: Execution) -> AsyncIterator[None]:
    """Lock the head, so that every resume is contended."""
    connection = await asyncpg.connect(stack.owner_url)
    try:
        async with connection.transaction():
            await connection.execute(
                "SELECT FROM event_store.heads WHERE incarnation = $1 FOR UPDATE", int(execution.ref.incarnation)
            )
            yield
    finally:
        await connection.close()


async def count_redrives(stack: Stack, execution: Execution) -> int:
    """Return how many timer rows the execution has."""
    async with HttpTimerStore(stack.url_of("timers")) as timers:
        call = ReadTimers(namespace=execution.ref.namespace, execution_id=execution.ref.execution_id)
        return len((await timers.read(call)).items)


async def lag(stack: Stack) -> int:
    """Return how many child-done hints the supervisors have not acknowledged."""
    assert stack.kafka is not None
    return await read_lag(stack.kafka.bootstrap, "loom-supervisor", ChildDone.TOPIC)


async def test_a_contended_hint_becomes_a_row(stack: Stack, store: HttpEventStore) -> None:
    """I44: the row is durable, so the hint is acknowledged."""
    parent, child = await park_parent_on_child(store)

    async with lock_head(stack, parent):
        await child.end()
        await until(lambda: _has_row(stack, parent))
        await until(lambda: _none_left(stack))

    await until(lambda: _is_resumed(parent))


async def _is_resumed(parent: Execution) -> bool:
    return (await parent.head()).park_seq is None


async def _none_left(stack: Stack) -> bool:
    return await lag(stack) == 0


async def _has_row(stack: Stack, parent: Execution) -> bool:
    return await count_redrives(stack, parent) == 1
