"""The thread that ends a pool's processes when they are idle for long, or when the container's memory runs out."""

from __future__ import annotations

import logging
import os
import sys
import threading
import time
from collections.abc import Callable
from concurrent import futures
from contextlib import suppress
from pathlib import Path

from loom.threads import start_thread
from loom.worker.step_processes import keeper
from loom.worker.step_processes.process import StepProcess
from loom.worker.step_processes.sizes import Memory, count_spare

IDLE_S = 300.0  # until an unused process gives its memory back
LOOK_S = 0.05  # between two looks at the memory, during which a step may allocate some hundred MiB
UNLIMITED_LOOK_S = 5.0  # without a limit
DEATH_S = 5.0  # for a killed process to free its memory

NEIGHBOUR_S = 2.0  # for another copy of the program to kill a larger process; that copy may be frozen

logger = logging.getLogger("loom.worker.processes")


class ProcessWatch:
    """The living processes of a pool. The worker's loop calls the methods, and a thread watches.

    `read_memory` returns the container's memory, or None without a limit. At that limit Kubernetes would kill the whole
    container, with the worker and all healthy steps.
    """

    def __init__(self, read_memory: Callable[[], Memory | None]) -> None:
        self._read_memory = read_memory
        self._lock = threading.Lock()
        self._living: list[StepProcess] = []
        self._idle_since: dict[StepProcess, float] = {}  # the last one is the warmest
        self._room_at = time.monotonic()  # of the last look that has found enough memory
        self._closed = threading.Event()
        self._thread: threading.Thread | None = None

    def start(self) -> None:
        """Start the thread, unless it runs. Raises NoThreadError."""
        if self._thread is None:
            self._thread = start_thread(self._watch, "loom-processes")

    def add(self, process: StepProcess) -> None:
        """Watch a new process."""
        with self._lock:
            self._living = [*(each for each in self._living if not each.end.done()), process]

    def take_idle(self) -> StepProcess | None:
        """Return the process that was used last, or None if none is idle."""
        with self._lock:
            while self._idle_since:
                process, _ = self._idle_since.popitem()
                if process.is_usable:
                    return process
        return None

    def put_back(self, process: StepProcess) -> None:
        """Keep a process for the next attempt, or end it."""
        if process.is_usable and not self._closed.is_set():
            with self._lock:
                self._idle_since[process] = time.monotonic()
        else:
            process.retire()

    def close(self) -> list[StepProcess]:
        """End the idle processes now, and the others after their attempts. Return all that may still live."""
        self._closed.set()
        while process := self.take_idle():
            process.retire()
        return self._living

    def _watch(self) -> None:
        while True:
            memory = self._read_memory()
            if memory is not None and _is_short(memory):
                self._free_memory(memory)
            else:
                self._room_at = time.monotonic()
            if process := self._take_oldest(idle_s=IDLE_S):
                logger.info("ending a process for steps, which has been idle for %.0f s", IDLE_S)
                process.retire()
            if self._closed.wait(UNLIMITED_LOOK_S if memory is None else LOOK_S):
                return

    def _free_memory(self, memory: Memory) -> None:
        """Kill one process, and wait for its death. Without the wait, the next look would kill a healthy one."""
        process = self._take_oldest(idle_s=0)
        if process is not None:
            logger.warning("killing an idle process for steps, because the container's memory is nearly full")
            process.kill()
        else:
            listed = keeper.list_processes()
            sizes = {each: _measure(each.keeper_pid, listed) for each in self._living if not each.end.done()}
            if not sizes:
                return
            process = max(sizes, key=sizes.__getitem__)
            has_larger = any(_measure(pid, listed) > sizes[process] for pid, _, _ in listed if _is_keeper(pid))
            if has_larger and time.monotonic() < self._room_at + NEIGHBOUR_S:
                # A quarantine or a second worker shares the container. Its step must not cost a healthy one an attempt.
                return
            if not _is_short(self._read_memory() or memory):
                return  # that other step has died since the first look
            process.kill(
                f"was killed with {sizes[process] >> 20} MiB, because only {max(0, memory.left) >> 20} of the "
                f"container's {memory.limit >> 20} MiB of memory were left: raise the limit, or lower `processes`"
            )
        futures.wait([process.end], DEATH_S)

    def _take_oldest(self, *, idle_s: float) -> StepProcess | None:
        with self._lock:
            for process, since in self._idle_since.items():
                if time.monotonic() - since >= idle_s:
                    del self._idle_since[process]
                    return process
        return None


def _is_short(memory: Memory) -> bool:
    return count_spare(memory) < 0


def _measure(keeper_pid: int, listed: list[tuple[int, int, int]]) -> int:
    """Return the resident bytes of a keeper with its descendants. `listed`: the result of `list_processes`."""
    family = {keeper_pid}
    while children := {pid for pid, parent, _ in listed if parent in family} - family:
        family |= children
    return sum(resident for pid, _, resident in listed if pid in family)


def _is_keeper(pid: int) -> bool:
    """Return whether any worker in this container has started the process for a step."""
    if sys.platform == "linux":
        with suppress(OSError):  # the process has ended
            if os.fsencode(keeper.__file__) in Path(f"/proc/{pid}/cmdline").read_bytes():
                return Path(f"/proc/{pid}/cgroup").read_bytes() == Path("/proc/self/cgroup").read_bytes()
    return False
