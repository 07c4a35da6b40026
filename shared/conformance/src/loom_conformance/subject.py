"""Subject of a conformance run: a store, its clock, and what else the cases may use."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from loom.clock import ManualClock
from loom.kernel.model.hints import Envelope
from loom.stores.event_store import EventStore, TestHook
from loom.stores.timer_store import TimerStore


class NotReachable(Exception):
    """The subject lacks something that the case needs, such as a test hook. The case neither passed nor failed."""


@dataclass(frozen=True, slots=True)
class Subject:
    """An event store under test. Only `name` and `store` are required; without the others some cases are not reachable.

    - `clock`: the store's own clock, if tests can move that clock. Without `clock`, cases really wait.
    - `hook`: the store's test hook.
    - `timers`: a timer store that reads the same clock.
    - `reopen`: closes the store and opens the same data again, as after a restart.
    - `traced`: True if a caller's trace context reaches the store.
    - `read_hints`: returns every hint written so far for the store's executions, relayed or not.
    """

    name: str
    store: EventStore
    clock: ManualClock | None = None
    hook: TestHook | None = None
    timers: TimerStore | None = None
    reopen: Callable[[], Awaitable[EventStore]] | None = None
    traced: bool = False
    read_hints: Callable[[], Awaitable[tuple[Envelope, ...]]] | None = None

    async def pass_time(self, ms: int) -> None:
        """Let `ms` milliseconds pass on the store's clock."""
        if self.clock is None:
            await asyncio.sleep(ms / 1000)
        else:
            self.clock.advance(ms)
