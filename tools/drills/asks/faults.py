"""The workers of the drill, and the faults that they and the event stores suffer."""

from __future__ import annotations

import asyncio
import os
import signal
import subprocess
import sys
from collections import Counter
from contextlib import suppress
from itertools import cycle
from types import ModuleType

from tests.fixtures.cli.processes import environ
from tests.fixtures.paths import ROOT
from tests.fixtures.stack import Stack
from tools.drills.asks import worker

FROZEN_S = 2 * worker.LEASE_MS / 1000


class Faults:
    """Two workers of this `program`, which run until `close`. `counts` has the number of each kind of fault so far."""

    def __init__(self, stack: Stack, program: ModuleType = worker) -> None:
        self.counts: Counter[str] = Counter()
        self._stack = stack
        self._program = program
        self._workers = [self._start_worker(), self._start_worker()]
        self._turns = cycle((0, 1))

    def _start_worker(self) -> subprocess.Popen[bytes]:
        with (self._stack.folder / "workers.log").open("ab") as log:
            words = [sys.executable, "-m", self._program.__name__, self._stack.url]
            return subprocess.Popen(words, cwd=ROOT, env=environ(), stderr=log)

    async def kill(self) -> None:
        """Kill a worker and an event store, and start both again."""
        turn = next(self._turns)
        replica, process = self._stack.of("event-store")[turn], self._workers[turn]
        self._workers[turn] = self._start_worker()
        process.kill()
        for act in (process.wait, replica.kill, replica.start, replica.await_ready):
            await asyncio.to_thread(act)
        self.counts.update(("workers killed", "event stores killed"))

    async def thaw_forever(self) -> None:
        """Continue each worker that has stopped itself, once it has lost its executions."""
        while True:
            await asyncio.sleep(0.1)
            for process in list(self._workers):
                with suppress(ChildProcessError):
                    if os.waitid(os.P_PID, process.pid, os.WSTOPPED | os.WNOHANG):  # noqa: ASYNC222 - never waits
                        asyncio.get_running_loop().call_later(FROZEN_S, process.send_signal, signal.SIGCONT)
                        self.counts["workers frozen before a reply"] += 1

    def close(self) -> None:
        """Kill the workers."""
        for process in self._workers:
            process.kill()
            process.wait()
