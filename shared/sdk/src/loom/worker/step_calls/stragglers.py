"""Stragglers: async steps that go on after they were cancelled. They must not keep a program from ending."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from contextvars import Context
from typing import Any

from loom.worker.event_loop.loop import ignore_unraisable

LAST_S = 1.0  # for a straggler to end by itself when its event loop shuts down

_guards: set[asyncio.Task[None]] = set()  # a loop has only weak references to its tasks


def guard_shutdown(task: asyncio.Task[Any], variables: Context, *, cancels: int) -> None:
    """Let a straggler run until its event loop shuts down, and close its coroutine then.

    `asyncio.run` cancels all tasks at its end and waits for them, and would wait for a straggler for ever. `cancels`:
    how often the worker has cancelled the task. A further request shows that the shutdown has begun.
    """
    guard = asyncio.create_task(_guard(task, variables, cancels), name=f"guard {task.get_name()}")
    _guards.add(guard)
    guard.add_done_callback(_guards.discard)


async def _guard(task: asyncio.Task[Any], variables: Context, cancels: int) -> None:
    if task.cancelling() <= cancels:
        with suppress(asyncio.CancelledError):
            await asyncio.wait([task])
    await asyncio.wait([task], timeout=LAST_S)
    if not task.done():
        # The step may wait for tasks of its own. It has cancelled them, and so has the shutdown.
        _close({task, *(each for each in asyncio.all_tasks() if each.cancelling() > 1)}, variables)


def _close(tasks: set[asyncio.Task[Any]], variables: Context) -> None:
    """End tasks by closing their coroutines. Each then fails with a RuntimeError, which isn't worth a report."""
    loop = asyncio.get_running_loop()
    report = loop.get_exception_handler() or (lambda loop, context: loop.default_exception_handler(context))
    loop.set_exception_handler(lambda loop, context: None if context.get("task") in tasks else report(loop, context))
    for task in tasks:
        coroutine: Any = task.get_coro()
        with suppress(BaseException), ignore_unraisable():
            variables.run(coroutine.close)
        task.cancel()
