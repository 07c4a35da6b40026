"""Random operation scripts: every implementation returns, refuses and stores the same as the memory store."""

from __future__ import annotations

import asyncio
import tempfile
from collections.abc import Awaitable, Iterator
from dataclasses import replace
from pathlib import Path
from random import Random
from typing import Any
from unittest.mock import patch

import pytest
from hypothesis import HealthCheck, given, settings

from loom.clock import ManualClock
from loom.errors import LoomError
from loom.kernel import calls as c
from loom.kernel.model.raw_json import encode
from loom.stores.event_store import EventStore
from loom.stores.memory import MemoryEventStore
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.sqlite.store import SqliteEventStore
from loom_event_store.storage.best_effort import RateLimiter
from tests.conformance.scripts import ACTS, NAMESPACE, Knowledge, Step, scripts
from tests.fixtures.event_stores import DatabaseClock, EventStoreDatabase, migrated_database
from tests.fixtures.postgres import Postgres
from tests.fixtures.stores import LIMITS, serve_store
from tests.fixtures.traces import in_span

SCRIPTS = settings(
    max_examples=15, derandomize=True, database=None, deadline=None, suppress_health_check=[HealthCheck.too_slow]
)
SEED = 7
each_part = pytest.mark.parametrize("part", range(4))
"""Each part draws other scripts."""


async def ask(store: EventStore, call: Any) -> Any:
    """Return the result of a call, or the error that it raised."""
    return await return_error(store.ask(call))


async def return_error(answer: Awaitable[Any]) -> Any:
    """Return the result of an awaitable, or the error that it raised."""
    try:
        return await answer
    except LoomError as error:
        return error


def encode_visible(answer: Any) -> str:
    """Encode what a caller can see of a result. Refusals are sorted, as those of one millisecond have no order."""
    if isinstance(answer, c.Ownership):
        ordered = sorted(answer.refusals, key=lambda row: (row.last_at, row.token, row.surface))
        answer = replace(answer, refusals=tuple(ordered))
    return f"{answer.code} {answer}" if isinstance(answer, LoomError) else encode(answer)


async def read_everything(store: EventStore) -> list[str]:
    """Read everything about the executions of a script."""
    listed = await store.ask(c.ListExecutions(namespace=NAMESPACE))
    found: list[str] = [encode(listed)]
    for head in listed.items:
        at: dict[str, Any] = {"namespace": head.namespace, "execution_id": head.execution_id}
        for read in (
            c.ReadEvents,
            c.ReadPark,
            c.ReadInbox,
            c.ReadChildren,
            c.ReadPins,
            c.ReadOwnership,
            c.ReadMeta,
            c.ListTranscripts,
        ):
            found.append(encode_visible(await ask(store, read(**at))))
    for about in ("overdue", "satisfied", "cancels", "deadlines", "closes"):
        found.append(encode(await store.ask(c.ListDue(kind=about))))
    return [*found, encode(await store.ask(c.ListNeeds()))]


async def why_different(script: list[Step], clock: ManualClock, oracle: EventStore, other: EventStore) -> str | None:
    """Run a script on both stores. Returns the first difference, or None."""
    known = Knowledge()
    for number, step in enumerate(script):
        call = ACTS[step.act](known, step.a, step.b)
        with in_span(number):
            wanted, got = await ask(oracle, call), await ask(other, call)
        if encode_visible(wanted) != encode_visible(got):
            return f"{call}\n  expected {encode_visible(wanted)}\n  got      {encode_visible(got)}"
        known.learn(wanted)
        known.heads = (await oracle.ask(c.ListExecutions(namespace=NAMESPACE))).items
        clock.advance(step.passes_ms)
    pairs = zip(await read_everything(oracle), await read_everything(other), strict=True)
    return next((f"expected {one}\ngot      {two}" for one, two in pairs if one != two), None)


def open_memory(clock: ManualClock) -> MemoryEventStore:
    """Return a memory store whose incarnations are the same in every run of a script."""
    return MemoryEventStore(clock, limits=LIMITS, rng=Random(SEED))


async def compare_sqlite(script: list[Step], folder: Path) -> str | None:
    """Compare the memory store with SQLite."""
    clock = ManualClock()
    other = SqliteEventStore.open(folder / "events.sqlite", clock=clock, limits=LIMITS, rng=Random(SEED))
    try:
        return await why_different(script, clock, open_memory(clock), other)
    finally:
        other.close()


async def compare_postgres(script: list[Step], database: EventStoreDatabase, clock: DatabaseClock) -> str | None:
    """Compare the memory store with an emptied Postgres database that looks for lost owners at every poll."""
    await database.empty()
    clock.reset()
    other = await PostgresEventStore.open(database.application, size=2, limits=LIMITS, rng=Random(SEED))
    try:
        with patch.object(RateLimiter, "take", lambda paces, key: True):
            return await why_different(script, clock, open_memory(clock), other)
    finally:
        await other.close()


async def compare_http(script: list[Step], behind: type[MemoryEventStore] = MemoryEventStore) -> str | None:
    """Compare the memory store with the HTTP client and service over another memory store."""
    clock = ManualClock()
    async with serve_store(behind(clock, limits=LIMITS, rng=Random(SEED))) as other:
        return await why_different(script, clock, open_memory(clock), other)


@pytest.mark.exhaustive(every=5)
@each_part
@SCRIPTS
@given(script=scripts)
def test_sqlite_agrees_with_memory(part: int, script: list[Step]) -> None:
    """SQLite returns the same results and refusals as the memory store, and keeps the same rows."""
    with tempfile.TemporaryDirectory() as folder:
        assert asyncio.run(compare_sqlite(script, Path(folder))) is None


@pytest.fixture(scope="module")
def database(postgres: Postgres) -> Iterator[EventStoreDatabase]:
    """A migrated database for all scripts."""
    with asyncio.Runner() as runner:
        opened = migrated_database(postgres)
        yield runner.run(opened.__aenter__())
        runner.run(opened.__aexit__(None, None, None))


@pytest.fixture(scope="module")
def clock(database: EventStoreDatabase) -> Iterator[DatabaseClock]:
    """The clock of that database."""
    clock = DatabaseClock(database.owner)
    yield clock
    clock.close()


@pytest.mark.exhaustive(every=5)
@each_part
@SCRIPTS
@given(script=scripts)
def test_postgres_agrees_with_memory(
    part: int, script: list[Step], database: EventStoreDatabase, clock: DatabaseClock
) -> None:
    """Postgres returns the same results and refusals as the memory store, and keeps the same rows."""
    assert asyncio.run(compare_postgres(script, database, clock)) is None


@pytest.mark.exhaustive(every=5)
@each_part
@SCRIPTS
@given(script=scripts)
def test_http_agrees_with_memory(part: int, script: list[Step]) -> None:
    """The HTTP client and service return the same results and refusals as the store behind them."""
    assert asyncio.run(compare_http(script)) is None


class RenewsExpired(MemoryEventStore):
    """Renews expired leases."""

    async def ask(self, call: Any) -> Any:
        head = self.rows.head_named(call.namespace, call.execution_id) if isinstance(call, c.Renew) else None
        if head is None or head.token != call.credential.token:
            return await super().ask(call)
        return c.Renewed(lease_until=self.tx().now, ttl_ms=call.ttl_ms, pending=c.PendingWork())


def test_differing_store_is_detected() -> None:
    """A script of a start, a claim and a renewal finds a store that renews expired leases."""
    script = [Step("start", 1, 1, 0), Step("poll", 1, 9, 0), Step("renew", 1, 60, 0)]

    assert asyncio.run(compare_http(script)) is None
    assert asyncio.run(compare_http(script, RenewsExpired)) is not None


@pytest.fixture(scope="module")
def outcomes() -> dict[str, set[str]]:
    """Results of each call over a fixed run of scripts on the memory store."""
    found: dict[str, set[str]] = {act: set() for act in ACTS}

    async def run_script(script: list[Step]) -> None:
        clock, known = ManualClock(), Knowledge()
        store = open_memory(clock)
        for step in script:
            call = ACTS[step.act](known, step.a, step.b)
            answer = await ask(store, call)
            found[step.act].add(answer.code if isinstance(answer, LoomError) else "done")
            known.learn(answer)
            known.heads = (await store.ask(c.ListExecutions(namespace=NAMESPACE))).items
            clock.advance(step.passes_ms)

    @settings(SCRIPTS, max_examples=400)
    @given(script=scripts)
    def run(script: list[Step]) -> None:
        asyncio.run(run_script(script))

    run()
    return found


@pytest.mark.exhaustive
@pytest.mark.parametrize("act", ACTS)
def test_scripts_reach_success_and_refusal_of_every_call(act: str, outcomes: dict[str, set[str]]) -> None:
    """Scripts that never succeed or never fail would compare nothing."""
    assert "done" in outcomes[act]
    assert outcomes[act] - {"done"}
