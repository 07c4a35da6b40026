"""The stdout and stderr of a process that Loom owns. Their reader may go away, as when a log shipper crashes.

Each `print` would then raise an error, and a step that prints after its effect would repeat that effect.
"""

from __future__ import annotations

import io
import os
import select
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any

STDOUT = 1
STDERR = 2

_unread: dict[int, int] = {}  # for each output that now leads to /dev/null, a descriptor of the real one
_dropped: dict[int, OSError] = {}  # for each output, the error of the last write that was dropped


def ignore_failed_writes() -> None:
    """Let Python drop the output that it can't write, for the rest of this process's life.

    The streams are changed in place, because log handlers already refer to them.
    """
    for descriptor, stream in ((STDOUT, sys.__stdout__), (STDERR, sys.__stderr__)):
        buffer = getattr(stream, "buffer", None)
        file = getattr(buffer, "raw", buffer)  # `python -u` has no buffer in between
        if isinstance(file, io.FileIO) and "write" not in vars(file):
            vars(file)["write"] = partial(_write_or_drop, descriptor, file.write)


def _write_or_drop(descriptor: int, write: Callable[[Any], int | None], data: Any) -> int | None:
    try:
        return write(data)
    except OSError as error:
        if error.errno is None:  # a signal handler has raised it, such as a step's own timeout
            raise
        _dropped[descriptor] = error
        return len(data)


@contextmanager
def require_stdout() -> Iterator[None]:
    """Raise the OSError of a write to stdout that was dropped during this block. A command's result must not get lost.

    The write may be that of another thread, because all threads flush the same buffer.
    """
    _dropped.pop(STDOUT, None)
    yield
    error = _dropped.pop(STDOUT, None)
    # A reader that has left, such as `head`, doesn't want the rest.
    if error is not None and not isinstance(error, BrokenPipeError):
        raise error


def divert_unread_output() -> None:
    """Point each output at /dev/null while it has no reader. Call this regularly, from one thread.

    The programs that steps start would otherwise die of SIGPIPE.
    """
    for descriptor in (STDOUT, STDERR):
        with suppress(OSError):  # no descriptor is free; the next call tries again
            if descriptor not in _unread:
                _divert_if_unread(descriptor)
            elif not _lacks_reader(_unread[descriptor]):
                # A named pipe has a new reader.
                os.dup2(_unread[descriptor], descriptor)
                os.close(_unread.pop(descriptor))


def locate_real_output(descriptor: int) -> int | None:
    """Return the descriptor of a diverted output, or None. Loom's own processes get it, to find a new reader, too."""
    return _unread.get(descriptor)


def _divert_if_unread(descriptor: int) -> None:
    if _lacks_reader(descriptor):
        with open(os.devnull, "wb") as nowhere:
            _unread[descriptor] = os.dup(descriptor)
            os.dup2(nowhere.fileno(), descriptor)


def _lacks_reader(descriptor: int) -> bool:
    if not hasattr(select, "poll"):  # Windows lacks it, and eventlet removes it
        return False
    poll = select.poll()
    poll.register(descriptor, 0)
    return any(events & (select.POLLERR | select.POLLHUP) for _, events in poll.poll(0))  # type: ignore[attr-defined, unused-ignore]
