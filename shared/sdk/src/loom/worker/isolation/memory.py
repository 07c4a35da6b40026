"""The memory that this process can still use, given the limits of its cgroups and of the machine.

Only Linux kills processes when its memory is full. Elsewhere there is no limit to watch.
"""

from __future__ import annotations

import mmap
import sys
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

SPARED = 0.1  # share of the memory limit that must stay free; without it the system could kill the monitor, too

_RECLAIMABLE = ("inactive_file", "active_file", "slab_reclaimable")
"""The kinds of memory that Linux takes back before it kills a process. Files in a tmpfs are in none of them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Memory:
    """A memory limit and the memory that is left, in bytes. Reclaimable memory, such as file caches, counts as left."""

    limit: int
    left: int


def read_memory(root: Path = Path("/")) -> Memory:
    """Return the memory of the machine or of the cgroup, whichever has the least left."""
    if sys.platform != "linux":
        return Memory(limit=0, left=0)
    return min((_read_machine(root), *_read_cgroups(root)), key=lambda memory: memory.left)


def read_container_memory(root: Path = Path("/")) -> Memory | None:
    """Return the memory of the cgroup with the least left, or None if no cgroup has less than the machine."""
    try:
        machine = _read_machine(root)
        limited = [memory for memory in _read_cgroups(root) if memory.limit < machine.limit]
    except OSError:  # this isn't Linux, or a sandbox hides these files
        return None
    return min(limited, key=lambda memory: memory.left, default=None)


def read_resident(group: int) -> int:
    """Return the resident memory of a process group in bytes."""
    pages = 0
    for path in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):  # the process has ended
            fields = path.read_text().rpartition(")")[2].split()  # the process name before it may contain anything
            if int(fields[2]) == group:
                pages += int(fields[21])
    return pages * mmap.PAGESIZE


def read_own_resident() -> int:
    """Return the resident memory of this process in bytes."""
    return int(Path("/proc/self/statm").read_text().split()[1]) * mmap.PAGESIZE


def _read_machine(root: Path) -> Memory:
    kilobytes = _read_table(root / "proc/meminfo")
    return Memory(limit=kilobytes["MemTotal:"] * 1024, left=kilobytes["MemAvailable:"] * 1024)


def _read_cgroups(root: Path) -> Iterator[Memory]:
    """Yield the cgroups of this process that have a memory limit. A container sees only its own, at the top."""
    for entry in (root / "proc/self/cgroup").read_text().splitlines():
        _, controllers, path = entry.split(":", 2)
        is_old = "memory" in controllers.split(",")
        if controllers and not is_old:
            continue
        top = root / "sys/fs/cgroup" / ("memory" if is_old else "")
        read = _read_old_cgroup if is_old else _read_cgroup
        own = top / path.lstrip("/")
        for group in (own, *own.parents):
            if group.is_relative_to(top):
                with suppress(OSError, ValueError):  # there is no such file, or the limit is "max"
                    yield read(group)


def _read_cgroup(group: Path) -> Memory:
    limit = int((group / "memory.max").read_text())
    used = int((group / "memory.current").read_text())
    counts = _read_table(group / "memory.stat")
    reclaimable = sum(counts.get(name, 0) for name in _RECLAIMABLE)
    return Memory(limit=limit, left=limit - used + reclaimable)


def _read_old_cgroup(group: Path) -> Memory:
    """Return the memory of a cgroup of version 1."""
    own_limit = int((group / "memory.limit_in_bytes").read_text())
    used = int((group / "memory.usage_in_bytes").read_text())
    counts = _read_table(group / "memory.stat")
    # A container can't see its parents, whose limit may be the only one.
    limit = min(own_limit, counts.get("hierarchical_memory_limit", own_limit))
    reclaimable = counts.get("total_inactive_file", 0) + counts.get("total_active_file", 0)
    with suppress(OSError):  # this kernel doesn't charge its own memory
        # Cached dentries only show here, and a job that looks at many files fills the limit with them. The rest of
        # the kernel's memory is small.
        reclaimable += int((group / "memory.kmem.usage_in_bytes").read_text())
    return Memory(limit=limit, left=limit - used + reclaimable)


def _read_table(path: Path) -> dict[str, int]:
    return {name: int(number) for name, number, *_ in map(str.split, path.read_text().splitlines())}
