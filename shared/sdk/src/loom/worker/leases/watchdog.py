"""The watchdog for a worker's event loop. It runs on the thread that renews the leases.

Blocking code in a workflow function or an async step stops every execution of its worker. After a second the watchdog
logs which code it is. After half a lease it stops all renewals, so that other workers can take over.
"""

from __future__ import annotations

import asyncio
import logging
import sys
import threading
import traceback
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from types import FrameType

from loom import debuggers
from loom.ids import Credential, ExecutionRef, Incarnation
from loom.worker.attempts.attempts import run_attempt
from loom.worker.leases.process import OwnProcess
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.step_calls.output import divert_unread_output

TICK_S = 0.25
NAMED_AFTER_S = 1.0
FRAMES_SHOWN = 15  # of the stack; a framework may have a hundred

ReleaseAll = Callable[[Mapping[Incarnation, str]], Awaitable[None]]
"""Releases all executions of the worker. The argument maps incarnations to the failure to record for them."""

logger = logging.getLogger("loom.worker.watchdog")


@dataclass(frozen=True, slots=True, kw_only=True)
class Culprit:
    """The code that blocks a loop, and its execution, or None if that isn't known."""

    execution: ExecutionRef | Credential | None
    code: str

    def __str__(self) -> str:
        return self.code if self.execution is None else f"{self.code} of {self.execution.execution_id}"


class Watchdog:
    """Checks whether the loop on which it was created still responds.

    If the worker has a process of its own, `process`, the watchdog ends it when the loop is blocked for too long.
    """

    def __init__(self, lease_ms: int, process: OwnProcess | None) -> None:
        self.is_responsive = asyncio.Event()  # cleared while the loop has been blocked for half a lease
        self._silent_s = 0.0  # since the loop's last response; counted in ticks, so a suspended process isn't blocked
        self._lease_s = lease_ms / 1000
        self._tick_s = min(TICK_S, self._lease_s / 8)
        self._process = process
        self._loop = asyncio.get_running_loop()
        self._thread = threading.get_ident()
        self._is_named = False

    async def watch(self, release_all: ReleaseAll) -> None:
        """Watch until cancelled. Call this on another thread's loop, the one that waits for `is_responsive`."""
        self.is_responsive.set()
        try:
            await self._watch(release_all)
        finally:
            if self._process:
                self._process.stop_watching()

    async def _watch(self, release_all: ReleaseAll) -> None:
        while True:
            self._loop.call_soon_threadsafe(self._on_response)
            await asyncio.sleep(self._tick_s)
            if debuggers.notice_stop():
                # Another worker would take over, and repeat the step that the user is looking at.
                self._silent_s = 0.0
                if self._process:
                    self._loop.call_soon_threadsafe(self._process.restore_interrupt)
            else:
                self._silent_s += self._tick_s
            if self._process:
                divert_unread_output()
            self._check_loop()
            if self._process and (reason := self._process.why_end(self._silent_s, self._tick_s)):
                await self._end(self._process, reason, release_all)

    def _check_loop(self) -> None:
        if self._silent_s > self._lease_s / 2:
            self.is_responsive.clear()
        else:
            self.is_responsive.set()
        if self._silent_s >= NAMED_AFTER_S and not self._is_named:
            self._is_named = True
            culprit, stack = self._inspect_loop()
            logger.error("%s blocks the worker's event loop; %s\n%s", culprit, _advise(), stack)

    async def _end(self, process: OwnProcess, reason: str, release_all: ReleaseAll) -> None:
        """End the process and release its executions, so that other workers can claim them at once.

        If the loop was blocked for a whole lease, the execution that blocked it gets a failure. If that execution isn't
        known, none is released: all leases expire, which counts as a failed claim for each.
        """
        culprit, stack = self._inspect_loop()
        if self._silent_s < self._lease_s:
            await release_all({})
        elif culprit.execution is not None:
            failure = f"{culprit.code} blocked its worker for {self._silent_s:.1f} s; {_advise()}"
            await release_all({culprit.execution.incarnation: failure})
        process.end(reason, culprit, stack)

    def _on_response(self) -> None:
        if self._is_named:
            logger.warning("the worker's event loop responds again after %.1f s", self._silent_s)
        self._is_named = False
        self._silent_s = 0.0

    def _inspect_loop(self) -> tuple[Culprit, str]:
        """Return the code that the loop is running now, and the innermost frames of its stack."""
        frame = sys._current_frames()[self._thread]
        return _locate_culprit(frame), "".join(traceback.format_stack(frame, FRAMES_SHOWN)).rstrip()


def _advise() -> str:
    if debuggers.is_at_prompt():
        return f"remove the breakpoint, or set {debuggers.SETTING}=1, so that the worker waits for the debugger"
    return "move blocking code into a sync step, or into one with `process=True` if it computes or holds the GIL"


def _locate_culprit(frame: FrameType | None) -> Culprit:
    while frame is not None:
        if frame.f_code is WorkflowInstance.run.__code__:
            return Culprit(execution=frame.f_locals["self"].context.execution, code="the workflow function")
        if frame.f_code is run_attempt.__code__ and (caller := frame.f_back) is not None:
            own = getattr(caller.f_locals.get("self"), "credential", None)  # a step's key may be another execution's
            return Culprit(execution=own, code=f"step {frame.f_locals['step'].name}")
        frame = frame.f_back
    return Culprit(execution=None, code="the worker's own code")
