"""Finds the user's function in a call that was meant for a thread, so that an error can name it."""

from __future__ import annotations

import contextvars
import inspect
import sys
from collections.abc import Sequence
from functools import partial
from types import FrameType
from typing import Any

WRAPPERS_MAX = 10  # wrappers may refer to each other
CALLERS_MAX = 6  # how many stack frames are searched for the function of anyio


def describe_function(function: Any, args: Sequence[Any]) -> str:
    """Return the name and location of the function behind all wrappers, such as `route (graph.py:12)`."""
    for _ in range(WRAPPERS_MAX):
        closure = _read_closure(function)
        owner = getattr(function, "__self__", closure.get("self"))
        if isinstance(function, partial):
            function, args = function.func, (*function.args, *args)
        elif isinstance(owner, contextvars.Context) and args:
            function, *args = args
        elif callable(inner := getattr(owner, "func", None) or closure.get("func")):
            function = inner  # LangChain keeps it under this name, in its tools and in its wrapper for threads
        else:
            break
    name = getattr(function, "__qualname__", type(function).__qualname__).rpartition("<locals>.")[2]
    code = getattr(getattr(function, "__wrapped__", function), "__code__", None)
    return name if code is None else f"{name} ({code.co_filename}:{code.co_firstlineno})"


def locate_call_of_anyio() -> tuple[Any, Sequence[Any]] | None:
    """Return the function and arguments for which `anyio.to_thread` is about to start a thread, or None."""
    frame: FrameType | None = sys._getframe(1)
    for _ in range(CALLERS_MAX):
        if frame is None:
            break
        if frame.f_code.co_name == "run_sync_in_worker_thread":
            return frame.f_locals.get("func"), frame.f_locals.get("args", ())
        frame = frame.f_back
    return None


def _read_closure(function: object) -> dict[str, Any]:
    try:
        return dict(inspect.getclosurevars(function).nonlocals) if inspect.isfunction(function) else {}
    except ValueError:  # a variable has no value yet
        return {}
