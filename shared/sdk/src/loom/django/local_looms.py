"""The Loom of the running test, which sync code can call. It is empty at first, and ends with the test."""

from __future__ import annotations

import asyncio
import os
import threading
import unittest
from collections.abc import Callable, Coroutine
from concurrent.futures import Future
from contextlib import AsyncExitStack
from functools import cache, wraps
from queue import SimpleQueue
from typing import Any, TypeVar

from loom.django import project
from loom.kernel.calls import Call
from loom.testing.local_loom import Loom
from loom.testing.virtual_time import Deadlock, VirtualLoop

T = TypeVar("T")


class PausingLoop:
    """A loop on virtual time, in a thread. It only runs while somebody waits for it, or time would race ahead."""

    def __init__(self) -> None:
        self.loop = VirtualLoop()
        self._lock = threading.Lock()
        self._waits: set[Future[Any]] = set()
        self._wakes: SimpleQueue[bool] = SimpleQueue()  # False ends the thread
        self._thread = threading.Thread(target=self._run, name="loom-test", daemon=True)
        self._thread.start()

    def submit(self, work: Coroutine[Any, Any, T]) -> Future[T]:
        """Run the work, and the loop's other tasks until it has ended."""
        with self._lock:
            self._waits.add(wait := asyncio.run_coroutine_threadsafe(work, self.loop))
        wait.add_done_callback(self._forget)
        self._wakes.put(True)
        return wait

    def close(self) -> None:
        """Cancel the tasks that are left, and end the thread."""
        self._wakes.put(False)
        for wait in self._list_waits():
            wait.cancel()
        self._thread.join()

    def _list_waits(self) -> list[Future[Any]]:
        with self._lock:
            return list(self._waits)

    def _forget(self, wait: Future[Any]) -> None:
        with self._lock:
            self._waits.discard(wait)
            if not self._waits:
                self.loop.call_soon_threadsafe(self.loop.stop)

    def _run(self) -> None:
        with asyncio.Runner(loop_factory=lambda: self.loop):
            while self._wakes.get():
                while self._list_waits():
                    self._run_until_stop()

    def _run_until_stop(self) -> None:
        try:
            self.loop.run_forever()
        except Deadlock as deadlock:
            for wait in self._list_waits():
                wait.set_exception(deadlock)


class ThreadedLoom:
    """A `Loom` on a loop of its own. `before_call` runs there before each call from outside."""

    def __init__(self, options: dict[str, Any]) -> None:
        of_project: dict[str, Any] = {"namespace": project.read_namespace(), "codec": project.load_codec()}
        self.env = Loom(**of_project, **options)
        self.thread = PausingLoop()
        self.stack = AsyncExitStack()
        self.before_call: Callable[[], Coroutine[Any, Any, None]] | None = None
        self.thread.submit(self.stack.enter_async_context(self.env)).result()

    async def ask(self, call: Call[T]) -> T:
        if asyncio.get_running_loop() is self.thread.loop:  # an async step
            return await self.env.memory.ask(call)
        return await asyncio.wrap_future(self.submit(lambda: self.env.memory.ask(call)))

    def submit(self, work: Callable[[], Coroutine[Any, Any, T]]) -> Future[T]:
        """Run the work on the Loom's loop."""

        async def run() -> T:
            if self.before_call:
                await self.before_call()
            return await work()

        return self.thread.submit(run())

    def close(self) -> None:
        """Stop the workers. Raises NonDeterminism if one of their logs can't be replayed."""
        try:
            self.thread.submit(self.stack.aclose()).result()
        finally:
            self.thread.close()


class BorrowedLoom:
    """The fixture `local_loom` of an async test, for any thread."""

    def __init__(self, env: Loom) -> None:
        self._env = env

    async def ask(self, call: Call[T]) -> T:
        loop, asking = self._env._sweeping.get_loop(), self._env.memory.ask(call)
        is_here = loop is asyncio.get_running_loop()
        return await (asking if is_here else asyncio.wrap_future(asyncio.run_coroutine_threadsafe(asking, loop)))

    def close(self) -> None:
        """Do nothing, because the fixture's plugin closes it."""


class _Current:
    lock = threading.RLock()
    loom: ThreadedLoom | BorrowedLoom | None = None
    test = ""
    prepare: Callable[[ThreadedLoom], None] | None = None
    options: dict[str, Any] | None = None


def begin_test(
    name: str, prepare: Callable[[ThreadedLoom], None] | None = None, options: dict[str, Any] | None = None
) -> None:
    """End the last test's Loom. `name`: pytest's id of the next test. `prepare` gets its Loom, which has `options`."""
    try:
        end_test()
    finally:
        _Current.test = name
        _Current.prepare = prepare
        _Current.options = options


def borrow(env: Loom) -> None:
    """Use this Loom for the rest of the test."""
    end_test()
    _Current.loom = BorrowedLoom(env)


def find_test_loom() -> ThreadedLoom | BorrowedLoom:
    """Return the Loom of the running test, and open it if need be."""
    _end_with_each_test_case()
    with _Current.lock:
        if _Current.prepare is None and _Current.test != _name_test():  # pytest without the plugin
            begin_test(_name_test())
        if _Current.loom is None:
            _Current.loom = opened = ThreadedLoom(_Current.options or {})
            if _Current.prepare:
                _Current.prepare(opened)
        return _Current.loom


def end_test() -> None:
    """Close the test's Loom. Its steps may still use the client meanwhile."""
    try:
        if _Current.loom is not None:
            _Current.loom.close()
    finally:
        _Current.loom = None


def _name_test() -> str:
    return os.environ.get("PYTEST_CURRENT_TEST", "").rpartition(" ")[0]


@cache
def _end_with_each_test_case() -> None:
    """Django's own runner has no hook for the end of a test."""
    original = unittest.TestCase.doCleanups

    @wraps(original)
    def clean_up(case: unittest.TestCase) -> Any:
        try:
            return original(case)
        finally:
            if not _name_test():
                end_test()

    unittest.TestCase.doCleanups = clean_up  # type: ignore[method-assign,assignment]
