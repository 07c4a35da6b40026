"""Forced races for one budget on Postgres, in different orders of their statements."""

import asyncio
from contextlib import AsyncExitStack

import asyncpg
import pytest

from loom.kernel import calls as c
from loom_conformance import Subject
from loom_conformance.harness import LEASE_MS, Harness, mint_budget
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database, until_blocked
from tools.drills.interleavings.mutants import MUTANTS, NoBudgetLock
from tools.drills.interleavings.plays import explore, run_server

UNLOCKED = [mutant for mutant in MUTANTS if mutant.hook is NoBudgetLock]


async def test_each_race_has_the_outcome_of_one_order_or_the_other(postgres):
    """I73: two reservations, a settlement and a park, and a raise and a settlement."""
    async with run_server(postgres) as server:
        found = [await explore(server, mutant.meetings[0], most=20) for mutant in UNLOCKED]

    assert [(each.violations, len(each.outcomes)) for each in found] == [([], 2)] * 3


@pytest.mark.exhaustive
@pytest.mark.parametrize("mutant", UNLOCKED, ids=lambda mutant: mutant.name)
async def test_each_race_goes_wrong_without_the_lock(postgres, mutant):
    """Negative control for the races."""
    assert await mutant.violation(postgres)


async def test_calls_that_wait_for_a_budget_delay_no_start_and_no_renewal(postgres):
    """They are more than the pool has connections, and the renewal is for their own executions."""
    async with migrated_database(postgres) as database, AsyncExitStack() as stack:
        store, rival = (
            await PostgresEventStore.open(database.application, size=3),
            await asyncpg.connect(database.owner),
        )
        stack.push_async_callback(store.close)
        stack.push_async_callback(rival.close)
        harness, budget = Harness(Subject("busy", store), "busy"), mint_budget()
        owners = [await harness.start_owned() for _ in range(6)]
        for owner in owners:
            await owner.declare(budget)
        credentials = tuple(owner.held_credential for owner in owners)

        async with rival.transaction():
            lock = "SELECT pg_advisory_xact_lock(hashtext('loom.budgets'), hashtext($1))"
            await rival.execute(lock, f"{harness.namespace}/{budget.id}")
            waiting = asyncio.gather(*(owner.reserve("3") for owner in owners))
            await until_blocked(database)
            await harness.start()
            renewed = await store.ask(
                c.RenewBatch(namespace=harness.namespace, credentials=credentials, ttl_ms=LEASE_MS)
            )

        assert all(renewed.items)
        assert sum(await waiting) == 3
