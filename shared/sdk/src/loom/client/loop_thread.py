"""A thread with an event loop of its own, on which an async context manager stays open."""

from __future__ import annotations

import asyncio
import os
import threading
from collections.abc import Awaitable, Callable
from concurrent.futures import Future
from contextlib import AbstractAsyncContextManager, suppress
from functools import partial
from typing import Any, Generic, TypeVar

from loom.client.background import has_greenlets

T = TypeVar("T")
R = TypeVar("R")

FINISH_S = 10.0  # for work that outlasts the context manager's exit; it is cancelled afterwards

CLOSED = "this embedded Loom isn't open yet, or has closed: use it after its start(), or inside `with` or `async with`"
FORKED = (
    "this embedded Loom was opened before the process forked, and its threads stayed with the parent: "
    "call its start() after the fork, such as in gunicorn's hook post_worker_init, or don't use --preload"
)
GREENLETS = "loom.embedded needs real threads, which gevent has replaced: use loom.Client, and `loom run` for workers"


class LoopThread(Generic[T]):
    """Enters what `open` returns on a new thread, and leaves it there. Other threads may use its value meanwhile.

    It can be started again after it has stopped, and in a forked process.
    """

    def __init__(
        self,
        name: str,
        open: Callable[[], AbstractAsyncContextManager[T]],
        loop_factory: Callable[[], asyncio.AbstractEventLoop] = asyncio.new_event_loop,
    ) -> None:
        self._make_life = partial(_Life, name, open, loop_factory)
        self._life: _Life[T] | None = None

    def start(self) -> Future[T]:
        """Start the thread, and return the future of the value. Raises RuntimeError if it is running."""
        if has_greenlets():
            raise RuntimeError(GREENLETS)
        if self._life is not None and self._life.pid == os.getpid() and not self._life.ended.done():
            raise RuntimeError("this embedded Loom is open already: open it once, and share its client")
        self._life = self._make_life()
        return self._life.opened

    def stop(self) -> Future[None]:
        """Refuse further work, and return the future of the thread's end. It is done if there is no thread here."""
        if self._life is not None and self._life.pid == os.getpid():
            return self._life.stop()
        ended: Future[None] = Future()
        ended.set_result(None)
        return ended

    async def __aenter__(self) -> T:
        opened = self.start()
        try:
            return await asyncio.wrap_future(opened)
        except asyncio.CancelledError:
            await self.__aexit__()
            raise

    async def __aexit__(self, *exc: object) -> None:
        await asyncio.wrap_future(self.stop())

    async def run(self, work: Callable[[T], Awaitable[R]], on_cancel: Callable[[], None] | None = None) -> R:
        """Await `work` on the thread, in the caller's context. Raises RuntimeError if the thread isn't running.

        If you cancel this call, the work goes on, and `on_cancel` is called on the thread.
        """
        life = self._life
        if life is None or life.pid != os.getpid():
            raise RuntimeError(CLOSED if life is None else FORKED)
        result: asyncio.Future[R] = asyncio.get_running_loop().create_future()
        if not life.call(life.begin, work, result):
            raise RuntimeError(CLOSED)
        try:
            return await result
        except asyncio.CancelledError:
            if on_cancel is not None:
                life.call(on_cancel)
            raise


class _Life(Generic[T]):
    """One thread, from its start to its end."""

    def __init__(
        self,
        name: str,
        open: Callable[[], AbstractAsyncContextManager[T]],
        loop_factory: Callable[[], asyncio.AbstractEventLoop],
    ) -> None:
        self.pid = os.getpid()
        self.opened: Future[T] = Future()
        self.ended: Future[None] = Future()
        for future in (self.opened, self.ended):
            future.set_running_or_notify_cancel()  # so that nobody can cancel it
        self._loop = loop_factory()
        self._lock = threading.Lock()  # so that no work is queued behind the stop, where it would never begin
        self._is_open = self._is_stopped = False
        self._stopping = asyncio.Event()
        self._works: set[asyncio.Future[Any]] = set()
        threading.Thread(target=self._run, args=(open,), name=name, daemon=True).start()

    def call(self, function: Callable[..., object], *arguments: Any) -> bool:
        """Let the thread call the function. Return False if it takes no work."""
        with self._lock:
            if self._is_open and not self._is_stopped:
                self._loop.call_soon_threadsafe(function, *arguments)
                return True
        return False

    def stop(self) -> Future[None]:
        with self._lock:
            if not self._is_stopped:
                self._is_stopped = True
                self._loop.call_soon_threadsafe(self._stopping.set)
        return self.ended

    def begin(self, work: Callable[[T], Awaitable[R]], result: asyncio.Future[R]) -> None:
        task = self._loop.create_task(self._do(work, result))
        self._works.add(task)
        task.add_done_callback(self._works.discard)

    async def _do(self, work: Callable[[T], Awaitable[R]], result: asyncio.Future[R]) -> None:
        try:
            settle = partial(_settle, result, await work(self._value), None)
        except asyncio.CancelledError:
            settle = partial(_settle, result, None, RuntimeError(CLOSED))
        except Exception as error:
            settle = partial(_settle, result, None, error)
        with suppress(RuntimeError):  # the caller's loop is closed
            result.get_loop().call_soon_threadsafe(settle)

    def _run(self, open: Callable[[], AbstractAsyncContextManager[T]]) -> None:
        try:
            with asyncio.Runner(loop_factory=lambda: self._loop) as runner:
                runner.run(self._hold(open))
        except BaseException as error:
            if self.opened.done():
                return self.ended.set_exception(error)
            self.ended.set_result(None)  # first, so that whoever gets the error can start again
            return self.opened.set_exception(error)
        return self.ended.set_result(None)

    async def _hold(self, open: Callable[[], AbstractAsyncContextManager[T]]) -> None:
        try:
            async with open() as self._value:
                self._is_open = True
                self.opened.set_result(self._value)
                await self._stopping.wait()
        finally:
            self.stop()
            await asyncio.sleep(0)  # for the work that is queued
            if self._works:
                await asyncio.wait(self._works, timeout=FINISH_S)


def _settle(result: asyncio.Future[Any], value: object, error: Exception | None) -> None:
    if not result.cancelled():
        result.set_result(value) if error is None else result.set_exception(error)
