"""Reading the free memory, as the system would count it before it kills a process."""

import os
from pathlib import Path

import pytest

from loom.worker.isolation.memory import Memory, read_memory, read_resident

MIB = 1 << 20


def write_system_files(root: Path, files: dict[str, object]) -> None:
    """Write the files from which a system's memory is read."""
    for name, text in {"proc/meminfo": "MemTotal: 8192 kB\nMemAvailable: 4096 kB", **files}.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(f"{text}\n")


@pytest.mark.parametrize(
    ("files", "memory"),
    [
        ({"proc/self/cgroup": "0::/"}, Memory(limit=8 * MIB, left=4 * MIB)),
        (
            {
                "proc/self/cgroup": "0::/",
                "sys/fs/cgroup/memory.max": 5 * MIB,
                "sys/fs/cgroup/memory.current": 4 * MIB,
                "sys/fs/cgroup/memory.stat": f"anon 1\ninactive_file {MIB}",
            },
            Memory(limit=5 * MIB, left=2 * MIB),
        ),
        (
            {
                "proc/self/cgroup": "0::/",
                "sys/fs/cgroup/memory.max": 5 * MIB,
                "sys/fs/cgroup/memory.current": 5 * MIB,
                "sys/fs/cgroup/memory.stat": f"shmem {MIB}\nactive_file {2 * MIB}\nslab_reclaimable {MIB}",
            },
            Memory(limit=5 * MIB, left=3 * MIB),
        ),
        (
            {
                "proc/self/cgroup": "0::/pod/worker",
                "sys/fs/cgroup/pod/worker/memory.max": "max",
                "sys/fs/cgroup/pod/memory.max": 3 * MIB,
                "sys/fs/cgroup/pod/memory.current": 2 * MIB,
                "sys/fs/cgroup/pod/memory.stat": "inactive_file 0",
            },
            Memory(limit=3 * MIB, left=MIB),
        ),
        (
            {
                "proc/self/cgroup": "9:cpu,cpuacct:/pod\n4:memory:/pod",
                "sys/fs/cgroup/memory/memory.limit_in_bytes": 6 * MIB,
                "sys/fs/cgroup/memory/memory.usage_in_bytes": 5 * MIB,
                "sys/fs/cgroup/memory/memory.stat": f"total_inactive_file 0\ntotal_active_file {MIB}",
            },
            Memory(limit=6 * MIB, left=2 * MIB),
        ),
        (
            {
                "proc/self/cgroup": "4:memory:/pod",
                "sys/fs/cgroup/memory/memory.limit_in_bytes": 6 * MIB,
                "sys/fs/cgroup/memory/memory.usage_in_bytes": 6 * MIB,
                "sys/fs/cgroup/memory/memory.kmem.usage_in_bytes": 3 * MIB,
                "sys/fs/cgroup/memory/memory.stat": f"hierarchical_memory_limit {6 * MIB}",
            },
            Memory(limit=6 * MIB, left=3 * MIB),
        ),
        (
            {
                "proc/self/cgroup": "4:memory:/pod/worker",
                "sys/fs/cgroup/memory/memory.limit_in_bytes": 1 << 62,
                "sys/fs/cgroup/memory/memory.usage_in_bytes": 2 * MIB,
                "sys/fs/cgroup/memory/memory.stat": f"hierarchical_memory_limit {3 * MIB}",
            },
            Memory(limit=3 * MIB, left=MIB),
        ),
    ],
    ids=["machine", "container", "files in use", "limit above", "first version", "dentries", "hidden parent"],
)
def test_free_memory_follows_the_tightest_limit(tmp_path: Path, files: dict[str, object], memory: Memory):
    """Cached files don't count as used, because the system drops them first."""
    write_system_files(tmp_path, files)

    assert read_memory(tmp_path) == memory


def test_memory_of_this_system_can_be_read():
    """The other tests use files like those of a real system."""
    memory = read_memory()

    assert 0 < memory.left <= memory.limit
    assert read_resident(os.getpgid(0)) > MIB
