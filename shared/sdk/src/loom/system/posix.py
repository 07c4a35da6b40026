"""Linux and macOS. The docstrings here also describe the names of `windows.py`."""

from __future__ import annotations

import asyncio
import ctypes
import faulthandler
import fcntl
import os
import resource
import signal
import socket
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from types import FrameType
from typing import Any, TypeVar

assert sys.platform != "win32"  # type checkers skip the rest on Windows

T = TypeVar("T")

CAN_FORK = True
HAS_POWERSHELL = False
IS_STAT_SLOW = False
STOP_SIGNALS: tuple[int, ...] = (signal.SIGINT, signal.SIGTERM)
KILLED: int | None = -signal.SIGKILL
"""The exit code of a process that was killed, if the system has one for that."""
OUT_OF_CPU_TIME: int | None = -signal.SIGVTALRM
"""The exit code after `end_after_cpu_time`."""

_RESIDENT = 1  # a column of `statm`
_DATA = 5  # the column with the writable memory, even if that is only reserved


def why_unsupported(feature: str, advice: str) -> str | None:
    """Return the sentence that refuses a feature for production, or None if this system has such features."""
    return None


# Child processes.


def locate_python() -> str:
    """Return the program that starts this Python, in a process with the id that its parent sees."""
    return sys.executable


def describe_detached(env: Mapping[str, str]) -> dict[str, Any]:
    """Return the options of `Popen` for a Python that doesn't get the terminal's Ctrl-C."""
    return {"env": env, "start_new_session": True}


class Family:
    """A child process that leads a process group, and its descendants."""

    def __init__(self, child: subprocess.Popen[bytes] | asyncio.subprocess.Process) -> None:
        self._child = child

    def stop(self) -> None:
        """Ask the child to end. It must call `listen_for_stop`."""
        with suppress(ProcessLookupError):  # it has just ended
            self._child.terminate()

    def kill(self) -> None:
        """Kill the child and all processes that it has started."""
        with suppress(ProcessLookupError, PermissionError):  # the latter is macOS's answer if it has just ended
            os.killpg(self._child.pid, signal.SIGKILL)


def start_family(
    arguments: Sequence[str], shared: socket.socket, env: Mapping[str, str], **options: Any
) -> tuple[subprocess.Popen[bytes], Family]:
    """Start a Python without input, which gets the socket from `take_socket`. `options`: those of `Popen`."""
    child = subprocess.Popen(
        [sys.executable, *arguments],
        env=env,
        pass_fds=(shared.fileno(),),
        stdin=subprocess.DEVNULL,
        process_group=0,
        **options,
    )
    return child, Family(child)


def take_socket(number: int) -> int:
    """Return the descriptor of the socket that has this number in the parent. Further children won't inherit it."""
    os.set_inheritable(number, False)
    return number


def copy_socket(original: socket.socket) -> int:
    """Return a new descriptor of the socket."""
    return os.dup(original.fileno())


def call_at_fork(**hooks: Callable[[], object]) -> None:
    """Register the hooks of `os.register_at_fork`."""
    os.register_at_fork(**hooks)


# Signals and timers.


def listen_for_stop() -> None:
    """Let the parent's `Family.stop` reach this process as a signal. Here it is one already."""


def handle_signal(number: int, handle: Callable[[], object]) -> None:
    """Call `handle` on the running loop at each such signal."""
    asyncio.get_running_loop().add_signal_handler(number, handle)


def watch_cpu_time() -> None:
    """Let `end_after_cpu_time` print the stacks of all threads before it ends the process."""
    faulthandler.register(signal.SIGVTALRM, chain=True)


def end_after_cpu_time(seconds: float) -> None:
    """Make the system end the process after this much CPU time, unless this is called again before."""
    signal.setitimer(signal.ITIMER_VIRTUAL, seconds)


def unwatch_cpu_time() -> None:
    """Undo `watch_cpu_time` and `end_after_cpu_time`."""
    signal.setitimer(signal.ITIMER_VIRTUAL, 0)
    faulthandler.unregister(signal.SIGVTALRM)


class Alarm:
    """A timer that calls `ring` with the frame that the main thread is running. A process can only have one."""

    def __init__(self, ring: Callable[[FrameType | None], object]) -> None:
        signal.signal(signal.SIGALRM, lambda _, frame: ring(frame))

    def set(self, seconds: float) -> None:
        """Ring after this time, instead of the earlier one. 0 turns the alarm off."""
        signal.setitimer(signal.ITIMER_REAL, seconds)


# Event loops and sockets.


def make_thread_loop() -> asyncio.AbstractEventLoop:
    """Return a loop that another thread will run."""
    return asyncio.new_event_loop()


def load_service_loop() -> Callable[[], asyncio.AbstractEventLoop]:
    """Return the factory of the fastest loop. Raises ModuleNotFoundError without the extra `embedded`."""
    import uvloop

    return uvloop.new_event_loop


def call_when_readable(watched: socket.socket, act: Callable[[], object]) -> None:
    """Call `act` once on the running loop, when the socket gets data or its peer closes it. The data may be lost."""
    loop = asyncio.get_running_loop()

    def on_readable() -> None:
        loop.remove_reader(watched)
        act()

    loop.add_reader(watched, on_readable)


def allow_rebinding(listening: socket.socket) -> None:
    """Let the socket take a port on which the connections of a killed process linger."""
    listening.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)


# Files and terminals.


def lock_file(descriptor: int) -> None:
    """Lock a file until it is closed or this process dies. Raises BlockingIOError if another process has the lock."""
    fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)


@contextmanager
def lock_for_replacing(path: Path) -> Iterator[None]:
    """Wait until no other process is in such a block for this file, which the block may create or replace."""
    folder = os.open(path.parent, os.O_RDONLY)
    try:
        fcntl.flock(folder, fcntl.LOCK_EX)
        yield
    finally:
        os.close(folder)


def flush_folder(folder: Path) -> None:
    """Write the names of the folder's files to the disk."""
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def allow_files(count: int) -> None:
    """Raise the limit on open files of this process to `count`, or as far as the system allows."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    if 0 <= soft < count:
        with suppress(ValueError, OSError):
            resource.setrlimit(resource.RLIMIT_NOFILE, (hard if 0 <= hard < count else count, hard))


def is_in_foreground() -> bool:
    """Return whether this process may read from a terminal. After `loom dev &`, the input belongs to the shell."""
    try:
        return os.tcgetpgrp(0) == os.getpgrp()
    except OSError:  # there is no terminal
        return False


def locate_terminal() -> str:
    """Return the path of the terminal that is this process's input."""
    return os.ttyname(0)


# Memory.


def read_size() -> int:
    """Return the resident bytes of this process. macOS only shows their peak."""
    try:
        return _read_statm(_RESIDENT)
    except OSError:  # this isn't Linux, or the step has used up its open files
        unit = 1 if sys.platform == "darwin" else 1024
        return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * unit


def call_limited(function: Callable[[], T], growth_bytes_max: int) -> T:
    """Call the function, while Linux refuses allocations beyond this growth. Python then raises a MemoryError."""
    before = resource.getrlimit(resource.RLIMIT_DATA)
    limits = [_read_statm(_DATA) + growth_bytes_max, *(each for each in before if each != resource.RLIM_INFINITY)]
    resource.setrlimit(resource.RLIMIT_DATA, (min(limits), before[1]))
    try:
        return function()
    finally:
        # The error's frames still have their memory, and the report of the error needs some more.
        resource.setrlimit(resource.RLIMIT_DATA, before)


def trim_heap() -> None:
    """Give freed memory back to the system. The C library keeps freed blocks that lie between others."""
    with suppress(AttributeError):  # only glibc has the function
        ctypes.CDLL(None).malloc_trim(0)


def _read_statm(column: int) -> int:
    with open("/proc/self/statm", "rb") as file:
        return int(file.read().split()[column]) * resource.getpagesize()
