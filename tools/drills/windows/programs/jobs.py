"""Jobs with a process of their own, which end in different ways."""

import os
import re
import subprocess
import sys
import time
from pathlib import Path

import beating

import loom

ONCE = loom.Retry(1)


@loom.job(process=True, timeout=60)
def name_worker() -> int:
    """Return the process id of the worker."""
    return os.getppid()


@loom.job(process=True, timeout=2, retry=ONCE)
def hang() -> None:
    """Sleep until the timeout, and clean up."""
    try:
        time.sleep(600)
    finally:
        Path("cleaned").touch()


@loom.job(process=True, timeout=6, retry=ONCE)
def keep_gil() -> None:
    """Start a child, and compute for ever."""
    subprocess.Popen([sys.executable, "beating.py", "grandchild"])
    re.match("(a+)+$", "a" * 60 + "b")


@loom.job(process=True, retry=ONCE)
def crash() -> None:
    """End the process."""
    os._exit(7)


@loom.job(process=True, timeout=600)
def beat() -> None:
    """Run until the worker is killed."""
    beating.beat("orphan")
