"""The programs of a system: workers, and clients that carry out orders."""

from __future__ import annotations

import json
import os
import select
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import asdict, dataclass
from pathlib import Path

from tests.fixtures.paths import ROOT
from tools.bench.peers.protocol import MARKS, WORKER, WORKERS, Order, Report
from tools.bench.peers.systems import System

STOP_S = 40
LATE_S = 120  # for a program to start, and for the workflows in flight to end when the time of an order is over


class ProgramEnded(Exception):
    """A program has ended too early. The message contains its log."""


class ProgramHung(Exception):
    """A program hasn't responded in time, and was killed. The message contains its log."""


@dataclass(frozen=True, slots=True)
class Program:
    """A running program whose errors are in `log`."""

    process: subprocess.Popen[str]
    log: Path

    def send(self, order: Order) -> None:
        """Let a client carry out an order."""
        assert self.process.stdin is not None
        self.process.stdin.write(f"{json.dumps(asdict(order))}\n")
        self.process.stdin.flush()

    def receive(self, due_s: float) -> Report:
        """Wait for the client's report on an order of `due_s` seconds."""
        return Report(**json.loads(self.read_line(due_s)))

    def read_line(self, due_s: float = 0) -> str:
        """Wait for a line. Raises ProgramEnded, or ProgramHung if the line is LATE_S later than `due_s`."""
        assert self.process.stdout is not None
        if not select.select([self.process.stdout], [], [], due_s + LATE_S)[0]:
            self.process.kill()
            raise ProgramHung(f"{self.process.args!r} is {LATE_S} s late: {self.log.read_text()[-4000:]}")
        line = self.process.stdout.readline()
        if not line:
            raise ProgramEnded(f"{self.process.args!r} has ended: {self.log.read_text()[-4000:]}")
        return line

    def stop(self) -> None:
        """End a client by the end of its orders, and a worker by SIGTERM."""
        assert self.process.stdin is not None
        with suppress(BrokenPipeError):  # it has ended before it read an order
            self.process.stdin.close()
        if self.process.stdout is None:
            self.process.terminate()
        else:
            self.process.stdout.close()
        try:
            self.process.wait(STOP_S)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()


@dataclass(frozen=True, slots=True, kw_only=True)
class Programs:
    """The running programs of a system. Clients that run the workflows themselves are in both lists."""

    workers: Sequence[Program]
    clients: Sequence[Program]


@contextmanager
def running_programs(system: System, workers: int, marks: Path, log: Path, *, clients: int = 1) -> Iterator[Programs]:
    """Run so many workers and clients. If clients run the workflows themselves, `workers` is their number."""
    shared = {**os.environ, **system.environ, MARKS: str(marks), WORKERS: str(workers), "PYTHONPATH": _find_path()}
    with ExitStack() as opened:
        errors = opened.enter_context(log.open("ab"))

        def run(command: Sequence[str], number: int, output: int) -> Program:
            environ = {**shared, WORKER: str(number)}
            process = subprocess.Popen(
                command, stdin=subprocess.PIPE, stdout=output, stderr=errors, env=environ, text=True
            )
            program = Program(process, log)
            opened.callback(program.stop)
            return program

        if system.worker:
            working = [run(system.worker, number, errors.fileno()) for number in range(workers)]
            yield Programs(workers=working, clients=[run(system.client, 0, subprocess.PIPE) for _ in range(clients)])
        else:
            both = [run(system.client, number, subprocess.PIPE) for number in range(workers)]
            yield Programs(workers=both, clients=both)


def _find_path() -> str:
    """Return the path on which programs find this package, after the one that the caller has set."""
    return os.pathsep.join(filter(None, [os.environ.get("PYTHONPATH"), str(ROOT)]))
