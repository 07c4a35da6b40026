"""Steps that say when to try again, on virtual time."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import math
import pickle
from datetime import UTC, datetime, timedelta
from itertools import pairwise

import pytest

import loom
from loom.errors import RetryAfter
from loom.testing import explore
from loom.worker.attempts.retry_after import read_backoff_ms
from tests.fixtures.sdk.virtually import virtually

NOW = datetime(2026, 3, 1, 8, tzinfo=UTC)
HOUR_S = 3600


def make_job(times, when, *, refusals=1, **options):
    """Return a workflow whose step notes its item and time, and is refused for the item `refused`."""

    @loom.step(**options)
    async def call(item: str, shop: str) -> int:
        times.append((item, asyncio.get_running_loop().time()))
        if item == "refused" and loom.this_step().attempt <= refusals:
            raise RetryAfter(when)
        return loom.this_step().attempt

    @loom.workflow
    async def job(ctx: loom.Context, item: str = "refused", shop: str = "a") -> int:
        return await call(item, shop)

    return job


def gaps(times):
    return [round(later - earlier, 1) for (_, earlier), (_, later) in pairwise(times)]


@pytest.mark.parametrize(
    ("when", "seconds"),
    [
        *((when, 90) for when in (90, "90", b" 90 ", "30, 90", timedelta(seconds=90), NOW + timedelta(seconds=90))),
        ("0.25", 0.25),
        ((NOW + timedelta(seconds=90)).astimezone().replace(tzinfo=None), 90),
        ("Sun, 01 Mar 2026 08:01:30 GMT", 90),
        ("Sunday, 01-Mar-26 08:01:30 GMT", 90),
        ("Sun Mar  1 08:01:30 2026", 90),
        (timedelta(days=31), 31 * 86_400),
        *((when, HOUR_S) for when in (NOW.timestamp(), 10**400, "9" * 5000, math.inf, timedelta.max)),
        ("Fri, 31 Dec 9999 23:59:59 GMT", HOUR_S),
        *((when, 0) for when in (None, "", "soon", b"\xff", math.nan, object(), 0, "-5", NOW - timedelta(days=1))),
        ("Sun, 99 Mar 2026 08:01:30 GMT", 0),
    ],
    ids=lambda value: str(value)[:30] if type(value) is not object else "object",
)
def test_any_value_gives_a_pause_or_leaves_it_to_the_policy(when, seconds):
    assert read_backoff_ms(RetryAfter(when), NOW, "step") == (seconds * 1000 or None)


def test_the_longest_pause_of_a_task_group_counts():
    group = ExceptionGroup("", [RetryAfter(5), OSError(), ExceptionGroup("", [RetryAfter(9)])])

    assert read_backoff_ms(group, NOW, "step") == 9_000


def test_the_error_can_come_from_another_process():
    error = pickle.loads(pickle.dumps(RetryAfter("30", "quota")))

    assert (error.when, str(error), str(RetryAfter(30))) == ("30", "quota", "try again after 30 s")


@virtually
async def test_a_long_pause_parks_and_why_explains_it(env):
    job = make_job(times := [], "7200")
    env.work(job)
    execution = await env.client.start(job.options(id="w"))
    await env.until("w", "parked")

    why = await env.client.why("w")

    assert "w waits to retry its step 0/call/0, after attempt 1: RetryAfter: try again after 7200 s." in why.sentence
    assert await execution.result() == 2
    assert gaps(times) == [7200]


@virtually
async def test_it_uses_up_attempts_and_replaces_longer_pauses_of_the_policy(env):
    job = make_job(times := [], 2, refusals=9, retry=loom.Retry(3, initial=20, jitter=False))
    env.work(job)

    with pytest.raises(loom.ExecutionFailed, match="RetryAfter"):
        await (await env.client.start(job)).result()

    assert gaps(times) == [2, 2]


@pytest.mark.parametrize(("when", "pause_s"), [("soon", 7), (10**6, 10_000), (0.001, 1)])
@virtually
async def test_the_policy_bounds_the_pause(env, when, pause_s):
    """It ends with the duration, and isn't so short that the attempts would fill the log."""
    job = make_job(times := [], when, retry=loom.Retry(duration=10_000, initial=7, jitter=False))
    env.work(job)

    assert await (await env.client.start(job)).result() == 2
    assert gaps(times) == [pause_s]


async def run_beside_a_refusal(env, when, **options):
    """Refuse one step, and start others on a second worker. Return how much later each of them has begun."""
    job = make_job(times := [], when, rate=loom.Rate("api", 1, key=lambda shop: shop), **options)
    worker = env.work(job)
    await env.client.start(job)
    await asyncio.sleep(0.5)
    await env.stop(worker)
    env.work(job)
    others = [await env.client.start(job, *args) for args in (("first", "a"), ("second", "a"), ("other key", "b"))]
    for execution in others:
        await execution.result()
    return {item: round(at - times[0][1] - 0.1) for item, at in times if item != "refused"}


@pytest.mark.parametrize(("when", "held_s"), [(600, 600), (timedelta(days=7), 86_400)])
@virtually
async def test_a_rate_holds_the_other_steps_of_its_key_even_after_the_last_attempt(env, when, held_s):
    """I69."""
    began = await run_beside_a_refusal(env, when, retry=None)

    assert began == {"other key": 0, "first": held_s, "second": held_s + 1}


def test_explore_crashes_around_a_hold():
    explore(make_job([], 600, rate=loom.Rate("api", 1)))
