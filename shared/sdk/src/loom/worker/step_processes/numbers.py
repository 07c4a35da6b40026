"""The number of a worker's processes: as many as its cores and memory allow, or none in a test and under a debugger."""

from __future__ import annotations

import asyncio
import logging
import math
import os
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from contextvars import Context
from pathlib import Path

from loom import debuggers
from loom.client.running_test import is_in_test
from loom.system import read_size
from loom.worker.step_calls.threads import CONCURRENCY
from loom.worker.step_options.ignored import warn_once
from loom.worker.step_processes.sizes import Memory, count_spare

SETTING = "LOOM_TEST_PROCESSES"
FEWER_S = 600.0  # with one process fewer after a kill for memory; each return to the old number may cost an attempt

logger = logging.getLogger("loom.worker.processes")


class ProcessNumber:
    """The number of processes that may be in use now. Only a default follows the memory, and never goes below one.

    `on_rise` is called on the worker's loop when the number has grown again.
    """

    def __init__(self, chosen: int, memory: Memory | None, on_rise: Callable[[], None], *, is_default: bool) -> None:
        self.most = chosen
        self._on_rise = on_rise
        self._is_default = is_default
        if is_default and memory is not None:
            self._fit(memory)

    def _fit(self, memory: Memory) -> None:
        """Count each process as a copy of the worker, because it has the same imports."""
        size = read_size()
        fitting = max(1, count_spare(memory) // size)
        if fitting < self.most:
            # Further processes would get healthy steps killed.
            logger.warning(
                "the number of processes for steps is %d instead of %d, because each needs about %d MiB, and %d of the "
                "container's %d MiB of memory are left: raise the limit, or set `processes`",
                fitting,
                self.most,
                size >> 20,
                max(0, memory.left) >> 20,
                memory.limit >> 20,
            )
            self.most = fitting

    def record_kill(self) -> None:
        """Keep one process fewer for a while. Otherwise the next process would take the memory that the kill freed."""
        if not self._is_default or self.most == 1:
            return
        self.most -= 1
        logger.warning(
            "the number of processes for steps is %d for %.0f minutes, because one was killed for memory: "
            "raise the limit, or set `processes`",
            self.most,
            FEWER_S / 60,
        )
        asyncio.get_running_loop().call_later(FEWER_S, self._rise, context=Context())

    def _rise(self) -> None:
        self.most += 1
        self._on_rise()


def choose_processes(processes: int | None, concurrency: int, *, is_asked_by_test: bool) -> int:
    """Return the number for the worker's option. With 0, the steps run in threads."""
    if debuggers.is_asked():
        # A breakpoint in another process has no terminal.
        return 0
    is_asked = is_asked_by_test or os.environ.get(SETTING, "").lower() in ("1", "true")
    if is_in_test() and not is_asked:
        # A process would lack the test's patches, and send real mail. The number may be the application's own.
        if processes:
            warn_once(f"steps with `process=True` run in threads during a test: for processes, set {SETTING}=1")
        return 0
    if processes is not None:
        return processes
    if concurrency is CONCURRENCY:
        # On a large machine, long jobs would otherwise take all places from the light ones.
        return min(count_cores(), concurrency - 1)
    return min(count_cores(), concurrency)


def count_cores(root: Path = Path("/")) -> int:
    """Return the cores that this process may use. A part of a core counts as a whole one."""
    if sys.platform != "linux":
        return os.cpu_count() or 1
    return min([len(os.sched_getaffinity(0)), *map(math.ceil, _list_quotas(root))])


def _list_quotas(root: Path) -> Iterator[float]:
    """Yield the CPU limits of this process's cgroups, in cores. A container sees only its own, at the top."""
    with suppress(OSError):  # there are no cgroups
        for entry in (root / "proc/self/cgroup").read_text().splitlines():
            _, controllers, path = entry.split(":", 2)
            is_old = "cpu" in controllers.split(",")
            if controllers and not is_old:
                continue
            top = root / "sys/fs/cgroup" / ("cpu" if is_old else "")
            names = ("cpu.cfs_quota_us", "cpu.cfs_period_us") if is_old else ("cpu.max",)
            own = top / path.lstrip("/")
            for group in (own, *own.parents):
                if group.is_relative_to(top) and (cores := _read_quota(group, names)) > 0:
                    yield cores


def _read_quota(group: Path, names: tuple[str, ...]) -> float:
    """Return the limit in cores, which isn't positive if there is none."""
    try:
        quota, period = " ".join((group / name).read_text() for name in names).split()
        return int(quota) / int(period)
    except (OSError, ValueError):  # there is no such file, or the quota is "max"
        return 0
