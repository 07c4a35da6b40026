"""Notices the garbage collector, which runs the finalizers of any code's objects at times that no replay repeats."""

from __future__ import annotations

import gc
import inspect
import traceback
from typing import Any

# The `__init__` of an exception stores its arguments, here the collector's phase, without running Python code.
# A callback in Python would swallow the KeyboardInterrupt of a Ctrl-C that arrives during a collection.
_last_call: Any = Exception("stop")
gc.callbacks.append(_last_call.__init__)


def is_collecting() -> bool:
    """Return whether a collection runs, in any thread."""
    return bool(_last_call.args[0] == "start")


def is_finalizing() -> bool:
    """Return whether the collector runs a finalizer in this thread, which shows as a `__del__` among the callers."""
    if _last_call.args[0] != "start":
        return False
    return any(frame.f_code.co_name == "__del__" for frame, _ in traceback.walk_stack(inspect.currentframe()))
