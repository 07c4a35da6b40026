"""The memory of this process and its container. Only Linux shows a present size, so elsewhere the peak counts."""

from __future__ import annotations

import ctypes
import gc
import resource
import sys
from contextlib import suppress
from typing import Protocol

SPARED = 0.1  # share of the limit that must stay free
SPARED_BYTES_MAX = 1 << 30
TIDY_BYTES = 16 << 20  # of growth, after which garbage is collected; after each attempt, that would slow short jobs

_RESIDENT = 1  # the column in `statm`


class Memory(Protocol):
    """A memory limit and the memory that is left, in bytes."""

    @property
    def limit(self) -> int: ...

    @property
    def left(self) -> int: ...


def count_spare(memory: Memory) -> int:
    """Return the bytes that processes may still take. Below 0, the worker kills one."""
    return int(memory.left - min(memory.limit * SPARED, SPARED_BYTES_MAX))


class Scale:
    """The size of a step's process between its attempts."""

    def __init__(self) -> None:
        self._tidy_bytes = read_size()

    def weigh(self) -> int:
        """Return the bytes that the process really keeps. An attempt's working memory must not look like a leak."""
        size = read_size()
        if size > self._tidy_bytes + TIDY_BYTES:
            _free_garbage()
            size = read_size()
            self._tidy_bytes = size
        return size


def read_size() -> int:
    """Return the resident bytes of this process."""
    try:
        return _read_statm(_RESIDENT)
    except OSError:  # this isn't Linux, or the step has used up its open files
        unit = 1 if sys.platform == "darwin" else 1024
        return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * unit


def _read_statm(column: int) -> int:
    with open("/proc/self/statm", "rb") as file:
        return int(file.read().split()[column]) * resource.getpagesize()


def _free_garbage() -> None:
    gc.collect()
    with suppress(AttributeError):  # only glibc has the function
        # The C library keeps freed blocks that lie between others.
        ctypes.CDLL(None).malloc_trim(0)
