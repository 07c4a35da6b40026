"""Threads that outlive their attempts give up their places, unless the user has chosen the number of places."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from contextlib import suppress
from functools import partial
from types import SimpleNamespace

import pytest

import loom
from loom.worker.run.hung_steps import HungNotice
from loom.worker.run.run import Run
from loom.worker.step_calls import threads
from loom.worker.step_calls.threads import HungThreads
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import list_statuses, on_loom, read_needs, read_why, start_many
from tools.drills.shop.threads import Threads

world = SimpleNamespace()


@pytest.fixture(autouse=True)
def _threads_on_virtual_time():
    world.threads = Threads()
    world.effects = []
    with world.threads.take_turns():
        yield


@loom.step
def hang(seconds):
    world.effects.append("begun")
    world.threads.wait_for(partial(asyncio.sleep, seconds))
    world.effects.append("returned")


@loom.step
async def note():
    world.effects.append("noted")
    return loom.this_step().idempotency_key


@loom.workflow
async def job(ctx, seconds, options):
    await hang.options(**options)(seconds)


@loom.workflow
async def impatient(ctx):
    with suppress(TimeoutError):
        async with ctx.timeout(5):
            await hang(1_000)


@loom.workflow
async def payment(ctx):
    await note.options(undo=note)()
    await hang.options(timeout=5, retry=None)(200)


@loom.workflow
async def order(ctx):
    await note()


def start_worker(env, **options):
    return env.work(job, impatient, payment, order, idle_ms=1_000, **options)


@pytest.mark.parametrize(
    "jobs",
    [
        (10, job, 1_000, {"timeout": 5, "retry": None}),
        (10, job, 1_000, {"heartbeat": 5, "retry": None}),
        (10, impatient),
    ],
    ids=["timeout", "heartbeat", "ctx.timeout"],
)
@on_loom
async def test_hung_threads_give_up_their_places(env, jobs):
    await start_many(env, *jobs)
    start_worker(env)
    await asyncio.sleep(50)
    orders = await start_many(env, 1, job, 0, {})
    await asyncio.sleep(14)
    assert await list_statuses(env, orders) <= {"pending", "runnable"}

    await asyncio.sleep(3)
    assert await list_statuses(env, orders) == {"completed"}


@on_loom
async def test_a_chosen_concurrency_stays_exact_and_the_stuck_worker_is_listed(env):
    jobs = await start_many(env, 10, job, 300, {"timeout": 5})
    orders = await start_many(env, 1, order)
    worker = start_worker(env, concurrency=10)
    await asyncio.sleep(200)

    assert world.effects == ["begun"] * 10
    assert worker.why_unready == "hung threads take all places"
    assert list(await read_needs(env)) == ["hung", "no-worker"]
    assert "an attempt at 0/hang/0 ended 2m15s ago" in await read_why(env, jobs[0])

    await asyncio.sleep(105)
    assert await list_statuses(env, orders) == {"completed"}
    assert worker.why_unready is None


@on_loom
async def test_only_so_many_threads_are_set_aside(env):
    await start_many(env, 5, job, 300, {"timeout": 5, "retry": None})
    start_worker(env, concurrency=1, hung_threads=2)
    await asyncio.sleep(299)
    assert world.effects == ["begun"] * 3

    await asyncio.sleep(3)
    assert world.effects[3:] == ["returned", "begun"]


@on_loom
async def test_a_thread_without_a_place_is_logged_and_still_precedes_the_undo(env, caplog):
    await start_many(env, 1, payment)
    start_worker(env)
    await asyncio.sleep(210)

    assert world.effects == ["noted", "begun", "returned", "noted"]
    assert caplog.text.count("the thread of step hang hangs, and no longer takes a place") == 1


@on_loom
async def test_a_stuck_worker_lets_no_undo_overtake_its_thread(env):
    await start_many(env, 1, payment)
    start_worker(env, concurrency=1)
    await asyncio.sleep(10)
    start_worker(env)
    await asyncio.sleep(100)
    assert "hung" in await read_needs(env)

    await asyncio.sleep(100)
    assert world.effects == ["noted", "begun", "returned", "noted"]


def test_a_negative_number_is_refused():
    with pytest.raises(ValueError, match="hung_threads must be 0 or more"):
        loom.Worker("http://127.0.0.1:7300", [order], hung_threads=-1)


EXACT = test_a_chosen_concurrency_stays_exact_and_the_stuck_worker_is_listed
FREED = partial(test_hung_threads_give_up_their_places, jobs=(10, impatient))
MUTANTS = (
    (threads.choose_hung_threads, "HUNG_THREADS", "0", FREED),
    (threads.choose_hung_threads, "else 0", "else 100", EXACT),
    (loom.Worker._pass_cancels_on, "self._is_stuck", "False", EXACT),
    (HungThreads._set_next_aside, "< self._aside_max", "< 9", test_only_so_many_threads_are_set_aside),
    (HungThreads.remove, "self._set_next_aside()", "pass", test_only_so_many_threads_are_set_aside),
    (
        Run.leave_stuck_worker,
        "self._log.wake.set()",
        "self.stop()",
        test_a_stuck_worker_lets_no_undo_overtake_its_thread,
    ),
    (HungNotice.write, " or is_stuck", "", test_a_stuck_worker_lets_no_undo_overtake_its_thread),
)


@pytest.mark.exhaustive
@pytest.mark.parametrize(("function", "old", "new", "test"), MUTANTS, ids=[m[1] for m in MUTANTS])
def test_each_rule_is_needed(function, old, new, test):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test()
