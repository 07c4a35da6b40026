"""The locations in a workflow function from which a step, child or task was made. These locations identify cleanups."""

from __future__ import annotations

import ast
import asyncio
import inspect
import sys
from functools import lru_cache
from types import CodeType, FrameType
from typing import NamedTuple


class CallSite(NamedTuple):
    """The `lines` of a task's coroutines, whether it `is_handling` an exception, and the site that has created it."""

    lines: list[tuple[CodeType, int]]
    is_handling: bool
    creator: CallSite | None

    @classmethod
    def capture(cls, creator: CallSite | None) -> CallSite:
        """Return the site of the running task."""
        lines = []
        frame: FrameType | None = sys._getframe(2)
        while frame is not None and frame.f_globals.get("__name__") != "asyncio.events":
            lines.append((frame.f_code, frame.f_lineno))
            frame = frame.f_back
        return cls(lines, locate_handled() is not None, creator)

    def is_of_cleanup(self) -> bool:
        """Return whether this site or a creator is in an `except` or `finally` clause, or leaves an `async with` block.

        This may read source files, so a replay can get another answer.
        """
        site: CallSite | None = self
        while site is not None:
            if site.is_handling or any(_is_final(code, line) for code, line in site.lines):
                return True
            site = site.creator
        return False


def locate_handled() -> BaseException | None:
    """Return the exception whose `except` or `finally` clause the running task is in, or None.

    A whole worker may run in such a clause, as in `except ImportError: asyncio.run(main())`. That exception doesn't
    count, or every step would be a cleanup.
    """
    handled = sys.exception()
    return None if handled is None or handled is getattr(asyncio._get_running_loop(), "outer_error", None) else handled


@lru_cache(maxsize=4096)
def _is_final(code: CodeType, line: int) -> bool:
    """Return whether the line is in a `finally` clause or an `__aexit__` method.

    Without an exception, only the source shows a `finally` clause.
    """
    if code.co_name == "__aexit__":
        return True
    try:
        source, first = inspect.getsourcelines(code)
        tree = ast.parse("".join(["if True:\n" if source[0][0].isspace() else "\n", *source]))
    except (OSError, SyntaxError):
        return False
    final = (each for node in ast.walk(tree) for each in getattr(node, "finalbody", ()))
    return any(each.lineno <= line - first + 2 <= each.end_lineno for each in final)
