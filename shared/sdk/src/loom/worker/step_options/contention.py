"""Conflicts and full pools are routine for a step with a transaction, so one attempt waits and tries again."""

from __future__ import annotations

import asyncio
import time
from random import SystemRandom

from loom.errors import Fatal
from loom.kernel.model.backoff import full_jitter_ms
from loom.outbox.transactions import is_conflict, is_full
from loom.worker.this_step import begin_again, this_step

PATIENCE_S = 60  # after this time the attempt fails, and the retry policy applies
BACKOFF_BASE_MS = 20
BACKOFF_CAP_MS = 1_000


def is_contention(error: Exception, *, has_called: bool, is_metered: bool) -> bool:
    """Return whether the same attempt may try again. `has_called`: the step's function has begun.

    `is_metered`: each call of the function needs a permit or a reservation, which only a new attempt gets.
    """
    if isinstance(error, Fatal):
        return False
    if has_called:
        return is_conflict(error) and not is_metered
    return is_conflict(error) or is_full(error)


class Patience:
    """The backoffs of one attempt. In a sync step, a backoff blocks the thread."""

    def __init__(self, *, is_async: bool) -> None:
        self._is_async = is_async
        self._time = asyncio.get_running_loop().time if is_async else time.monotonic
        self._deadline = self._time() + PATIENCE_S
        self._backoffs = 0

    async def back_off(self) -> bool:
        """Wait before another try. Return False if the time is up, or if the step should end."""
        if self._time() >= self._deadline:
            return False
        backoff_s = (
            full_jitter_ms(self._backoffs, SystemRandom(), base_ms=BACKOFF_BASE_MS, cap_ms=BACKOFF_CAP_MS) / 1000
        )
        self._backoffs += 1
        begin_again(this_step())
        if self._is_async:
            await asyncio.sleep(backoff_s)
        else:
            time.sleep(backoff_s)  # noqa: ASYNC251 - this thread has no event loop
        return this_step().ending is None
