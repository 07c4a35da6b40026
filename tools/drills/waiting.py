"""Waits for events, and for what other processes do without announcing it."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress
from inspect import isawaitable
from math import inf

LOOK_S = 0.05


async def wait_for(look: Callable[[], object], within_s: float = inf, every_s: float = LOOK_S) -> bool:
    """Return True as soon as `look` returns something true, or False after `within_s`."""
    deadline = time.monotonic() + within_s
    while not (await found if isawaitable(found := look()) else found):
        if time.monotonic() >= deadline:
            return False
        await asyncio.sleep(every_s)
    return True


async def is_set_within(event: asyncio.Event, seconds: float) -> bool:
    """Return True as soon as the event is set, or False after `seconds`."""
    with suppress(TimeoutError):
        async with asyncio.timeout(max(0.0, seconds)):
            await event.wait()
    return event.is_set()
