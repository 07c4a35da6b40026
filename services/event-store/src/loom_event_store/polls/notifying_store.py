"""The event store for other services in the same process."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar

from loom.kernel.calls import Call, Query
from loom.stores.event_store import EventStore

A = TypeVar("A")

OnWrite = Callable[[Any, Any], None]
"""Gets a call that has been committed, and its response."""


class NotifyingStore:
    """An event store that calls `on_write` after each write. The REST routes do the same for calls over HTTP."""

    def __init__(self, store: EventStore) -> None:
        self._store = store
        self.on_write: OnWrite = lambda call, answer: None

    async def ask(self, call: Call[A]) -> A:
        answer = await self._store.ask(call)
        if not isinstance(call, Query):
            self.on_write(call, answer)
        return answer
