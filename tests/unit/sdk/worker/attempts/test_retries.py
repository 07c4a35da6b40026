"""Default retry policies of workflows and workers, and policies with a duration."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from datetime import timedelta
from pathlib import Path

import pytest

import loom
from loom.testing import Loom, run_virtually
from loom.worker.steps import Step

HOUR = 3600


def list_attempts(step=None, workflow=None, worker=None, error=ConnectionError, wrap=None):
    """Return the times of all attempts at a step that always fails, in seconds after the first one."""
    times = []

    async def fail() -> None:
        times.append(asyncio.get_running_loop().time())
        raise error

    failing = wrap(fail) if wrap else loom.step(**step or {})(fail)

    @loom.workflow(**workflow or {})
    async def order(ctx: loom.Context) -> None:
        await failing()

    async def scenario():
        async with Loom() as env:
            env.work(order, **worker or {})
            assert (await env.client.outcome((await env.client.start(order)).id)).status == "failed"

    run_virtually(scenario)
    return [time - times[0] for time in times]


def times(attempts):
    return {"retry": attempts and loom.Retry(attempts)}


@pytest.mark.parametrize(
    ("step", "workflow", "worker", "expected"),
    [
        (None, None, None, 5),
        (None, None, times(2), 2),
        (None, None, times(None), 1),
        (None, times(3), times(2), 3),
        (None, times(None), times(2), 1),
        (times(4), times(3), times(2), 4),
        (times(None), times(3), times(2), 1),
        ({"retry": loom.Retry()}, times(3), None, 5),
        ({"timeout": 9}, times(3), None, 3),
    ],
)
def test_the_policy_of_the_step_comes_before_those_of_workflow_and_worker(step, workflow, worker, expected):
    assert len(list_attempts(step, workflow, worker)) == expected


@pytest.mark.parametrize(("error", "expected"), [(ConnectionError, 3), (PermissionError, 1), (EOFError, 1)])
def test_the_step_of_an_adapter_follows_the_default_and_adds_its_own_final_errors(error, expected):
    retry = {"retry": loom.Retry(3, non_retryable=(EOFError,))}

    def wrap(function):
        return Step(function, "tool", non_retryable=(PermissionError,))

    assert len(list_attempts(workflow=retry, error=error, wrap=wrap)) == expected


def test_the_default_attempts_end_within_three_seconds_as_the_manual_says():
    assert list_attempts({"retry": loom.Retry(jitter=False)})[-1] == pytest.approx(3, abs=0.01)


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("crash_at", [None, 3, 20, 21])
def test_a_duration_counts_from_the_first_failure_across_parks_and_crashes(crash_at):
    """The last attempt is at the end of the duration, however long the pause would have been."""
    retry = loom.Retry(duration=timedelta(hours=1), cap=500, jitter=False)

    attempts = list_attempts(workflow={"retry": retry}, worker={"crash_at": crash_at})

    assert len(attempts) > 15
    assert attempts[-1] == pytest.approx(HOUR, abs=1)


@pytest.mark.parametrize("most", [5, 7])
def test_max_attempts_also_limits_a_policy_with_a_duration(most):
    assert len(list_attempts({"retry": loom.Retry(most, duration=HOUR)})) == most


def test_each_retry_is_logged_with_the_line_but_without_the_message(caplog):
    """Otherwise a typing error in a patient step would look like a workflow that hangs. Messages may quote data."""
    list_attempts(times(3), error=OSError("4111"))

    retries = [record for record in caplog.records if "the next one follows" in record.getMessage()]
    assert [(record.loom_step, record.loom_attempt) for record in retries] == [("fail", 1), ("fail", 2)]
    assert f"OSError at {Path(__file__).as_posix()}" in retries[0].getMessage()
    assert "4111" not in caplog.text


def test_a_fatal_error_ends_a_duration_at_once():
    assert len(list_attempts({"retry": loom.Retry(duration=HOUR)}, error=loom.Fatal("stolen"))) == 1


@pytest.mark.parametrize(
    ("retry", "before"),
    [(loom.Retry(1, then="block"), 1), (loom.Retry(duration=90, initial=30, factor=1, jitter=False, then="block"), 4)],
    ids=["one attempt", "a duration"],
)
def test_each_resume_of_a_blocked_step_gives_it_one_attempt_with_the_next_number(retry, before):
    numbers = []

    @loom.step(retry=retry)
    async def charge() -> None:
        numbers.append(loom.this_step().attempt)
        raise ConnectionError

    @loom.workflow
    async def order(ctx: loom.Context) -> None:
        await charge()

    async def scenario():
        async with Loom() as env:
            env.work(order)
            await env.client.start(order.options(id="o"))
            for _ in range(2):
                await env.until("o", "blocked")
                await env.client.resume("o")
            await env.until("o", "blocked")

    run_virtually(scenario)

    assert numbers == list(range(1, before + 3))


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"duration": float("nan")}, "NaN"),
        ({"duration": float("inf")}, "must be finite"),
        ({"duration": timedelta(days=7)}, "cap=61 or more"),
        ({"duration": 60, "initial": 0}, "fill the event log"),
    ],
)
def test_a_duration_that_cannot_work_is_rejected(options, message):
    with pytest.raises(ValueError, match=message):
        loom.Retry(**options)


def test_a_long_duration_is_accepted_with_the_remedies_of_its_error():
    assert loom.Retry(duration=timedelta(days=7), cap=121).cap == 121
    assert loom.Retry(100, duration=timedelta(days=7)).max_attempts == 100


def test_a_number_is_no_policy():
    async def order(ctx): ...

    for make in (loom.step(retry=3), loom.workflow(retry=3)):
        with pytest.raises(TypeError, match=r"retry=loom\.Retry\(3\)"):
            make(order)
