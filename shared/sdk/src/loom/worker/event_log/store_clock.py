"""The time of the event store, as the owner of an execution estimates it."""

from __future__ import annotations

import asyncio

from loom.ids import Instant
from loom.kernel import calls as c


class StoreClock:
    """A clock that runs from the time of a claim. Deadlines in the log use the store's time, not this machine's."""

    def __init__(self, claimed: c.Claimed) -> None:
        self._loop = asyncio.get_running_loop()
        self._offset_ms = claimed.lease_until - claimed.ttl_ms - round(self._loop.time() * 1000)

    def now(self) -> Instant:
        """Return the time. It never goes back, even if this machine's clock is set."""
        return Instant(round(self._loop.time() * 1000) + self._offset_ms)
