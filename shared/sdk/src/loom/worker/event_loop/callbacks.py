"""The way from a task of the worker to a workflow function, which only runs in plain callbacks."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable
from typing import TypeVar

SLICE_S = 0.005
"""A replay leaves its callback after this time, or the watchdog would mistake a long replay for blocking code."""

T = TypeVar("T")


def in_callback(act: Callable[[], T]) -> asyncio.Future[T]:
    """Run `act` in a plain callback of this loop, not in a task, and return the future of its result (loop rule 8)."""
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
    return future


def choose_clock() -> Callable[[], float]:
    """Return the clock for `SLICE_S`. A loop's time may be virtual, but uvloop's stands still in a callback."""
    loop = asyncio.get_running_loop()
    return loop.time if isinstance(loop, asyncio.BaseEventLoop) else time.monotonic
