"""Loops in the background: a step that runs regularly, and at once when woken."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable
from random import Random

from loom.errors import LoomError
from loom.kernel.model.backoff import CAP_MS, full_jitter_ms
from loom_servicekit.background.waiting import Waiter, wait_for_event

log = logging.getLogger(__name__)

Step = Callable[[], Awaitable[int | None]]
"""Runs one round. Returns the milliseconds until the next one: 0 if there is more to do, None for the usual time."""

JITTER = 0.1
STARTING_MS = 1_000
STOP_MS = 10_000
UNREADY_FAILURES = 3


class Loop:
    """A background that runs `step` every `every_ms`, give or take a tenth, and at once when woken. Logs its failures.

    After failures the delay grows up to `cap_ms`, and waking the loop doesn't shorten it. Until its first success,
    it begins at STARTING_MS however rare the rounds are, because processes start in any order. On stop, the current
    round has `stop_ms` to finish. The first round begins after `first_ms`.
    """

    def __init__(
        self,
        name: str,
        step: Step,
        *,
        every_ms: int,
        first_ms: int = 0,
        cap_ms: int = CAP_MS,
        stop_ms: int = STOP_MS,
        rng: Random | None = None,
        waiter: Waiter = wait_for_event,
    ) -> None:
        self._name = name
        self.step = step
        self._every_ms = every_ms
        self._first_ms = first_ms
        self._cap_ms = cap_ms
        self._stop_ms = stop_ms
        self._rng = rng or Random()
        self._waiter = waiter
        self._woken = asyncio.Event()
        self._stopping = asyncio.Event()
        self._ended = asyncio.Condition()
        self._task: asyncio.Task[None] | None = None
        self._failures = 0
        self._failure: Exception | None = None
        self.rounds = 0

    async def start(self) -> None:
        self._task = asyncio.create_task(self._run(), name=self._name)

    async def stop(self) -> None:
        """Start no further round. Cancel the current one if it doesn't finish in time."""
        self._stopping.set()
        self._woken.set()
        if self._task is None:
            return
        _, late = await asyncio.wait({self._task}, timeout=self._stop_ms / 1000)
        for task in late:
            log.warning("%s: cancelled a round that did not finish within %d ms of the stop", self._name, self._stop_ms)
            task.cancel()
        await asyncio.gather(self._task, return_exceptions=True)

    def wake(self) -> None:
        """Run the next round now, or as soon as the current one has ended."""
        self._woken.set()

    def why_unready(self) -> str | None:
        if self._failures < UNREADY_FAILURES:
            return None
        return f"{self._name}: {self._failures} rounds in a row failed: {self._failure}"

    async def wait_for_rounds(self, rounds: int) -> None:
        """Wait until this many rounds have ended, counted from the start."""
        async with self._ended:
            await self._ended.wait_for(lambda: self.rounds >= rounds)

    async def _run(self) -> None:
        if self._first_ms:
            await self._wait(self._first_ms)
        while not self._stopping.is_set():
            self._woken.clear()
            delay_ms = await self._round()
            async with self._ended:
                self.rounds += 1
                self._ended.notify_all()
            await self._wait(delay_ms)

    async def _round(self) -> int:
        try:
            due_ms = await self.step()
        except Exception as error:
            return self._track_failure(error)
        self._track_success()
        return round(self._every_ms * self._rng.uniform(1 - JITTER, 1 + JITTER)) if due_ms is None else due_ms

    async def _wait(self, delay_ms: int) -> None:
        if delay_ms == 0:
            await asyncio.sleep(0)
        else:
            await self._waiter(self._stopping if self._failures else self._woken, delay_ms)

    def _track_failure(self, error: Exception) -> int:
        self._failures += 1
        self._failure = error
        if self._failures == 1:
            known = isinstance(error, LoomError)
            log.warning("%s: a round failed, retrying: %r", self._name, error, exc_info=None if known else error)
        least_ms = min(self._every_ms, self._cap_ms, STARTING_MS if self._failures > self.rounds else self._cap_ms)
        return least_ms + full_jitter_ms(self._failures, self._rng, cap_ms=self._cap_ms)

    def _track_success(self) -> None:
        if self._failures:
            log.info("%s: works again after %d failed rounds", self._name, self._failures)
        self._failures, self._failure = 0, None
