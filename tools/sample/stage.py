"""An event store in SQLite with workers, on virtual time, so that a day passes in seconds."""

from __future__ import annotations

import asyncio
from typing import Any, TypeVar

from loom.ids import Instant
from loom.kernel import calls as c
from loom.stores.event_store import EventStore
from loom.testing.sweeps import sweep

A = TypeVar("A")

GATHER_S = 0.05  # changes within this time wake a poll only once


class LoopClock:
    """A clock that follows the running loop from `began_at`. Other threads may read it."""

    def __init__(self, began_at: int) -> None:
        self._loop = asyncio.get_running_loop()
        self._offset = began_at - round(self._loop.time() * 1_000)

    def now(self) -> Instant:
        return Instant(self._offset + round(self._loop.time() * 1_000))

    async def sleep_until(self, at: int) -> None:
        await asyncio.sleep((at - self.now()) / 1_000)


class QuietStore:
    """A store that holds polls and sweeps until something has changed. Otherwise a day would be mostly polls."""

    def __init__(self, store: EventStore) -> None:
        self._store = store
        self._changed = asyncio.Event()
        self.is_closing = False
        self.polls: dict[str, c.ClaimRunnable] = {}  # the last one of each worker that found nothing

    async def ask(self, call: c.Call[A]) -> A:
        changed = self._changed
        found: Any = await self._store.ask(call)
        if isinstance(call, c.ClaimRunnable):
            if call.wait_ms and not found.items and not self.is_closing:
                self.polls[call.owner] = call
                await changed.wait()
        elif _may_wake(call):
            self.notify()
        return found  # type: ignore[no-any-return]

    def notify(self) -> None:
        """Let all polls and the sweep look again."""
        self._changed.set()
        self._changed = asyncio.Event()

    async def sweep_forever(self) -> None:
        """Do the work of the supervisor and of the timers service after each change."""
        while True:
            changed = self._changed
            await sweep(self)
            await changed.wait()
            await asyncio.sleep(GATHER_S)


def _may_wake(call: c.Call[Any]) -> bool:
    if isinstance(call, c.Append):
        return any(event.kind.startswith("EXECUTION_") for event in call.events)
    return not isinstance(call, c.Query | c.Renew | c.RenewBatch | c.SetMeta | c.DescribeWorkflows)
