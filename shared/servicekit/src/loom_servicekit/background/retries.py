"""The two ways in which services try again, both with tenacity: after a growing delay, and at a fixed pace."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from random import Random
from typing import Any

from tenacity import AsyncRetrying, RetryCallState, retry_if_not_result, stop_after_delay, wait_fixed

from loom.kernel.model.backoff import CAP_MS, full_jitter_ms
from loom_servicekit.background.waiting import Waiter, wait_for_event


class Stopped(Exception):
    """The attempts have ended, because the work that needed them stops."""


def back_off(
    stopping: asyncio.Event,
    rng: Random,
    *,
    cap_ms: int = CAP_MS,
    waiter: Waiter = wait_for_event,
    is_over: Callable[[], bool] | None = None,
    **rules: Any,
) -> AsyncRetrying:
    """Return attempts with random, growing delays between them (I37). By default, every error is retried for ever.

    Once `stopping` is set, they end with Stopped. If you pass `is_over`, a delay that this cuts short is followed by a
    last attempt, unless the function returns True. `rules`: tenacity's own, such as `retry` and `stop`.
    """

    def wait_s(state: RetryCallState) -> float:
        return full_jitter_ms(state.attempt_number, rng, cap_ms=cap_ms) / 1000

    async def sleep(seconds: float) -> None:
        if stopping.is_set():
            raise Stopped
        await waiter(stopping, round(seconds * 1000))
        if (is_over or stopping.is_set)():
            raise Stopped

    return AsyncRetrying(wait=wait_s, sleep=sleep, reraise=True, **rules)


async def retry(act: Callable[[], Awaitable[None]], attempts: AsyncRetrying) -> None:
    """Run `act` as often as `attempts` says. These only begin with the first error: most work succeeds at once."""
    try:
        return await act()
    except Exception as error:
        errors = [error]

    async def act_again() -> None:
        if errors:
            raise errors.pop()  # that was the first attempt
        await act()

    await attempts(act_again)


async def poll(check: Callable[[], Awaitable[object]], *, every_s: float, within_s: float) -> bool:
    """Repeat `check` until it returns something true. Return False if it hasn't in time. Its errors aren't retried."""

    async def is_done() -> bool:  # tenacity only awaits a function that it recognises as async
        return bool(await check())

    attempts = AsyncRetrying(
        retry=retry_if_not_result(bool),
        wait=wait_fixed(every_s),
        stop=stop_after_delay(within_s),
        retry_error_callback=lambda state: False,
    )
    return bool(await attempts(is_done))
