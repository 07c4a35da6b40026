"""Four bad days that `loom needs` must name, and an ordinary one. The drill `bad-days` has them with real processes."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
from contextlib import suppress

import pytest

import loom
from loom.kernel.calls import Reason
from loom.kernel.explain import why
from loom.kernel.failures import needs, workers
from loom.kernel.model.store_limits import Limits
from loom.kernel.text import commands
from loom.testing import Loom, run_virtually
from loom.worker.commands.maps import Maps
from loom.worker.run.exits import Exits
from loom.worker.run.filling_notice import FillingNotice
from loom.worker.run.steps import Steps
from tests.fixtures.cli.shell import Shell
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.bad_days import kill_worker, on_loom, read_needs

SMALL = Limits(log_events=200, log_reserved=10)


async def run(env, line):
    """Return the output of a command in one line."""
    shell = Shell()
    shell.store = env.memory
    result = await shell(*line.split())
    return " ".join((result.out + result.err).split())


@loom.step
async def work(seconds: float) -> None:
    await asyncio.sleep(seconds)


@loom.workflow
async def lengthy(ctx: loom.Context) -> None:
    await work(500)


# Workers that die.


async def claim_again(env, claims):
    """Start a worker that also takes quarantined executions, and return it when it runs `x`."""
    worker = env.work(lengthy)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("loom.worker.runner.is_under_reloader", lambda: True)
        async with asyncio.timeout(400):
            while (await env.client.get("x")).claims_without_progress < claims:  # noqa: ASYNC110 - on virtual time
                await asyncio.sleep(1)
    return worker


@on_loom
async def test_an_execution_is_named_from_its_fourth_claim_and_goes_on(env):
    """The third claim is the chance of an innocent execution, and Loom can't know that this one is guilty."""
    started = await env.client.start(lengthy.options(id="x"))
    for claims in (1, 2, 3):
        worker = await claim_again(env, claims)
        assert await read_needs(env) == {}
        await kill_worker(env, worker)

    await claim_again(env, 4)

    listed = await run(env, "needs")
    assert "no-progress 1 execution of lengthy keeps losing workers without progress (4 claims in a row)" in listed
    assert "give it `process=True`" in listed
    assert "raise its memory limit" in listed
    assert "why x keeps losing its workers: it was claimed 4 times" in await run(env, "why x")
    await started.result(timeout=1_000)
    assert await read_needs(env) == {}


# A worker without DNS.


def make_order(*, has_dns, retry=None):
    @loom.step(retry=retry)
    async def charge() -> None:
        await asyncio.sleep(1)
        if not has_dns:
            raise ConnectionError("name or service not known")

    @loom.workflow
    async def order(ctx: loom.Context) -> None:
        await charge()

    return order


async def take_orders(env, *have_dns):
    """Let a worker for each flag share 66 orders. Return the workers."""
    started = [env.work(make_order(has_dns=each), concurrency=2) for each in have_dns]
    for _ in range(66):
        await env.client.start(make_order(has_dns=True))
    await asyncio.sleep(40)
    return started


@on_loom
async def test_a_cause_names_the_one_worker_that_has_run_its_failures(env):
    *_, broken = await take_orders(env, True, True, False)

    assert f"(the last 20 ran on {broken.owner}; 3 workers poll)" in await run(env, "needs")


@on_loom
async def test_an_outage_of_the_vendor_names_no_worker(env):
    await take_orders(env, False, False, False)

    assert " ran on " not in (await read_needs(env))["failed"]


@on_loom
async def test_the_only_worker_is_not_named(env):
    await take_orders(env, False)

    assert " ran on " not in (await read_needs(env))["failed"]


@on_loom
async def test_steps_that_keep_failing_name_their_worker(env):
    patient = loom.Retry(100, initial=1, cap=1, jitter=False)
    broken = env.work(make_order(has_dns=False, retry=patient), concurrency=50)
    for _ in range(12):
        await env.client.start(make_order(has_dns=True))
    await asyncio.sleep(1)
    env.work(make_order(has_dns=True, retry=patient))
    await asyncio.sleep(10)

    assert f"(the last 12 ran on {broken.owner}; 2 workers poll)" in (await read_needs(env))["retrying"]


# An application that is newer than its workers.


@loom.workflow(name="sale")
async def old_sale(ctx: loom.Context, cents: int) -> int:
    return cents


@loom.workflow(name="sale")
async def new_sale(ctx: loom.Context, cents: int, tip: int = 0) -> int:
    return cents + tip


@on_loom
async def test_a_new_parameter_needs_a_resume_after_the_deploy(env):
    old = env.work(old_sale)
    by_name = await env.client.start(new_sale.options(id="x"), 100, tip=5)
    by_position = await env.client.start(new_sale, 100, 7)
    await asyncio.sleep(10)

    for line in ("needs", "why x"):
        output = await run(env, line)
        assert "`tip` may reach the wrong parameter, because the worker's code lacks it" in output
        assert "finish the deploy of the workers" in output
        assert "loom resume --blocked --workflow sale" in output
        assert "restore the old parameters" not in output

    await env.stop(old)
    env.work(new_sale)
    await run(env, "resume --blocked --workflow sale")
    assert await by_name.result(timeout=10) == 105
    assert await by_position.result(timeout=10) == 107


# An event log that fills up.


@loom.workflow
async def cart(ctx: loom.Context) -> None:
    while await ctx.receive("add", type=bool):
        pass
    ctx.continue_as_new()


def on_small_loom(scenario):
    """Make a test of an async function that gets a Loom whose logs have 200 events."""

    def test():
        async def main():
            async with Loom(SMALL) as env:
                await scenario(env)

        run_virtually(main)

    return test


async def fill(env, events):
    """Send messages until the log has this many events, or the execution has ended."""
    while (head := await env.client.get("x")).last_seq < events and not head.ended:
        await env.client.send("x", "add", True)
        await asyncio.sleep(1)


async def start_full_cart(env):
    env.work(cart)
    await env.client.start(cart.options(id="x"))
    await fill(env, 165)


def count_notes(env):
    return sum(map(len, env.memory.rows.transcript_rows.values()))


@on_small_loom
async def test_a_filling_log_is_listed_after_ten_minutes_until_it_continues_as_new(env):
    """A wake in between doesn't restart the ten minutes."""
    await start_full_cart(env)
    await asyncio.sleep(400)
    await fill(env, 175)
    assert await read_needs(env) == {}

    await asyncio.sleep(250)
    listed = await run(env, "needs")
    assert "log-filling 1 execution of cart has a nearly full event log" in listed
    assert "ctx.continue_as_new" in listed

    await env.client.send("x", "add", False)
    await asyncio.sleep(1)
    assert await read_needs(env) == {}
    assert count_notes(env) == 0


@on_small_loom
async def test_the_advice_after_a_full_log_is_true(env):
    await start_full_cart(env)
    await fill(env, 1_000)
    assert count_notes(env) == 0

    for line in ("needs", "why x"):
        output = await run(env, line)
        assert "A rerun copies the full event log, and fails again" in output
        assert "loom rerun" not in output

    await run(env, "rerun x --yes")
    await asyncio.sleep(10)
    assert (await env.client.get("x")).status == "failed"


def test_a_full_log_is_recognised_with_the_line_of_an_embedded_store():
    error = "LimitReached at store.py:109 in ask: the log holds 190 of 190 events"

    assert commands.has_full_log(Reason(code="failed", detail=error))
    assert not commands.has_full_log(Reason(code="failed", detail="LimitReached: x has 10000 reports"))


@on_small_loom
async def test_a_log_that_fills_without_a_park_is_listed(env):
    @loom.workflow
    async def crawler(ctx: loom.Context) -> None:
        for _ in range(85):
            await work(1)
        await work(2_000)

    env.work(crawler, drain_ms=0)
    await env.client.start(crawler)
    await asyncio.sleep(900)

    assert list(await read_needs(env)) == ["log-filling"]


@on_small_loom
async def test_an_ordinary_day_with_deploys_and_a_large_map_lists_nothing(env):
    """The map takes over 80 percent of the log, and the batch then rests for an hour."""

    @loom.workflow
    async def batch(ctx: loom.Context) -> None:
        await ctx.map(work, [400] * 84, limit=5)
        await ctx.sleep(3_600)

    started = await env.client.start(batch.options(id="x"))
    for _ in range(5):
        worker = env.work(batch, drain_ms=0)
        await asyncio.sleep(30)
        assert await read_needs(env) == {}
        await env.stop(worker)
    env.work(batch)
    while not (await env.client.get("x")).ended:
        assert await read_needs(env) == {}
        with suppress(TimeoutError):
            await started.result(timeout=300)

    head = await env.client.get("x")
    assert head.status == "completed"
    assert head.last_seq > 160


NAMED = test_an_execution_is_named_from_its_fourth_claim_and_goes_on
LISTED = test_a_filling_log_is_listed_after_ten_minutes_until_it_continues_as_new
MUTANTS = [
    (NAMED, why.lacks_progress, ">= NAMED_CLAIM", ">= 3"),
    (NAMED, why._why_not_running, "lacks_progress(head)", "False"),
    (test_an_outage_of_the_vendor_names_no_worker, workers.describe_workers, " or len(alike) < ALIKE_MIN", ""),
    (test_the_only_worker_is_not_named, workers.describe_workers, "pollers < 2", "False"),
    (test_steps_that_keep_failing_name_their_worker, needs._group, "position < CAUSES_MAX", "False"),
    (test_a_new_parameter_needs_a_resume_after_the_deploy, commands.needs_newer_workers, '== "Meaning', '!= "Meaning'),
    (LISTED, needs._find_filling, "FILLING_MS", "0"),
    (LISTED, FillingNotice.write, " and not listed.items", ""),
    (LISTED, Steps.write_step_notices, "self._owned.filling_seq", "1_000"),
    (LISTED, Exits._continue, "self._owned.filling_seq", "1_000"),
    (test_the_advice_after_a_full_log_is_true, Exits._write_end, "self._owned.filling_seq", "1_000"),
    (test_the_advice_after_a_full_log_is_true, commands.has_full_log, '== "failed"', '== ""'),
    (test_a_log_that_fills_without_a_park_is_listed, Steps.write_notices, "self._owned.filling_seq", "1_000"),
    (test_an_ordinary_day_with_deploys_and_a_large_map_lists_nothing, Maps.count_longest, "[self._longest,", "[0,"),
]


@pytest.mark.exhaustive(every=7, for_release=True)
@pytest.mark.parametrize(("test", "function", "old", "new"), MUTANTS)
def test_a_mutant_fails_its_test(test, function, old, new):
    """Negative control."""
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test()
