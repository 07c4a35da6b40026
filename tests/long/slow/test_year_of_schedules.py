"""A year of schedules on virtual time, with a worker, against an independent calculation."""

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

import loom
from loom.testing import Loom, run_virtually
from loom.testing.virtual_time import LoopClock
from tests.fixtures.local_times import FIXED, FOLLOWING, ZONES, list_times

BEGIN, END = datetime(2024, 1, 1, tzinfo=UTC), datetime(2025, 1, 1, tzinfo=UTC)
EXPRESSIONS = (*FIXED, *FOLLOWING)


async def sleep_until(at: datetime) -> None:
    """Sleep until a minute after this time."""
    await asyncio.sleep(at.timestamp() + 60 - LoopClock().now() / 1000)


@pytest.mark.parametrize("zone", ZONES)
def test_each_time_of_a_year_runs_once_and_on_time(zone):
    """I70: both changes of the clocks are included, and a leap day."""
    ran = {expression: [] for expression in EXPRESSIONS}

    @loom.workflow
    async def note(ctx: loom.Context, expression: str) -> None:
        assert timedelta(0) <= ctx.now() - ctx.scheduled_at < timedelta(seconds=1)
        at = ctx.scheduled_at.astimezone(UTC)  # in Python, a time of a repeated hour equals no time of another zone
        await ctx.step("note", lambda: asyncio.sleep(0, ran[expression].append(at)))

    async def scenario():
        async with Loom() as env:
            env.work(note)
            await sleep_until(BEGIN)
            for number, expression in enumerate(EXPRESSIONS):
                await env.client.schedule(f"s{number}", loom.Cron(expression, zone=zone), note, expression)
            await sleep_until(END)

    run_virtually(scenario)

    assert ran == {expression: list_times(expression, zone, BEGIN, END) for expression in EXPRESSIONS}
    assert len(ran["30 2 * * *"]) == 366
