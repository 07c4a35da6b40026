"""`loom run --workers N` runs N copies of its own command, because one Python process only uses one core.

The parent stops a copy by closing the copy's standard input, which the system also does if the parent is killed. It
passes no signal on. Ctrl-C and systemd signal every process themselves, and a second signal would cut the drain short.
"""

from __future__ import annotations

import asyncio
import os
import signal
import sys
import threading
from contextlib import suppress
from dataclasses import dataclass, field

from loom import system
from loom.threads import start_thread
from loom.worker.step_processes.keeper import forget_live_gauges
from loom_cli.exits import Exit
from loom_cli.frame.output import Output

VARIABLE = "LOOM_WORKER_COPY"
"""The environment variable with the number of a copy, from 1."""

LOOK_S = 0.1  # between a copy's checks whether it must stop
FIRST_DELAY_S = 1.0  # before a copy is replaced; it doubles while copies keep dying
DELAY_MAX_S = 30.0
STEADY_S = 30.0  # a copy that has lived so long has started well, whatever ends it
GRACE_S = 15.0  # after the drain time, a copy that still runs is killed


def is_copy() -> bool:
    """Return whether this process is a copy that hasn't begun its work yet."""
    return VARIABLE in os.environ


@dataclass(frozen=True, slots=True)
class Copy:
    """A copy's view of its parent."""

    number: int
    dismissed: threading.Event = field(default_factory=threading.Event)

    async def await_dismissal(self) -> None:
        """Wait until the parent wants this copy to stop, or has died."""
        while not self.dismissed.is_set():  # noqa: ASYNC110 - the event is set before any loop may exist
            await asyncio.sleep(LOOK_S)


def open_copy() -> Copy | None:
    """Return this process as a copy, or None. Programs that its steps start get neither the variable nor the pipe."""
    number = os.environ.pop(VARIABLE, None)
    if number is None:
        return None
    copy = Copy(int(number))
    pipe = os.dup(0)
    with open(os.devnull, "rb") as nothing:
        os.dup2(nothing.fileno(), 0)

    def watch() -> None:
        os.read(pipe, 1)
        copy.dismissed.set()

    start_thread(watch, "loom-parent")
    return copy


class Copies:
    """Keeps `count` copies running until SIGTERM or SIGINT. A second signal kills them."""

    def __init__(self, count: int, drain_s: float, output: Output) -> None:
        self._count = count
        self._drain_s = drain_s
        self._output = output
        self._running: dict[int, asyncio.subprocess.Process] = {}
        self._stopping = asyncio.Event()
        self._failed_starts: set[int] = set()  # the numbers of the copies whose first start has failed
        self._exit = Exit.COMPLETED

    async def run(self) -> Exit:
        """Return the exit code, once all copies have ended."""
        loop = asyncio.get_running_loop()
        for number in system.STOP_SIGNALS:
            signal.signal(number, lambda *_: loop.call_soon_threadsafe(self._on_signal))
        await asyncio.gather(*map(self._keep, range(1, self._count + 1)))
        return self._exit

    async def _keep(self, number: int) -> None:
        """Run the copy with this number, and replace it whenever it dies."""
        clock = asyncio.get_running_loop().time
        delay_s = FIRST_DELAY_S
        is_first = True
        while not self._stopping.is_set():
            began_at = clock()
            code = await self._run_copy(number)
            if self._stopping.is_set():
                # A signal to all processes may reach a copy that is still importing, and has no work yet.
                if code not in (0, -signal.SIGTERM, -signal.SIGINT) and self._exit is Exit.COMPLETED:
                    self._exit = Exit.FAILED
                return
            if clock() - began_at >= STEADY_S:
                delay_s = FIRST_DELAY_S
            elif is_first and code > 0:
                self._failed_starts.add(number)
            is_first = False
            if len(self._failed_starts) == self._count:
                # The code or an option is wrong. Whoever has started this command must hear of that.
                self._exit = Exit.USAGE if code == Exit.USAGE else Exit.FAILED
                self._stop()
                return
            self._output.warn(f"worker {number} {_describe_end(code)}; another one will start in {delay_s:g} s")
            with suppress(TimeoutError):
                await asyncio.wait_for(self._stopping.wait(), delay_s)
            delay_s = min(2 * delay_s, DELAY_MAX_S)

    async def _run_copy(self, number: int) -> int:
        """Return the copy's exit code, which is negative after a signal."""
        environ = os.environ | {VARIABLE: str(number)}
        try:
            copy = await asyncio.create_subprocess_exec(
                sys.executable, *sys.orig_argv[1:], stdin=asyncio.subprocess.PIPE, env=environ
            )
        except OSError as error:  # the system may lack memory or processes for a moment
            self._output.warn(f"worker {number} can't be started: {error}")
            return Exit.FAILED
        self._running[number] = copy
        if self._stopping.is_set():
            self._dismiss(copy)
        try:
            return await copy.wait()
        finally:
            self._dismiss(self._running.pop(number))
            forget_live_gauges(copy.pid)  # or the steps that a dead copy was running would count for ever

    def _on_signal(self) -> None:
        if self._stopping.is_set():
            self._kill()
        else:
            self._stop()

    def _stop(self) -> None:
        self._stopping.set()
        for copy in self._running.values():
            self._dismiss(copy)
        # A copy whose event loop is blocked would never notice.
        asyncio.get_running_loop().call_later(self._drain_s + GRACE_S, self._kill)

    def _dismiss(self, copy: asyncio.subprocess.Process) -> None:
        assert copy.stdin is not None
        copy.stdin.close()

    def _kill(self) -> None:
        for copy in self._running.values():
            with suppress(ProcessLookupError):
                copy.kill()


def _describe_end(code: int) -> str:
    return f"has exited with code {code}" if code >= 0 else f"was killed by signal {-code}"
