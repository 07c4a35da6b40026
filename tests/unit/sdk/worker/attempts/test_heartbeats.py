"""Steps with a heartbeat, and what `why` shows of running steps, on virtual time."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import threading
from contextlib import contextmanager, suppress
from datetime import timedelta

import pytest

import loom
from loom.errors import OwnershipLost
from loom.kernel import calls as c
from tests.fixtures.sdk.virtually import virtually

TWICE = loom.Retry(2, initial=1, jitter=False)
SILENCE = "step train has neither reported nor saved a checkpoint for 1m00s"


def now():
    return asyncio.get_running_loop().time()


def make_job(function, **options):
    train = loom.step(name="train", **{"heartbeat": 60, "retry": TWICE} | options)(function)

    @loom.workflow
    async def job(ctx: loom.Context) -> object:
        return await train()

    return job


async def run(env, job):
    env.work(job)
    return await (await env.client.start(job)).result()


@virtually
async def test_a_silent_attempt_fails_and_the_next_one_has_its_checkpoint(env):
    endings = []

    async def train():
        step = loom.this_step()
        if saved := await step.checkpoint.get():
            return [step.attempt, saved.decode(), round(now() - began)]
        await asyncio.sleep(50)
        await step.checkpoint.put(b"epoch 1")
        try:
            await asyncio.sleep(10_000)
        finally:
            endings.append(step.ending)

    began = now()

    assert await run(env, make_job(train, timeout=6 * 3600)) == [2, "epoch 1", 50 + 60 + 1]
    assert endings == ["timeout"]


@loom.step
async def inner() -> None:
    loom.this_step().report(1)


@pytest.mark.parametrize("sign", ["report", "checkpoint", "inner step"])
@virtually
async def test_signs_of_life_keep_an_attempt_going(env, sign):
    async def train():
        step = loom.this_step()
        for _ in range(4):
            await asyncio.sleep(59)
            if sign == "report":
                step.report(1, replace=True)
            else:
                await (step.checkpoint.put(b"") if sign == "checkpoint" else inner())
        return step.attempt

    assert await run(env, make_job(train)) == 1


@virtually
async def test_a_wait_for_a_permit_is_no_silence(env):
    async def train():
        await asyncio.sleep(0.5)
        return loom.this_step().attempt

    job = make_job(train, heartbeat=1, rate=loom.Rate("gpu", 1, per=4))

    assert [await run(env, job) for _ in range(2)] == [1, 1]


@pytest.mark.parametrize("is_stubborn", [False, True])
@virtually
async def test_the_error_names_the_silence(env, is_stubborn):
    async def train():
        with suppress(*[asyncio.CancelledError] * is_stubborn):
            await asyncio.sleep(10_000)
        await asyncio.sleep(10_000)

    with pytest.raises(loom.ExecutionFailed, match=f"TimeoutError: {SILENCE}$"):
        await run(env, make_job(train, retry=None))


@virtually
async def test_the_timeout_still_applies_and_a_call_can_remove_the_heartbeat(env):
    @loom.step(heartbeat=timedelta(seconds=1), timeout=100, retry=None)
    async def train() -> None:
        await asyncio.sleep(10_000)

    @loom.workflow
    async def job(ctx: loom.Context) -> list[str]:
        steps = (train.options(heartbeat=heartbeat)() for heartbeat in (None, 500))
        return [error.message for error in await asyncio.gather(*steps, return_exceptions=True)]

    assert await run(env, job) == ["step train took more than 100000 ms"] * 2


@pytest.mark.parametrize("heartbeat", [0, -1, True, "60", float("nan"), timedelta()])
def test_invalid_heartbeats_are_refused(heartbeat):
    with pytest.raises(ValueError, match="heartbeat must be positive"):
        loom.step(heartbeat=heartbeat)(now)


@virtually
async def test_why_shows_the_last_report_and_its_age_also_without_a_heartbeat(env):
    async def train():
        loom.this_step().report({"epoch": 1})
        await asyncio.sleep(10)
        loom.this_step().report({"epoch": 2})
        await asyncio.sleep(1_000)

    env.work(job := make_job(train, heartbeat=None))
    await env.client.start(job.options(id="w"))
    await asyncio.sleep(200.5)

    why = await env.client.why("w")

    assert why.sentence.endswith('w got the last report of its step 0/train/0 3m10s ago: {"epoch":2}.')


@virtually
async def test_why_shows_no_report_that_went_through_a_codec(env):
    class Reversed:
        encode = decode = staticmethod(lambda data: data[::-1])

    async def train():
        loom.this_step().report("a secret")
        await asyncio.sleep(50)
        raise OSError

    env.work(job := make_job(train, retry=loom.Retry(2, initial=4, jitter=False)), codec=Reversed())
    await env.client.start(job.options(id="w"))
    await asyncio.sleep(52)

    sentence = (await env.client.why("w")).sentence

    assert sentence.endswith(" ago: (coded).")
    assert "waits to retry its step 0/train/0, after attempt 1: OSError" in sentence
    assert "secret" not in sentence


# --- threads ----------------------------------------------------------------------------------------------------------


class Hang:
    """A sync step whose first attempt hangs until `wake`. Later attempts go on in `later`, on the event loop."""

    def __init__(self, later):
        self.errors, self.is_test_over = [], False
        self._later = later
        self._loop = asyncio.get_running_loop()
        self._has_begun, self._may_end, self._has_ended = asyncio.Event(), threading.Event(), asyncio.Event()

    def train(self):
        step = loom.this_step()
        if step.attempt > 1:
            return self._later(step)
        self._loop.call_soon_threadsafe(self._has_begun.set)
        self._may_end.wait()
        if self.is_test_over:
            return None
        step.report("late")
        try:
            asyncio.run(step.checkpoint.put(b"late"))
        except OwnershipLost as error:
            self.errors.append(error)
        self._loop.call_soon_threadsafe(self._has_ended.set)
        return None

    async def miss_heartbeat(self, seconds=120):
        """Let the heartbeat and the extra minute pass. A virtual loop skips no time while it waits for a thread."""
        await self._has_begun.wait()
        for _ in range(25 * (seconds + 1)):
            self._loop._jumping.now_s += 0.04  # a longer jump would count as a blocked loop
            for _ in range(4):
                await asyncio.sleep(0)

    async def wake(self):
        self._may_end.set()
        await asyncio.to_thread(lambda: asyncio.run_coroutine_threadsafe(self._has_ended.wait(), self._loop).result())


@contextmanager
def hanging(later):
    hang = Hang(later)
    try:
        yield hang
    finally:
        hang.is_test_over = True
        hang._may_end.set()


async def finish(step):
    return step.attempt


async def list_needs(env):
    needs = await env.memory.ask(c.ListNeeds())
    return [need.text for need in needs.items], needs.others


@pytest.mark.parametrize("pause_s", [3, 600])
@virtually
async def test_why_and_the_needs_name_a_hung_thread_until_its_step_has_ended(env, pause_s):
    with hanging(finish) as hang:
        job = make_job(hang.train, retry=loom.Retry(2, initial=pause_s, cap=pause_s, jitter=False))
        worker = env.work(job)
        execution = await env.client.start(job.options(id="w"))
        await hang.miss_heartbeat()

        why, needs = await env.client.why("w"), await list_needs(env)

        place = f"thread still runs in the worker {worker.owner}"
        assert why.sentence.startswith("w has a hung step: an attempt at 0/train/0 ended ")
        assert why.sentence.endswith(f"the step's {place}.")
        assert needs == (
            [f"1 execution has a hung step, whose {place}: restart that worker"],
            "No other executions are in progress.",
        )
        assert await execution.result() == 2
        assert not (await list_needs(env))[0]


@virtually
async def test_the_error_of_the_last_attempt_names_the_hung_thread(env):
    with hanging(finish) as hang:
        env.work(job := make_job(hang.train, retry=None), concurrency=1)
        await env.client.start(job.options(id="w"))
        await hang.miss_heartbeat(seconds=60)

        await env.until("w", "failed")

        assert f"{SILENCE}; its hung thread keeps a place in the worker" in (await env.client.why("w")).sentence


@virtually
async def test_a_worker_with_only_hung_threads_leaves_the_retry_to_another_one(env):
    with hanging(finish) as hang:
        env.work(job := make_job(hang.train), concurrency=1)
        execution = await env.client.start(job.options(id="w"))
        await hang.miss_heartbeat()
        await asyncio.sleep(30)
        why = await env.client.why("w")

        env.work(job)

        assert why.head.owner is None
        assert "has a hung step" in why.sentence
        assert await execution.result() == 2


@virtually
async def test_a_thread_that_wakes_up_changes_nothing_of_the_next_attempt(env):
    has_saved, may_end = asyncio.Event(), asyncio.Event()

    async def later(step):
        step.report("new")
        await step.checkpoint.put(b"new")
        has_saved.set()
        await may_end.wait()
        return (await step.checkpoint.get()).decode()

    with hanging(later) as hang:
        env.work(job := make_job(hang.train))
        execution = await env.client.start(job.options(id="w"))
        await hang.miss_heartbeat()
        await has_saved.wait()

        await hang.wake()
        while (await list_needs(env))[0]:
            await asyncio.to_thread(threading.Event().wait, 0.001)  # until the thread has left its function
        why = await env.client.why("w")
        may_end.set()

        assert await execution.result() == "new"
        assert why.sentence.endswith('"new".')
        assert len(hang.errors) == 1
