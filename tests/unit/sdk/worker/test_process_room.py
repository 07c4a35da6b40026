"""The number of jobs that a worker with two processes may claim, on virtual time."""
# ruff: noqa: D103 - tests are named by what they show

import asyncio
from contextlib import asynccontextmanager
from itertools import count
from types import SimpleNamespace

import pytest

from loom.testing import run_virtually
from loom.worker.step_processes.pool import ProcessPool
from loom.worker.step_processes.room import AHEAD_MAX, CAUTION_S

ROOM_MAX = 2 + 2 * AHEAD_MAX
incarnations = count()


@asynccontextmanager
async def open_pool():
    pool = ProcessPool(2, {"job"}, lambda: None)
    try:
        yield pool
    finally:
        await pool.close()


def make_head(key="job", rules=9):
    return SimpleNamespace(namespace="default", workflow_key=key, incarnation=next(incarnations), replay_rules=rules)


async def run_jobs(pool, seconds=0.001, *, rounds=20, together=2, **head):
    async def run_job():
        borrower = pool.add_borrower(make_head(**head), asyncio.Event())
        await pool.begin_loan(borrower, lambda: None)
        await asyncio.sleep(seconds)
        pool.end_loan(borrower)

    for _ in range(rounds):
        await asyncio.gather(*(run_job() for _ in range(together)))


@pytest.mark.parametrize(
    ("jobs", "room"),
    [
        ({"seconds": 0.001}, ROOM_MAX),
        ({"seconds": 0.1}, 6),
        ({"seconds": 0.3}, 2),
        ({"key": "workflow"}, 2),
        ({"rules": 8}, 2),
    ],
)
def test_only_short_jobs_that_could_be_handed_back_are_claimed_ahead(jobs, room):
    async def scenario():
        async with open_pool() as pool:
            await run_jobs(pool, **jobs)
            assert pool.room.count() == room

            await asyncio.sleep(1)
            assert pool.room.count() == 2

    run_virtually(scenario)


@pytest.mark.parametrize(("waiting", "room"), [(AHEAD_MAX, 0), (AHEAD_MAX - 1, AHEAD_MAX + 1)])
def test_the_next_poll_waits_for_room_for_a_batch(waiting, room):
    async def scenario():
        async with open_pool() as pool:
            await run_jobs(pool)

            for _ in range(2 + waiting):
                pool.room.record_claim(make_head())

            assert pool.room.count() == room

    run_virtually(scenario)


def test_nothing_is_claimed_ahead_for_a_while_after_a_hand_back():
    async def scenario():
        async with open_pool() as pool:
            await run_jobs(pool, 3, rounds=1, together=3)

            await run_jobs(pool)
            assert pool.room.count() == 2

            await asyncio.sleep(CAUTION_S)
            await run_jobs(pool)
            assert pool.room.count() == ROOM_MAX

    run_virtually(scenario)


def test_nothing_is_claimed_ahead_while_workflows_lack_processes():
    async def scenario():
        async with open_pool() as pool:
            await run_jobs(pool, rounds=1, together=3, key="workflow")

            await run_jobs(pool)

            assert pool.room.count() == 2

    run_virtually(scenario)
