"""Jobs that wait for other jobs keep their places. A worker that stands still because of that says so."""
# ruff: noqa: D103 - jobs are named by what they do

import asyncio
from types import SimpleNamespace

import pytest

import loom
from loom.worker.step_calls.result_waits import ResultWaits
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import on_loom

world = SimpleNamespace()


@loom.workflow
async def cart(ctx: loom.Context) -> None:
    await ctx.receive("never")


@loom.job
async def upload(target: str, how: str = "result", timeout: int | None = None) -> None:
    if how == "reply":
        await world.client.ask(target, "total")
    elif how == "two results":
        await asyncio.gather(world.client.result(target), world.client.result(target))
    else:
        await world.client.result(target, timeout=timeout)


async def list_errors(env, caplog, waiting, *arguments):
    """Return the errors of a worker with two places, of which some wait for a parked execution for five minutes."""
    world.client = env.client
    await env.client.start(cart.options(id="cart-7"))
    env.work(upload, cart, concurrency=2, retry=None)
    for number in range(waiting):
        await env.client.start(upload.options(id=f"upload-{number}"), "cart-7", *arguments)
    await asyncio.sleep(300)
    return [record.getMessage() for record in caplog.records if "have waited for other" in record.getMessage()]


@pytest.mark.parametrize("how", ["result", "reply"])
@on_loom
async def test_a_stalled_worker_logs_one_error_with_a_waiter_its_target_and_the_remedy(env, caplog, how):
    errors = await list_errors(env, caplog, 2, how)

    assert len(errors) == 1
    assert "all places" in errors[0]
    assert "step upload of upload-0 does for cart-7" in errors[0]
    assert "ctx.run_child" in errors[0]


@on_loom
async def test_a_free_place_is_no_stall_even_if_one_step_has_two_waits(env, caplog):
    assert await list_errors(env, caplog, 1, "two results") == []


@on_loom
async def test_waits_that_end_within_a_minute_are_no_stall(env, caplog):
    assert await list_errors(env, caplog, 2, "result", 59) == []


MUTANTS = {
    "any wait": (
        "len(waiters) >= self._places",
        "waiters",
        test_a_free_place_is_no_stall_even_if_one_step_has_two_waits,
    ),
    "no minute": ("+ STALL_S", "+ 1", test_waits_that_end_within_a_minute_are_no_stall),
}


@pytest.mark.parametrize("name", MUTANTS)
def test_each_guard_is_needed(name, caplog):
    old, new, test = MUTANTS[name]

    with rewrite_in_place(ResultWaits._plan_report, old, new), pytest.raises(AssertionError):
        test(caplog=caplog)
