"""Whether this process runs tests, which must reach neither a real Loom nor real services."""

from __future__ import annotations

import sys
from types import FrameType

_RUNNERS = ("_pytest.main", "unittest.suite")


def is_in_test() -> bool:
    """Return whether a test runner runs in this very process. Subprocesses inherit pytest's variables."""
    if not any(name in sys.modules for name in _RUNNERS):
        # Each `enqueue` asks, and a web server has many threads.
        return False
    frame: FrameType | None
    for frame in sys._current_frames().values():
        while frame is not None:
            if frame.f_globals.get("__name__") in _RUNNERS:
                return True
            frame = frame.f_back
    return False
