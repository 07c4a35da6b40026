"""Real threads on virtual time. A thread and the event loop take turns, so that a story always runs in the same way."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Awaitable, Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from queue import SimpleQueue
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

TURN_S = 60  # in real time, for a thread that has nothing to wait for
_wrap_future = asyncio.wrap_future


class Threads:
    """Lets time pass while threads are in `wait_for`. The function of each thread must call that exactly once."""

    def __init__(self) -> None:
        self._waits: SimpleQueue[tuple[Callable[[], Awaitable[int]], Future[int]]] = SimpleQueue()
        self._tasks: list[asyncio.Task[None]] = []

    def wait_for(self, work: Callable[[], Awaitable[int]]) -> int:
        """Block this thread while the event loop does the work, which nothing interrupts."""
        outcome: Future[int] = Future()
        self._waits.put((work, outcome))
        return outcome.result()

    async def to_thread(self, function: Callable[..., int], *args: Any) -> int:
        """Do what `asyncio.to_thread` does. Its few threads would wait for each other."""
        executor = ThreadPoolExecutor(1)
        call = executor.submit(function, *args)
        executor.shutdown(wait=False)
        return await self._wrap(call)

    @contextmanager
    def take_turns(self) -> Iterator[None]:
        with patch("asyncio.wrap_future", self._wrap):
            yield

    def _wrap(self, call: Future[Any]) -> asyncio.Future[Any]:
        self._tasks.append(asyncio.create_task(self._serve(call, *self._waits.get(timeout=TURN_S))))
        # A future that the virtual loop itself made for a thread would stop its time.
        return _wrap_future(call, loop=SimpleNamespace(create_future=asyncio.Future))

    async def _serve(self, call: Future[Any], work: Callable[[], Awaitable[int]], outcome: Future[int]) -> None:
        try:
            result = await work()
        except Exception as error:
            _finish(call, lambda error=error: outcome.set_exception(error))
        except asyncio.CancelledError:  # the story is over
            _finish(call, outcome.cancel)
            raise
        else:
            _finish(call, lambda: outcome.set_result(result))


def _finish(call: Future[Any], wake: Callable[[], object]) -> None:
    """Wake the call's thread, and block the event loop until the thread has reported its end."""
    has_ended = threading.Event()
    call.add_done_callback(lambda _: has_ended.set())
    wake()
    if not has_ended.wait(TURN_S):
        raise TimeoutError("the thread of a step doesn't end")
