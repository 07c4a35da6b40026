"""A time limit for the arrival of request bodies, with one timer for all of them."""

from __future__ import annotations

import asyncio
from typing import Any


class Arrivals:
    """A context manager that raises TimeoutError after `limit_s`, like `asyncio.timeout`. Many tasks may share it.

    Most bodies have arrived before they are read, and a timer for each would cost more than reading it.
    """

    def __init__(self, limit_s: float) -> None:
        self.limit_s = limit_s
        self._deadlines: dict[asyncio.Task[Any], float] = {}  # the earliest first
        self._timer_loop: asyncio.AbstractEventLoop | None = None  # while there is a timer

    def __enter__(self) -> None:
        task = asyncio.current_task()
        assert task is not None
        loop = task.get_loop()
        deadline = self._deadlines[task] = loop.time() + self.limit_s
        if self._timer_loop is not loop:
            self._timer_loop = loop
            loop.call_at(deadline, self._cancel_late, loop)

    def __exit__(self, kind: object, error: object, traceback: object) -> None:
        task = asyncio.current_task(self._timer_loop)  # in Python 3.11, finding the loop takes a system call
        assert task is not None
        is_late = self._deadlines.pop(task, None) is None
        if is_late and task.uncancel() == 0 and kind is asyncio.CancelledError:
            raise TimeoutError from None

    def _cancel_late(self, loop: asyncio.AbstractEventLoop) -> None:
        while self._deadlines:
            task, deadline = next(iter(self._deadlines.items()))
            if deadline > loop.time():
                loop.call_at(deadline, self._cancel_late, loop)
                return
            del self._deadlines[task]
            task.cancel()
        self._timer_loop = None
