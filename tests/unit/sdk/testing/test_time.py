"""The start of virtual time, waits that only schedules keep alive, and blocks that a test passes over."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import itertools
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

import loom
from loom.testing import Deadlock, Loom, local_loom, run_virtually, schedule_waits
from tests.fixtures.mutants.rewriting import rewrite

HOUR_S = 3_600


@pytest.fixture(autouse=True)
def real_time(monkeypatch):
    """Let a real second pass at each look, so that the default patience lasts for 30 times of a schedule."""
    monkeypatch.setattr(schedule_waits, "time", SimpleNamespace(monotonic=itertools.count().__next__))


@loom.workflow(schedule=loom.Every(HOUR_S))
async def hourly(ctx):
    await ctx.sleep(1)


@loom.workflow
async def fails(ctx):
    raise ValueError("sold out")


@loom.workflow
async def listens(ctx):
    await ctx.receive("go")


@loom.workflow
async def sleeps(ctx):
    await ctx.sleep(100 * HOUR_S)


@loom.workflow
async def sends_late(ctx):
    await ctx.sleep(100 * HOUR_S)
    await ctx.send("one", "go")


@loom.workflow(schedule=loom.Every(100 * HOUR_S))
async def sends_on_schedule(ctx):
    await ctx.send("one", "go")


def complete(workflow, *, beside=(), scheduled=(), **options):
    """Wait until the workflow has completed, in a project with a schedule."""

    async def scenario():
        async with Loom(**options) as env:
            env.work(workflow, hourly, *beside, *scheduled)
            await env.client.start(workflow.options(id="one"))
            for other in beside:
                await env.client.start(other)
            return (await env.until("one", "completed")).display_status

    return run_virtually(scenario)


@pytest.mark.parametrize(("workflow", "reason"), [(fails, "sold out"), (listens, "go")], ids=["failed", "parked"])
def test_a_wait_that_only_schedules_keep_alive_fails_with_the_reason(workflow, reason):
    with pytest.raises(Deadlock, match=f"{reason}.*30 real seconds.*`patience`"):
        complete(workflow)


def test_a_timer_of_the_execution_is_worth_waiting_for():
    assert complete(sleeps) == "completed"


def test_so_is_a_timer_of_another_execution_of_the_test():
    assert complete(listens, beside=[sends_late]) == "completed"


def test_without_the_look_at_timers_such_a_test_would_fail():
    mutant = rewrite(
        schedule_waits.ScheduleWaits, "list_hopeless", "not self._only_schedules_go_on(head.root)", "False"
    )
    with mutant, pytest.raises(Deadlock):
        complete(sleeps)


def test_a_test_can_wait_longer_for_a_schedule():
    assert complete(listens, scheduled=[sends_on_schedule], patience=1_000) == "completed"


def test_a_test_chooses_the_start_of_time():
    start = datetime(2031, 1, 31, 9, 0, tzinfo=UTC)

    @loom.workflow
    async def tells_time(ctx) -> datetime:
        await ctx.sleep(24 * HOUR_S)
        return ctx.now()

    async def scenario():
        async with Loom(start=start) as env:
            env.work(tells_time)
            return await (await env.client.start(tells_time)).result()

    assert run_virtually(scenario).isoformat(timespec="minutes") == "2031-02-01T09:00+00:00"


def test_a_start_without_a_zone_is_refused():
    with pytest.raises(TypeError, match="with a time zone"):
        Loom(start=datetime(2031, 1, 31))  # noqa: DTZ001 - the mistake


@pytest.mark.parametrize("waits_for_block", [False, True])
def test_only_a_block_that_the_test_passes_over_is_listed(waits_for_block):
    @loom.workflow
    async def broken(ctx):
        return {}["seat"]

    async def scenario():
        async with Loom() as env:
            env.work(broken)
            await env.client.start(broken.options(id="one"))
            await (env.until("one", "blocked") if waits_for_block else asyncio.sleep(60))

    local_loom.take_blocks()
    run_virtually(scenario)

    listed = [line.partition(" at ")[0] for line in local_loom.take_blocks()]
    assert listed == ([] if waits_for_block else ["one is blocked: KeyError"])
