"""A stage of work that all requests of one turn of the event loop pass together.

The code of a stage fits into the CPU's caches, and that of a whole request doesn't. So a busy service needs about an
eighth less CPU time if it first admits all requests, then decodes them all, and then passes them all to the store.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable
from typing import Generic, TypeVar

T = TypeVar("T")
R = TypeVar("R")


class Stage(Generic[T, R]):
    """Calls `work` for each item in the next turn of the event loop. It must not depend on context variables."""

    _loop: asyncio.AbstractEventLoop

    def __init__(self, work: Callable[[T], R]) -> None:
        self._work = work
        self._waiting: deque[tuple[asyncio.Future[R], T]] = deque()

    def add(self, item: T) -> asyncio.Future[R]:
        """Return a future with the result for this item, or with its error."""
        if not self._waiting:
            self._loop = asyncio.get_running_loop()
            self._loop.call_soon(self._run)
        result: asyncio.Future[R] = self._loop.create_future()
        self._waiting.append((result, item))
        return result

    def _run(self) -> None:
        while self._waiting:
            result, item = self._waiting.popleft()
            try:
                if not result.cancelled():
                    result.set_result(self._work(item))
            except Exception as error:
                result.set_exception(error)
            del result, item  # an error's traceback has this frame, and the cycle would keep a large body in memory
