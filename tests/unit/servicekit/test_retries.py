"""Retries: their delays, and how they end."""

from __future__ import annotations

import asyncio
from random import Random

import pytest

from loom.kernel.model.backoff import full_jitter_ms
from loom_servicekit.background.retries import Stopped, back_off, poll, retry


class Outage:
    """Work that always fails, and a pause that only notes its delay. The third pause is cut short by a stop."""

    def __init__(self) -> None:
        self.stopping = asyncio.Event()
        self.attempts = 0
        self.delays_ms: list[int] = []

    async def fail(self) -> None:
        self.attempts += 1
        raise OSError

    async def waiter(self, event: asyncio.Event, ms: int) -> None:
        self.delays_ms.append(ms)
        if len(self.delays_ms) == 3:
            event.set()


async def test_delays_grow_until_the_work_stops() -> None:
    """I37: they are those of the kernel's rule, with the caller's cap."""
    outage, same = Outage(), Random(1)

    with pytest.raises(Stopped):
        await retry(outage.fail, back_off(outage.stopping, Random(1), cap_ms=1_000, waiter=outage.waiter))

    assert outage.delays_ms == [full_jitter_ms(attempt, same, cap_ms=1_000) for attempt in (1, 2, 3)]
    assert outage.attempts == 3


async def test_work_that_is_not_over_gets_a_last_attempt_when_it_stops() -> None:
    """A consumer that drains can still finish its hint."""
    outage = Outage()

    with pytest.raises(Stopped):
        await back_off(outage.stopping, Random(1), waiter=outage.waiter, is_over=lambda: False)(outage.fail)

    assert outage.attempts == 4


async def test_a_poll_ends_with_its_first_success_or_with_its_time() -> None:
    """The check may be any function that returns an awaitable."""
    results = [True, False, None]

    assert await poll(lambda: asyncio.sleep(0, results.pop()), every_s=0, within_s=60)
    assert results == []
    assert not await poll(lambda: asyncio.sleep(0, False), every_s=0, within_s=0)
