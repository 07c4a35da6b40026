"""Checks of a waiting task's source: whether a cleanup is still to come, and whether a raise follows the cleanup."""

from __future__ import annotations

import ast
import linecache
from collections.abc import Iterator
from functools import lru_cache
from types import CodeType, FrameType

from loom.worker.event_loop.tasks import WorkflowTask
from loom.worker.mistakes.own_code import name_module, walk_awaits

_NOT_OWN = ("loom.", "asyncio.", "contextlib")


def has_pending_cleanup(task: WorkflowTask) -> bool:
    """Return whether the task waits inside a `try` statement of the user's. Without the source, assume that it does."""
    return any(map(_is_inside_try, _walk_own(task)))


def will_raise(task: WorkflowTask) -> bool:
    """Return whether the task waits in a cleanup, after which an exception goes on. The outermost clause decides.

    An `except` clause without a later `raise` isn't a cleanup: the workflow may go on there for months.
    """
    frames = _walk_own(task) if task.has_handled else ()
    verdicts = (_raises_after(frame.f_code, frame.f_lineno) for frame in frames)
    return next((each for each in verdicts if each is not None), False)


def _walk_own(task: WorkflowTask) -> Iterator[FrameType]:
    return (frame for frame in walk_awaits(task.get_coro()) if not name_module(frame).startswith(_NOT_OWN))


@lru_cache(maxsize=1024)
def _raises_after(code: CodeType, line: int) -> bool | None:
    """Return whether an exception propagates after the `except` or `finally` clause around this line.

    Return None if the line isn't in such a clause, or the source is missing.
    """
    if code.co_name == "__aexit__":
        return True
    try:
        nodes = ast.walk(ast.parse("".join(linecache.getlines(code.co_filename))))
    except SyntaxError:  # the file has changed since its import
        return None
    for node in (each for each in nodes if getattr(each, "lineno", 0) >= code.co_firstlineno):
        if any(each.lineno <= line <= each.end_lineno for each in getattr(node, "finalbody", ())):
            return True
        if isinstance(node, ast.ExceptHandler) and node.lineno <= line <= (node.end_lineno or 0):
            return any(isinstance(each, ast.Raise) and each.lineno >= line for each in ast.walk(node))
    return None


def _is_inside_try(frame: FrameType) -> bool:
    lines = linecache.getlines(frame.f_code.co_filename, frame.f_globals)
    try:
        tries = [node for node in ast.walk(ast.parse("".join(lines))) if isinstance(node, ast.Try | ast.TryStar)]
    except SyntaxError:  # the file has changed since its import
        return True
    return not lines or any(node.lineno <= frame.f_lineno <= (node.end_lineno or 0) for node in tries)
