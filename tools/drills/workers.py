"""The worker processes of a drill."""

from __future__ import annotations

import asyncio
import os
import signal
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.fixtures.cli.processes import environ
from tests.fixtures.paths import ROOT
from tests.fixtures.replicas import Process


@dataclass(slots=True, kw_only=True)
class Worker(Process):
    """A process that runs `python -m PROGRAM WORDS`, with these `variables` instead of the user's settings of Loom."""

    program: str
    words: Sequence[object]
    variables: Mapping[str, str]

    def start(self) -> None:
        self.run(["-m", self.program, *map(str, self.words)], environ(PYTHONPATH=str(ROOT), **self.variables))

    def restart(self) -> None:
        """Kill the process if it runs, and start another."""
        self.kill()
        self.start()

    @property
    def was_killed(self) -> bool:
        return self.process is not None and self.process.poll() == -signal.SIGKILL

    def has_frozen(self) -> bool:
        """Return whether the process has stopped since the last call."""
        try:
            return os.waitid(os.P_PID, self.pid, os.WSTOPPED | os.WNOHANG) is not None
        except ChildProcessError:  # it has ended
            return False

    def thaw_after(self, seconds: float) -> None:
        """Let the running loop continue this process later, but not one that has replaced it."""
        assert self.process is not None
        asyncio.get_running_loop().call_later(seconds, self.process.send_signal, signal.SIGCONT)


@contextmanager
def running_workers(
    folder: Path, program: str, *words: Sequence[object], start: bool = True, variables: Mapping[str, str] = {}
) -> Iterator[list[Worker]]:
    """Yield a worker for each sequence of words, with its log in `folder`. Kill them all at the end.

    Without `start` the caller starts them.
    """
    workers = [
        Worker(name=f"worker-{nth}", log=folder / f"worker-{nth}.log", program=program, words=own, variables=variables)
        for nth, own in enumerate(words, 1)
    ]
    with ExitStack() as opened:
        for worker in workers:
            opened.callback(worker.kill)
            if start:
                worker.start()
        yield workers
