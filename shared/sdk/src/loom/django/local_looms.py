"""The Loom of the running test, which sync code can call. It is empty at first, and ends with the test."""

from __future__ import annotations

import asyncio
import os
import threading
import unittest
from collections.abc import Callable
from functools import cache, wraps
from typing import Any, TypeVar

from loom.django import project
from loom.kernel.calls import Call
from loom.testing.local_loom import Loom
from loom.testing.threaded_loom import ThreadedLoom

T = TypeVar("T")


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
            _Current.loom = opened = ThreadedLoom(
                namespace=project.read_namespace(), codec=project.load_codec(), **(_Current.options or {})
            )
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
