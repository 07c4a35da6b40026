"""One timer for the time limits of many requests."""

from __future__ import annotations

import asyncio

import pytest

from loom_servicekit.http.body_deadlines import Arrivals


async def wait_within(arrivals: Arrivals) -> None:
    """Wait for a body that never comes."""
    with arrivals:
        await asyncio.Event().wait()


async def test_each_body_has_its_own_deadline() -> None:
    """The timer that an earlier body has set neither ends a later one early, nor forgets it."""
    arrivals, clock = Arrivals(0.05), asyncio.get_running_loop().time
    for _ in range(2):
        with arrivals:
            pass
        await asyncio.sleep(0.02)
        began_at = clock()

        with pytest.raises(TimeoutError):
            await wait_within(arrivals)

        assert clock() - began_at >= 0.05


async def test_a_cancelled_request_is_not_taken_for_a_late_one() -> None:
    """A server that stops cancels its requests."""
    waiting = asyncio.create_task(wait_within(Arrivals(60)))
    await asyncio.sleep(0)

    waiting.cancel()

    with pytest.raises(asyncio.CancelledError):
        await waiting
