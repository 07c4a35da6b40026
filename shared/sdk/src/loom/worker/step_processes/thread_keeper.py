"""The keeper on a system without `fork`: a thread of the worker, which follows the same orders as `keeper.py`.

If the worker dies, the system itself kills the step's process and its descendants.
"""

from __future__ import annotations

import math
import os
import select
import socket
import time
from collections.abc import Sequence
from contextlib import suppress

from loom import system
from loom.worker.step_processes.keeper import GRACE_S, INTERRUPT, forget_live_gauges

LOOK_S = 0.05  # between two looks at the process; Windows can't wait for a process and a socket together

_PROGRAM = """
import sys
sys.path[:] = sys.argv[2:]
from loom.worker.step_processes.child import serve
serve(int(sys.argv[1]))
"""


class ThreadKeeper:
    """Starts a step's process with Python's `flags`. The thread that calls `wait` then keeps that process."""

    def __init__(self, flags: Sequence[str], orders: socket.socket, calls: socket.socket, path: Sequence[str]) -> None:
        arguments = [*flags, "-P", "-c", _PROGRAM, str(calls.fileno()), *path]
        self._process, self._family = system.start_family(arguments, calls, os.environ)
        self._orders = orders.dup()
        self.pid = self._process.pid

    def kill(self) -> None:
        """Kill the step's process and its descendants."""
        self._family.kill()

    def wait(self) -> None:
        """Follow the orders until the process has ended, kill what is left, and send the exit code if there is one."""
        with self._orders:
            code = self._watch()
            self.kill()
            self._process.wait()
            forget_live_gauges(self.pid)
            with suppress(OSError):  # no order is left, or the worker has closed its socket
                if code is not None:
                    self._orders.send(str(code).encode())
                # An unread order would turn the close into a reset, which loses the code.
                self._orders.setblocking(False)
                self._orders.recv(512)

    def _watch(self) -> int | None:
        """Return the exit code of the step's process, or None if the process must be killed."""
        kill_at = math.inf
        while self._process.poll() is None and time.monotonic() < kill_at:
            readable, _, _ = select.select([self._orders], [], [], LOOK_S)
            if readable:
                order = self._read_order()
                if not order:
                    break
                if order == INTERRUPT:
                    self._family.stop()
                kill_at = min(kill_at, time.monotonic() + GRACE_S)
        return self._process.returncode

    def _read_order(self) -> bytes:
        try:
            return self._orders.recv(1)
        except OSError:  # the worker has closed its socket
            return b""
