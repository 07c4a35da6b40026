"""The arguments of `loom.Retry` as people write them."""
# ruff: noqa: D103 - tests are named by what they check

import asyncio
import math
import re
from datetime import timedelta
from random import Random

import pytest

import loom
from tests.fixtures.sdk.virtually import virtually

MINUTE = timedelta(minutes=1)
TIMES = []


@pytest.mark.parametrize(
    ("arguments", "delays_s"),
    [
        ({"initial": timedelta(seconds=10), "cap": MINUTE}, [10, 20, 40, 60]),
        ({"initial": 10}, [10, 20, 40, 80]),
        ({"initial": 60}, [60, 120, 240, 480]),
        ({"initial": MINUTE}, [60, 120, 240, 480]),
        ({"initial": MINUTE, "factor": 10}, [60, 600, 1920, 1920]),
        ({"initial": MINUTE, "factor": 10, "cap": math.inf}, [60, 600, 6000, 60_000]),
    ],
)
def test_delays_are_seconds_or_timedeltas_and_the_default_cap_gives_way(arguments, delays_s):
    retry = loom.Retry(jitter=False, **arguments)

    assert [retry.pause_ms(attempt, Random()) / 1000 for attempt in range(1, 5)] == delays_s


def test_no_limit_on_attempts_leaves_the_end_to_the_duration():
    retry = loom.Retry(None, duration=MINUTE)

    assert not retry.is_over(1_000, OSError(), failing_ms=59_000)
    assert retry.is_over(2, OSError(), failing_ms=60_000)


@pytest.mark.parametrize(
    "arguments",
    [
        {"max_attempts": None},
        {"max_attempts": "3"},
        {"max_attempts": 0},
        {"factor": None},
        {"initial": "5s"},
        {"initial": -MINUTE},
        {"cap": None},
    ],
    ids=str,
)
def test_a_refusal_says_what_to_write_and_that_works(arguments):
    with pytest.raises(ValueError, match="invalid retry policy") as refusal:
        loom.Retry(**arguments)

    advice = re.search(r"(?:write,? |as in )(?:for example, )?(.*)", str(refusal.value))[1]
    code = advice if advice.startswith("loom.") else f"loom.Retry({advice})"
    assert isinstance(eval(code), loom.Retry)


def test_a_chosen_cap_below_the_first_delay_is_refused():
    with pytest.raises(ValueError, match="cap is 30 s, but initial is 60 s"):
        loom.Retry(initial=60, cap=30)


@loom.step(queue="cards")
async def charge():
    TIMES.append(asyncio.get_running_loop().time())
    if len(TIMES) < 8:
        raise OSError("down")


@virtually
async def test_such_a_policy_reaches_the_worker_of_another_queue(env):
    @loom.workflow(retry=loom.Retry(None, duration=timedelta(hours=1), initial=MINUTE, factor=1, jitter=False))
    async def order(ctx):
        await charge()

    env.work(order, charge)

    await (await env.client.start(order)).result()

    assert round((TIMES[-1] - TIMES[0]) / 60) == 7
