"""Waiting for an event with a timeout. Loops and key queues take it as an argument, so that tests need not wait."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

Waiter = Callable[[asyncio.Event, int], Awaitable[None]]
"""Returns when the event is set, or after this many milliseconds."""


async def wait_for_event(event: asyncio.Event, ms: int) -> None:
    """Wait until the event is set, but not longer than `ms` by the event loop's clock."""
    try:
        async with asyncio.timeout(ms / 1000):
            await event.wait()
    except TimeoutError:
        return
