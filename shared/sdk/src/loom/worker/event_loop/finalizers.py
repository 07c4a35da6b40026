"""Notices the garbage collector, which runs the finalizers of any code's objects at times that no replay repeats."""

from __future__ import annotations

import gc
import threading

_collecting: set[int] = set()  # the id of the thread that collects


def is_collecting() -> bool:
    """Return whether the garbage collector is among the callers."""
    return threading.get_ident() in _collecting


def _note_phase(phase: str, _figures: dict[str, int]) -> None:
    if phase == "start":
        _collecting.add(threading.get_ident())
    else:
        _collecting.clear()


gc.callbacks.append(_note_phase)
