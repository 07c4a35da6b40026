"""The threads that an async step awaits, as with `asyncio.to_thread`. They run on when the step is cancelled."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from concurrent.futures import Future
from contextlib import suppress
from typing import Any


def list_awaited_threads(task: asyncio.Future[Any]) -> list[Future[Any]]:
    """Return the calls in executors that a cancel of this task would reach. asyncio has no public API for this."""
    found, waiting = {task}, [task]
    calls: list[Future[Any]] = []
    while waiting:
        future = waiting.pop()
        calls += _iterate_sources(future)
        more = set(_iterate_awaited(future)) - found
        found |= more
        waiting += more
    return calls


def _iterate_awaited(future: asyncio.Future[Any]) -> Iterator[asyncio.Future[Any]]:
    """Yield what a task waits for directly, or through `gather`, `wait_for` or a TaskGroup."""
    yield from getattr(future, "_children", ())
    if (awaited := getattr(future, "_fut_waiter", None)) is not None:
        yield awaited
    coroutine = future.get_coro() if isinstance(future, asyncio.Task) else None
    while (frame := getattr(coroutine, "cr_frame", None)) is not None:
        for value in list(frame.f_locals.values()):
            if type(value) is asyncio.TaskGroup:
                yield from vars(value)["_tasks"]
            elif frame.f_code is asyncio.wait_for.__code__ and asyncio.isfuture(value):
                yield value
        coroutine = getattr(coroutine, "cr_await", None)


def _iterate_sources(future: asyncio.Future[Any]) -> Iterator[Future[Any]]:
    """Yield the call that `asyncio.wrap_future` has chained to this future. Only a callback's closure has it."""
    for callback, _ in getattr(future, "_callbacks", None) or ():
        for cell in getattr(callback, "__closure__", None) or ():
            with suppress(ValueError):  # the cell is empty
                if isinstance(cell.cell_contents, Future):
                    yield cell.cell_contents
