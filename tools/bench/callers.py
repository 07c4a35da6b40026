"""Callers that call a store at the same time, in this process."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterable
from typing import Any, TypeVar

T = TypeVar("T")


async def call_for_each(items: Iterable[T], call: Callable[[T], Awaitable[Any]], callers: int = 64) -> list[float]:
    """Call with each item. Every caller takes the next one when it is free. Return the seconds that each call took."""
    waiting, took = iter(items), []

    async def call_in_turn() -> None:
        for item in waiting:
            began = time.perf_counter()
            await call(item)
            took.append(time.perf_counter() - began)

    await asyncio.gather(*(call_in_turn() for _ in range(callers)))
    return took
