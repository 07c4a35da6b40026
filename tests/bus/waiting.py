"""Waiting for other processes by repeated checks."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from typing import TypeVar

Found = TypeVar("Found")

PATIENCE_S = 60
LOOK_S = 0.02


async def until(look: Callable[..., Awaitable[Found | None]], *, within_s: float = PATIENCE_S) -> Found:
    """Return the first result of `look()` that is true. Raises TimeoutError after `within_s`.

    A check in progress is only cancelled if it hangs: a Kafka client that is cancelled while it starts leaves its
    connection open, and the warning about that fails a test.
    """
    clock = asyncio.get_running_loop()
    deadline = clock.time() + within_s
    async with asyncio.timeout(within_s + PATIENCE_S):
        while not (found := await look()) and clock.time() < deadline:  # noqa: ASYNC110 - what changes is elsewhere
            await asyncio.sleep(LOOK_S)
    if not found or clock.time() > deadline:
        raise TimeoutError(f"the check didn't succeed within {within_s:g} s")
    return found
