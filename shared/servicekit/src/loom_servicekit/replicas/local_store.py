"""The event store as a shard's supervisor and timers see it."""

from __future__ import annotations

from typing import TypeVar

from loom.errors import NotFound, StoreUnavailable
from loom.kernel.calls import Call
from loom.stores.event_store import EventStore
from loom_servicekit.database.tables import is_elsewhere

A = TypeVar("A")


class LocalStore:
    """An `EventStore` in which the executions of other shards don't exist.

    A split leaves hints and timers for them. Retries would delay all others, and their own shard's sweeps find them.
    """

    def __init__(self, store: EventStore) -> None:
        self._store = store

    async def ask(self, call: Call[A]) -> A:
        try:
            return await self._store.ask(call)
        except StoreUnavailable as error:
            if is_elsewhere(error):
                raise NotFound(error.detail) from error
            raise
