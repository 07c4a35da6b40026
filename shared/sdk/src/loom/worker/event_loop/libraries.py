"""Async libraries in a workflow function. They fail in many ways on its event loop, and the fix is a step."""

from __future__ import annotations

import sys
from itertools import takewhile

from loom.errors import StepFailed
from loom.worker.mistakes.own_code import OwnCode, name_module, walk_callers

_OF_TIMERS = ("loom", "asyncio", "contextlib", "anyio", "async_timeout")
_SHARED = "a connection, pool or lock of another event loop"
_BY_MESSAGE = {
    "attached to a different loop": _SHARED,
    "is bound to a different event loop": _SHARED,
    "future belongs to a different loop": _SHARED,
    "Timeout context manager should be used inside a task": "a call of aiohttp",
    "You cannot call this from an async context": "a query of Django",
    "cannot be called from a running event loop": "another event loop",
}
_OF_RETRIES = ("tenacity", "backoff", "stamina")
_CLASSES = ("RuntimeError", "ValueError", "SynchronousOnlyOperation")


def name_failed_call(error: BaseException) -> str | None:
    """Return the kind of call that raises this error in a workflow function, or None for an ordinary error."""
    if type(error).__name__ not in _CLASSES or isinstance(error, StepFailed):
        return None
    return next((call for words, call in _BY_MESSAGE.items() if words in str(error)), None)


def name_calling_library(own: OwnCode) -> str | None:
    """Return the library that the user's code has called to get here, or None if that only offers timers."""
    frames = takewhile(lambda frame: not own.has(frame), walk_callers(sys._getframe()))
    packages = [name_module(frame).partition(".")[0] for frame in frames]
    return next((package for package in reversed(packages) if package not in _OF_TIMERS), None)


def name_replacement(library: str) -> str:
    """Return what a workflow function uses instead of this library."""
    if library in _OF_RETRIES:
        # The function that it retries mostly calls a step already, so "use a step" would help nobody.
        return "a step with retry=loom.Retry(...)"
    return "a step"
