"""Random scripts of calls: Postgres and the HTTP client return, refuse and store the same as the store in memory."""

from __future__ import annotations

from dataclasses import replace
from random import Random
from typing import Any
from unittest.mock import patch

import pytest

from loom.clock import ManualClock
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.storage.best_effort import RateLimiter
from tests.fixtures.agreement import open_memory, why_differs
from tests.fixtures.event_stores import DatabaseClock, migrated_database
from tests.fixtures.postgres import Postgres
from tests.fixtures.scripts import LIMITS, SEEDS
from tests.fixtures.stores import serve_store


async def why_postgres_differs(seed: int, postgres: Postgres) -> str | None:
    """Compare with a new database, whose store looks for lost owners at every poll."""
    async with migrated_database(postgres) as database:
        store = await PostgresEventStore.open(database.application, size=2, limits=LIMITS, rng=Random(seed))
        try:
            with DatabaseClock(database.owner) as clock, patch.object(RateLimiter, "take", lambda paces, key: True):
                return await why_differs(seed, clock, store, store)
        finally:
            await store.close()


async def why_http_differs(seed: int, behind: MemoryEventStore, clock: ManualClock) -> str | None:
    """Compare with the HTTP client and the service over another store in memory, which only the script writes to."""
    async with serve_store(behind, has_background=False) as client:
        return await why_differs(seed, clock, client, behind)


@pytest.mark.exhaustive(every=17)
@pytest.mark.parametrize("seed", SEEDS)
async def test_postgres_agrees_with_memory(seed: int, postgres: Postgres) -> None:
    """Its SQL functions repeat the rules of the kernel."""
    assert (difference := await why_postgres_differs(seed, postgres)) is None, difference


@pytest.mark.exhaustive(every=11)
@pytest.mark.parametrize("seed", SEEDS)
async def test_http_agrees_with_memory(seed: int) -> None:
    """The HTTP client and service return the same results and refusals as the store behind them."""
    clock = ManualClock()

    assert (difference := await why_http_differs(seed, open_memory(seed, clock), clock)) is None, difference


class ForgetsMetas(MemoryEventStore):
    """Appends the events without their meta."""

    async def ask(self, call: Any) -> Any:
        return await super().ask(replace(call, set_meta=None) if isinstance(call, c.Append) else call)


async def test_differing_store_is_detected() -> None:
    """Negative control for the comparison."""
    clock = ManualClock()

    assert await why_http_differs(0, ForgetsMetas(clock, limits=LIMITS, rng=Random(0)), clock) is not None
