"""The store of `loom.django.client`, which opens at its first call."""

from __future__ import annotations

import asyncio
import sys
import threading
from typing import TypeVar

from loom import system
from loom.client.database_store import DatabaseStore
from loom.client.event_store import HttpEventStore
from loom.django import project
from loom.embedding import embedded
from loom.kernel import calls as c
from loom.stores.event_store import EventStore
from loom.stores.urls import is_database

A = TypeVar("A")


class ProjectStore:
    """Loom's server, Loom in the project's database, or the Loom of a test. Any thread and loop may call it."""

    def __init__(self) -> None:
        self.forget()

    def forget(self) -> None:
        """Open Loom again at the next call. A forked process lacks the parent's threads, and the lock may be taken."""
        self._lock = threading.Lock()
        self._opened: EventStore | None = None

    async def ask(self, call: c.Call[A]) -> A:
        """Raises StoreUnavailable if Loom can't be opened. The next call tries again."""
        if _is_testing():
            from loom.django.local_looms import find_test_loom

            return await find_test_loom().ask(call)
        store = self._opened
        if store is None:
            store = await asyncio.to_thread(self._open_once)
        if isinstance(call, c.ClaimRunnable) and isinstance(store, DatabaseStore):
            # A worker has got this client. It needs long polls, and more than one connection.
            store = await asyncio.to_thread(self._embed_once)
        return await store.ask(call)

    def _open_once(self) -> EventStore:
        with self._lock:
            if self._opened is None:
                url = project.require_loom()
                self._opened = DatabaseStore(url, creates=True) if is_database(url) else HttpEventStore(url)
            return self._opened

    def _embed_once(self) -> EventStore:
        with self._lock:
            if self._opened is None or isinstance(self._opened, DatabaseStore):
                engine = embedded(project.require_loom(), namespace=project.read_namespace())
                engine.start()
                self._opened = engine.client.store
            return self._opened


def _is_testing() -> bool:
    """Return whether Django's runner or pytest-django has called `setup_test_environment`, which leaves this mark."""
    return hasattr(getattr(sys.modules.get("django.test.utils"), "_TestState", None), "saved_data")


STORE = ProjectStore()

system.call_at_fork(after_in_child=STORE.forget)
