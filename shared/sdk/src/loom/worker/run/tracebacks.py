"""The variables in the tracebacks of errors that the worker is done with."""

from __future__ import annotations

import gc
import traceback
from types import FrameType


def free_variables(error: BaseException) -> None:
    """Clear the finished frames of an error, its causes and its members.

    An error is part of a reference cycle, and the garbage collector counts objects instead of bytes. So the data of
    many failed jobs would otherwise stay in memory.
    """
    waiting = [error]
    seen = set()
    while waiting:
        each = waiting.pop()
        if id(each) in seen:
            continue
        seen.add(id(each))
        for frame, _ in traceback.walk_tb(each.__traceback__):
            _clear_if_finished(frame)
        waiting += [cause for cause in (each.__cause__, each.__context__) if cause is not None]
        if isinstance(each, BaseExceptionGroup):
            waiting += each.exceptions


def _clear_if_finished(frame: FrameType) -> None:
    # `clear` would close a waiting coroutine, such as a connection's reader that has passed its error on. A frame only
    # shows its code to the garbage collector once its call has ended.
    if any(each is frame.f_code for each in gc.get_referents(frame)):
        frame.clear()
        _ = frame.f_locals  # before Python 3.13, this refreshes the copy that a hook such as Sentry's has left
