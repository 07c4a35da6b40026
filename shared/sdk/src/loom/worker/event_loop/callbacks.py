"""The way from a task of the worker to a workflow function, which only runs in plain callbacks."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable, Iterable
from typing import TypeVar

SLICE_S = 0.005  # a hundred replays at once then stay below the second after which the watchdog warns

T = TypeVar("T")


async def in_callback(act: Callable[[], T]) -> T:
    """Run `act` in a plain callback of this loop, not in a task, and return its result (loop rule 8)."""
    loop = asyncio.get_running_loop()
    future: asyncio.Future[T] = loop.create_future()

    def run() -> None:
        try:
            result = act()
        except BaseException as error:
            if not future.done():
                future.set_exception(error)
        else:
            if not future.done():
                future.set_result(result)

    loop.call_soon(run)
    return await future


async def in_slices(act: Callable[[T], None], items: Iterable[T]) -> None:
    """Run `act` for each item in short callbacks, so that the watchdog doesn't take a long replay for blocking code."""
    loop, left = asyncio.get_running_loop(), iter(items)
    read_time = loop.time if isinstance(loop, asyncio.BaseEventLoop) else time.monotonic  # uvloop caches its time

    def run_slice() -> bool:
        ends_at = read_time() + SLICE_S
        for item in left:
            act(item)
            if read_time() > ends_at:
                return True
        return False

    while await in_callback(run_slice):
        pass
