"""The stores that a soak runs on, each as the URL for `loom soak`."""

from __future__ import annotations

import os
import signal
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager
from pathlib import Path

from loom.stores.event_store import EventStore
from loom.stores.memory import MemoryEventStore
from loom_event_store.app import build_service
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.process.app import create_app
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.postgres import free_port, running_postgres
from tests.fixtures.replicas import Replica
from tests.fixtures.serving import serve_app


@contextmanager
def serve_memory() -> Iterator[str]:
    """Serve a new store in memory from this process, so that patches of the kernel apply to it. Yields its URL."""
    service = build_service(EventStoreSettings(dev=True), store=MemoryEventStore(), bus=InProcessBus())
    with serve_app(create_app([service])) as url:
        yield url


@asynccontextmanager
async def open_and_die(parent: int) -> AsyncIterator[EventStore]:
    """Open a store in the parent. Kill every other process."""
    if os.getpid() != parent:
        os.kill(os.getpid(), signal.SIGKILL)
    yield MemoryEventStore()


@asynccontextmanager
async def open_stores(folder: Path) -> AsyncIterator[dict[str, str]]:
    """Yield the URLs of a SQLite file, a Postgres database, and event stores over two others, by name."""
    async with AsyncExitStack() as stack:

        def serve(name: str, **storage: str) -> str:
            port = free_port()
            environ = {"LOOM_DEV": "1", "LOOM_PORT": str(port), **storage}
            replica = Replica(name=name, log=folder / f"{name}.log", role="event-store", port=port, environ=environ)
            stack.callback(replica.kill)
            replica.start()
            replica.await_ready()
            return replica.url

        server = stack.enter_context(running_postgres())
        direct, served = [await stack.enter_async_context(migrated_database(server)) for _ in range(2)]
        yield {
            "sqlite": f"sqlite:{folder / 'events.sqlite'}",
            "postgres": direct.application,
            "http-sqlite": serve("http-sqlite", LOOM_DATA=str(folder / "served")),
            "http-postgres": serve("http-postgres", LOOM_DB_URL=served.application),
        }
