"""The retries of a run's transfers to and from the bucket of large values."""

from __future__ import annotations

import asyncio
import logging
import math
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from random import Random
from typing import TypeVar

from loom.errors import StoreUnavailable, UnsupportedValue
from loom.ids import Credential
from loom.kernel.model.backoff import full_jitter_ms

BACKOFF_CAP_MS = 6_000
LAST_CHANCE_S = 1.0  # for a transfer that begins after the drain limit
REPLAY_S = 300.0  # of an outage during a replay; then the execution blocks, and frees its place
WARN_EVERY = 20  # attempts, which is about a minute

A = TypeVar("A")

logger = logging.getLogger("loom.worker.run")


class BucketRetries:
    """Repeats transfers while the run owns its execution, because the run may have the only copy of a step's result.

    `errors`: further exceptions that mean an outage.
    """

    def __init__(
        self, own: Credential, rng: Random, check_owned: Callable[[], object], *errors: type[Exception]
    ) -> None:
        self._own = own
        self._rng = rng
        self._check_owned = check_owned
        self._errors: tuple[type[Exception], ...] = (StoreUnavailable, *errors)
        self._outage_max_s = math.inf
        self._stop_at: float | None = None
        self._limits: set[asyncio.Timeout] = set()  # of the transfers under way

    def stop_after(self, seconds: float) -> None:
        """Give up after `seconds`, even during a transfer, so that the run can record the failure before the exit."""
        if self._stop_at is None:
            self._stop_at = asyncio.get_running_loop().time() + seconds
            for limit in self._limits:
                limit.reschedule(self._stop_at)

    @contextmanager
    def replaying(self) -> Iterator[None]:
        """Give up sooner during this block, in which no step has run yet."""
        self._outage_max_s = REPLAY_S
        try:
            yield
        finally:
            self._outage_max_s = math.inf

    async def persist(self, act: Callable[[], Awaitable[A]]) -> A:
        """Call `act` until it works. Raises OwnershipLost.

        When the time is up, raises StoreUnavailable if the worker stops, and UnsupportedValue during a replay.
        """
        soon = asyncio.get_running_loop().time() + LAST_CHANCE_S
        limit = asyncio.timeout_at(None if self._stop_at is None else max(self._stop_at, soon))
        try:
            async with limit:
                self._limits.add(limit)
                return await self._repeat(act)
        except TimeoutError:
            raise StoreUnavailable(
                "the worker has stopped while it waited for the bucket of large values", failed_part="bucket"
            ) from None
        finally:
            self._limits.discard(limit)

    async def _repeat(self, act: Callable[[], Awaitable[A]]) -> A:
        loop, attempt = asyncio.get_running_loop(), 0
        give_up_at = loop.time() + self._outage_max_s
        while True:
            try:
                return await act()
            except self._errors as error:
                self._check_owned()
                if loop.time() >= give_up_at:
                    raise UnsupportedValue(f"{error}: repair it, and resume the execution") from error
                if attempt % WARN_EVERY == 0:
                    logger.warning("%s waits for a large value, and keeps trying: %s", self._own, error)
            await asyncio.sleep(full_jitter_ms(attempt, self._rng, cap_ms=BACKOFF_CAP_MS) / 1000)
            attempt += 1
