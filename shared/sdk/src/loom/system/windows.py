"""Windows. `posix.py` describes each name, so the docstrings here only say what is different."""

from __future__ import annotations

import asyncio
import msvcrt
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from pathlib import Path
from types import FrameType
from typing import Any, TypeVar

import win32api
import win32con
import win32event
import win32job
import win32process

assert sys.platform == "win32"  # type checkers skip the rest on other systems

T = TypeVar("T")

CAN_FORK = False
HAS_POWERSHELL = True
IS_STAT_SLOW = True
STOP_SIGNALS: tuple[int, ...] = (signal.SIGINT, signal.SIGTERM, signal.SIGBREAK)
KILLED: int | None = None
OUT_OF_CPU_TIME: int | None = None

_LOCKED_BYTE = 1 << 30  # far behind the file's text, because nobody else can read a locked byte
_LOOK_S = 0.01  # between two looks at something that Windows can't wait for

_readers: set[asyncio.Task[None]] = set()  # a loop only has weak references to its tasks


def why_unsupported(feature: str, advice: str) -> str | None:
    """Windows is only for development."""
    return f"{feature} isn't supported on Windows: {advice}"


# Child processes.


def locate_python() -> str:
    """Skip the python.exe of a virtual environment, which only launches another process, as multiprocessing does."""
    python: str = vars(sys)["_base_executable"]
    return python


def describe_detached(env: Mapping[str, str]) -> dict[str, Any]:
    """The variable tells the Python of `locate_python` about the virtual environment."""
    return {"env": {**env, "__PYVENV_LAUNCHER__": sys.executable}, "creationflags": subprocess.CREATE_NEW_PROCESS_GROUP}


class Family:
    """A job object. Windows kills its processes when this object is freed, and so also when this process dies."""

    def __init__(self, child: subprocess.Popen[bytes] | asyncio.subprocess.Process) -> None:
        self._stop = _open_stop_event(child.pid)
        self._job = win32job.CreateJobObject(None, "")
        limits = win32job.QueryInformationJobObject(self._job, win32job.JobObjectExtendedLimitInformation)
        limits["BasicLimitInformation"]["LimitFlags"] = win32job.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE
        win32job.SetInformationJobObject(self._job, win32job.JobObjectExtendedLimitInformation, limits)
        with suppress(win32api.error):  # the child has ended already
            handle = win32api.OpenProcess(win32con.PROCESS_SET_QUOTA | win32con.PROCESS_TERMINATE, False, child.pid)
            win32job.AssignProcessToJobObject(self._job, handle)

    def stop(self) -> None:
        win32event.SetEvent(self._stop)

    def kill(self) -> None:
        """Only return when all are dead, so that no retry runs beside one of them."""
        win32job.TerminateJobObject(self._job, 1)
        counts = win32job.JobObjectBasicAccountingInformation
        while win32job.QueryInformationJobObject(self._job, counts)["ActiveProcesses"]:
            time.sleep(_LOOK_S)


def start_family(
    arguments: Sequence[str], shared: socket.socket, env: Mapping[str, str], **options: Any
) -> tuple[subprocess.Popen[bytes], Family]:
    """A child can't inherit a socket, so it reads a description of the socket from its input."""
    child = subprocess.Popen([locate_python(), *arguments], stdin=subprocess.PIPE, **describe_detached(env), **options)
    family = Family(child)
    assert child.stdin is not None
    with child.stdin:
        child.stdin.write(shared.share(child.pid))
    return child, family


def take_socket(number: int) -> int:
    """The socket has another number in this process."""
    shared = socket.fromshare(sys.stdin.buffer.read())
    shared.setblocking(True)
    shared.set_inheritable(False)
    return shared.detach()


def copy_socket(original: socket.socket) -> int:
    """`os.dup` only copies files."""
    return socket.dup(original.fileno())


def call_at_fork(**hooks: Callable[[], object]) -> None:
    """Do nothing: no process forks."""


# Signals and timers.


def listen_for_stop() -> None:
    """Turn each `Family.stop` into a SIGINT, the only signal that interrupts `time.sleep`."""
    event = _open_stop_event(os.getpid())

    def listen() -> None:
        while win32event.WaitForSingleObject(event, win32event.INFINITE) == win32event.WAIT_OBJECT_0:
            signal.raise_signal(signal.SIGINT)

    threading.Thread(target=listen, name="loom-stop", daemon=True).start()


def _open_stop_event(pid: int) -> Any:
    return win32event.CreateEvent(None, False, False, f"loom-stop-{pid}")


def handle_signal(number: int, handle: Callable[[], object]) -> None:
    """Loops have no signal handlers of their own."""
    loop = asyncio.get_running_loop()
    signal.signal(number, lambda *_: loop.call_soon_threadsafe(handle))


def watch_cpu_time() -> None:
    """Do nothing: there is no timer for CPU time."""


def end_after_cpu_time(seconds: float) -> None:
    """Do nothing, so code that keeps the GIL doesn't end its worker."""


def unwatch_cpu_time() -> None:
    """Do nothing: there is no timer for CPU time."""


class Alarm:
    """A timer that rings on a thread of its own."""

    def __init__(self, ring: Callable[[FrameType | None], object]) -> None:
        self._ring = ring
        self._main = threading.get_ident()
        self._timer: threading.Timer | None = None

    def set(self, seconds: float) -> None:
        if self._timer is not None:
            self._timer.cancel()
        if seconds:
            self._timer = threading.Timer(seconds, lambda: self._ring(sys._current_frames()[self._main]))
            self._timer.daemon = True
            self._timer.start()


# Event loops and sockets.


def make_thread_loop() -> asyncio.AbstractEventLoop:
    """A loop that is created in the main thread would take Ctrl-C away from that thread's own loop."""
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(asyncio.new_event_loop).result()


def load_service_loop() -> Callable[[], asyncio.AbstractEventLoop]:
    """Use the standard loop, because uvloop doesn't support Windows."""
    return make_thread_loop


def call_when_readable(watched: socket.socket, act: Callable[[], object]) -> None:
    """The default loop has no `add_reader`."""

    async def read() -> None:
        with suppress(OSError):  # the peer has died
            await asyncio.get_running_loop().sock_recv(watched, 1)
        act()

    reading = asyncio.create_task(read())
    _readers.add(reading)
    reading.add_done_callback(_readers.remove)


def allow_rebinding(listening: socket.socket) -> None:
    """Do nothing: that is the default, and SO_REUSEADDR would let a second server take a port that is in use."""


# Files and terminals.


def lock_file(descriptor: int) -> None:
    """Lock one byte of the file."""
    position = os.lseek(descriptor, 0, os.SEEK_CUR)
    os.lseek(descriptor, _LOCKED_BYTE, os.SEEK_SET)
    try:
        msvcrt.locking(descriptor, msvcrt.LK_NBLCK, 1)
    except OSError as error:  # Wine sets no particular number
        raise BlockingIOError from error
    finally:
        os.lseek(descriptor, position, os.SEEK_SET)


@contextmanager
def lock_for_replacing(path: Path) -> Iterator[None]:
    """A folder can't be locked, so a file beside this one is."""
    with path.with_name(f".{path.name}.lock").open("ab") as lock:
        while True:
            with suppress(BlockingIOError):
                lock_file(lock.fileno())
                break
            time.sleep(_LOOK_S)
        yield


def flush_folder(folder: Path) -> None:
    """Do nothing: Python can't open a folder."""


def allow_files(count: int) -> None:
    """Do nothing: sockets don't count as open files."""


def is_in_foreground() -> bool:
    """A console has no background."""
    return os.isatty(0)


def locate_terminal() -> str:
    """Each process knows its console by this name."""
    return "CON"


# Memory.


def read_size() -> int:
    """Return the size of the working set."""
    return int(win32process.GetProcessMemoryInfo(win32process.GetCurrentProcess())["WorkingSetSize"])


def call_limited(function: Callable[[], T], growth_bytes_max: int) -> T:
    """Call the function without a limit."""
    return function()


def trim_heap() -> None:
    """Do nothing: only glibc needs that."""
