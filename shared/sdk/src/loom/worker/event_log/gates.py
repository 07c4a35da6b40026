"""The feature gates that a worker knows to be on. While a gate is off, an older event store may get any call."""

from __future__ import annotations

import asyncio
import math

from loom.kernel import calls as c
from loom.kernel.model.gates import REPLAY_5, REPLAY_7, REPLAY_8, REPLAY_9, REPLAY_10, REPLAY_11
from loom.stores.event_store import EventStore

REFRESH_S = 60.0


class Gates:
    """The gates as last read. A worker may outlive an upgrade, or a return to the version before."""

    def __init__(self, store: EventStore) -> None:
        self.has_replay_5 = self.has_replay_7 = self.has_replay_8 = self.has_replay_9 = self.has_replay_10 = False
        self.has_replay_11 = False
        self._store = store
        self._read_at = -math.inf

    def update(self, info: c.StoreInfo) -> None:
        """Remember the gates in a response of the store."""
        self.has_replay_5 = REPLAY_5 in info.features
        self.has_replay_7 = self.has_replay_5 and REPLAY_7 in info.features
        self.has_replay_8 = self.has_replay_7 and REPLAY_8 in info.features
        self.has_replay_9 = self.has_replay_8 and REPLAY_9 in info.features
        self.has_replay_10 = self.has_replay_9 and REPLAY_10 in info.features
        self.has_replay_11 = REPLAY_11 in info.features
        self._read_at = asyncio.get_running_loop().time()

    def forget(self) -> None:
        """Assume an older store until the next refresh. Call this if the store rejects a call that needs a gate."""
        self.has_replay_5 = self.has_replay_7 = self.has_replay_8 = self.has_replay_9 = self.has_replay_10 = False
        self.has_replay_11 = False
        self._read_at = asyncio.get_running_loop().time()

    async def refresh(self) -> None:
        """Read the gates again if one was off a while ago. Raises the store's errors."""
        has_all = self.has_replay_10 and self.has_replay_11
        if not has_all and asyncio.get_running_loop().time() >= self._read_at + REFRESH_S:
            self.update(await self._store.ask(c.ReadStore()))
