"""The number of jobs that a worker may claim for its processes, on virtual time."""
# ruff: noqa: D103 - tests are named by what they show

import asyncio
from contextlib import asynccontextmanager
from functools import partial
from itertools import count
from types import SimpleNamespace

import pytest

from loom.testing import run_virtually
from loom.worker.isolation.memory import Memory
from loom.worker.step_processes import numbers
from loom.worker.step_processes.pool import ProcessPool
from loom.worker.step_processes.room import AHEAD_MAX, CAUTION_S
from tests.fixtures.mutants.rewriting import rewrite_in_place

ROOM_MAX = 2 + 2 * AHEAD_MAX
incarnations = count()


@asynccontextmanager
async def open_pool(most=2, memory=None, **options):
    pool = ProcessPool(most, {"job"}, lambda: memory, **options)
    try:
        yield pool
    finally:
        await pool.close()


def make_head(key="job", keeps_debts=True):
    return SimpleNamespace(
        namespace="default", workflow_key=key, incarnation=next(incarnations), keeps_debts=keeps_debts
    )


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
        ({"keeps_debts": False}, 2),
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


# Memory.


@pytest.mark.parametrize(
    ("mib", "is_default", "room"), [(60, True, 4), (130, True, 2), (400, True, 1), (400, False, 4)]
)
def test_the_default_number_is_bounded_by_the_copies_that_fit(monkeypatch, caplog, mib, is_default, room):
    monkeypatch.setattr(numbers, "read_size", lambda: mib << 20)

    async def scenario():
        async with open_pool(4, Memory(limit=512 << 20, left=(512 - mib) << 20), is_default=is_default) as pool:
            assert pool.room.count() == room

    run_virtually(scenario)

    assert (f"is {room} instead of 4, because each needs about {mib} MiB" in caplog.text) == (room < 4)


def kill_for_memory(pool):
    pool.put_back(SimpleNamespace(has_lacked_memory=True, is_usable=False, retire=lambda: None))


@pytest.mark.parametrize(("is_default", "rooms"), [(True, [2, 1, 1]), (False, [3, 3, 3])])
def test_each_kill_for_memory_lowers_a_default_for_a_while(monkeypatch, caplog, is_default, rooms):
    async def scenario():
        async with open_pool(3, is_default=is_default) as pool:
            for room in rooms:
                kill_for_memory(pool)
                assert pool.room.count() == room

            await asyncio.sleep(numbers.FEWER_S + 1)
            assert pool.room.count() == 3

    run_virtually(scenario)

    assert ("is 2 for 10 minutes, because one was killed for memory" in caplog.text) == is_default


def test_a_waiting_step_begins_when_the_number_rises_again(monkeypatch, caplog):
    async def scenario():
        async with open_pool(is_default=True) as pool:
            kill_for_memory(pool)
            borrower = pool.add_borrower(make_head(), asyncio.Event())
            await pool.begin_loan(borrower, lambda: None)
            second = asyncio.create_task(pool.begin_loan(borrower, lambda: None))

            await asyncio.sleep(numbers.FEWER_S - 1)
            assert not second.done()
            await asyncio.sleep(2)
            assert second.done()
            assert pool.room.changed.is_set()

    run_virtually(scenario)


FITS = partial(test_the_default_number_is_bounded_by_the_copies_that_fit, mib=400)
KILLS = test_each_kill_for_memory_lowers_a_default_for_a_while
RISES = test_a_waiting_step_begins_when_the_number_rises_again
MUTANTS = (
    (numbers.ProcessNumber.__init__, "is_default and", "", partial(FITS, is_default=False, room=4)),
    (numbers.ProcessNumber._fit, "max(1, ", "max(0, ", partial(FITS, is_default=True, room=1)),
    (numbers.ProcessNumber.record_kill, "not self._is_default or", "", partial(KILLS, is_default=False, rooms=[3])),
    (numbers.ProcessNumber.record_kill, "or self.most == 1", "", partial(KILLS, is_default=True, rooms=[2, 1, 1])),
    (numbers.ProcessNumber._rise, "self._on_rise()", "pass", RISES),
)


@pytest.mark.parametrize(("function", "old", "new", "test"), MUTANTS, ids=[m[1] for m in MUTANTS])
def test_each_rule_is_needed(monkeypatch, caplog, function, old, new, test):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test(monkeypatch, caplog)
