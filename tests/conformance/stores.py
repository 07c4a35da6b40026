"""Event stores for the conformance tests, each with its own clock and with limits that cases can reach."""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import AbstractAsyncContextManager, AsyncExitStack, asynccontextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest.mock import patch

import httpx

from dumps.keeping import restore_sqlite, restored_database
from fixtures.event_stores import DatabaseClock, EventStoreDatabase, migrated_database
from fixtures.over_httpx import OverHttpx
from fixtures.own_tables import tables_of_file
from fixtures.pgbouncer import running_pgbouncer
from fixtures.postgres import running_postgres
from loom.client.event_store import HttpEventStore
from loom.clock import ManualClock
from loom.kernel.hints import Envelope
from loom.kernel.limits import Limits
from loom.stores.event_store import Outbox
from loom.stores.memory import MemoryEventStore
from loom.stores.timer_store import MemoryTimerStore
from loom_cli.database import SCHEMAS
from loom_conformance import Subject
from loom_event_store.app import build_service
from loom_event_store.postgres import frequent
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.settings import EventStoreSettings
from loom_event_store.sqlite.store import SqliteEventStore
from loom_servicekit.app import create_app
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.bus.port import PublishResult
from loom_servicekit.migrations import APPLICATION, migrate
from loom_servicekit.postgres import open_pool
from loom_servicekit.storage import tables_in
from loom_timers.schema import SCHEMA as TIMERS
from loom_timers.store import SqlTimerStore

LIMITS = Limits(log_events=900, log_reserved=100, inbox_waiting=50, children_open=320)
EVERYTHING = 10**6
"""More rows than any run leaves in an outbox."""


def memory_subject() -> Subject:
    """Return a new store in memory."""
    clock = ManualClock()
    store = MemoryEventStore(clock, limits=LIMITS)
    return Subject(
        name="memory",
        store=store,
        clock=clock,
        hook=store,
        timers=MemoryTimerStore(clock),
        traced=True,
        read_hints=make_outbox_reader(store),
    )


@asynccontextmanager
async def memory(folder: Path) -> AsyncIterator[Subject]:
    """Yield the store in memory."""
    yield memory_subject()


@asynccontextmanager
async def sqlite(folder: Path, began_at: int | None = None) -> AsyncIterator[Subject]:
    """Yield a SQLite store. `reopen` opens the file again. `began_at` sets its clock, for a file of an earlier time."""
    clock = ManualClock() if began_at is None else ManualClock(began_at)
    opened: list[SqliteEventStore] = []

    def open_store() -> SqliteEventStore:
        opened.append(SqliteEventStore.open(folder / "events.sqlite", clock=clock, limits=LIMITS))
        return opened[-1]

    async def reopen() -> SqliteEventStore:
        return open_store()

    store = open_store()
    try:
        with tables_of_file(folder / "timers.sqlite", TIMERS, clock) as tables:
            yield Subject(
                name="sqlite",
                store=store,
                clock=clock,
                hook=store,
                timers=SqlTimerStore(tables),
                reopen=reopen,
                traced=True,
                read_hints=make_outbox_reader(store),
            )
    finally:
        for each in opened:
            each.close()


@asynccontextmanager
async def over_http(name: str, behind: Subject) -> AsyncIterator[Subject]:
    """Yield a client of the event-store service over this store. Hook, clock and timers are used directly."""
    bus = RecordingBus()

    async def read_hints() -> tuple[Envelope, ...]:
        """Return the hints in the outbox and those published. A hint that is just being published occurs twice."""
        assert behind.read_hints is not None
        return (*await behind.read_hints(), *bus.published)

    async with AsyncExitStack() as stack:

        async def serve(store: Any) -> HttpEventStore:
            return await stack.enter_async_context(serve_store(store, bus))

        async def reopen() -> HttpEventStore:
            return await serve(await behind.reopen() if behind.reopen else behind.store)

        yield replace(behind, name=name, store=await serve(behind.store), reopen=reopen, read_hints=read_hints)


class RecordingBus(InProcessBus):
    """Keeps everything that is published."""

    def __init__(self) -> None:
        super().__init__()
        self.published: list[Envelope] = []

    async def publish(self, envelopes: Sequence[Envelope], *, within_s: float) -> tuple[PublishResult, ...]:
        self.published += envelopes
        return await super().publish(envelopes, within_s=within_s)


def make_outbox_reader(store: Outbox) -> Callable[[], Awaitable[tuple[Envelope, ...]]]:
    """Return a function that reads the whole outbox."""

    async def read_hints() -> tuple[Envelope, ...]:
        return tuple(envelope for _, envelope in await store.read_outbox(0, EVERYTHING))

    return read_hints


@asynccontextmanager
async def serve_store(store: Any, bus: InProcessBus | None = None) -> AsyncIterator[HttpEventStore]:
    """Yield a client of the event-store service over `store`, connected without a network."""
    service = build_service(EventStoreSettings(dev=True, limits=LIMITS), store=store, bus=bus or InProcessBus())
    app = create_app([service])
    async with app.router.lifespan_context(app):
        client = HttpEventStore("http://loom", transport=OverHttpx(httpx.ASGITransport(app)), attempts=1)
        try:
            yield client
        finally:
            await client.close()


@asynccontextmanager
async def postgres(folder: Path) -> AsyncIterator[Subject]:
    """Yield a store on its own Postgres server. `reopen` opens new connections. Only the hook writes as the owner."""
    with running_postgres() as server:
        async with migrated_database(server) as database, on_postgres("postgres", database) as subject:
            yield subject


@asynccontextmanager
async def on_postgres(name: str, database: EventStoreDatabase, **options: Any) -> AsyncIterator[Subject]:
    """Yield a store on this database."""
    clock = DatabaseClock(database.owner)
    opened: list[PostgresEventStore] = []

    async def open_store(url: str = database.application, **given: Any) -> PostgresEventStore:
        opened.append(await PostgresEventStore.open(url, size=4, limits=LIMITS, **given))
        return opened[-1]

    pool = await open_pool(database.application, size=2, **options)
    timers = SqlTimerStore(tables_in(pool, TIMERS))
    try:
        store, hook = await open_store(**options), await open_store(database.owner)
        yield Subject(
            name=name,
            store=store,
            clock=clock,
            hook=hook,
            timers=timers,
            reopen=lambda: open_store(**options),
            traced=True,
            read_hints=make_outbox_reader(store),
        )
    finally:
        for each in opened:
            await each.close()
        await pool.close()
        clock.close()


@asynccontextmanager
async def upgraded_postgres(dump: Path) -> AsyncIterator[Subject]:
    """Yield a store on a database dump of an earlier release, after `loom migrate`."""
    with running_postgres() as server:
        async with restored_database(server, dump) as name:
            owner = server.database_url(name)
            await migrate(owner, SCHEMAS)
            database = EventStoreDatabase(owner, server.database_url(name, APPLICATION), name)
            async with on_postgres(f"postgres from {dump.stem}", database) as subject:
                yield subject


@asynccontextmanager
async def upgraded_sqlite(dump: Path, folder: Path) -> AsyncIterator[Subject]:
    """Yield a store on a SQLite dump of an earlier release."""
    seen_at = restore_sqlite(dump, folder / "events.sqlite")
    async with sqlite(folder, began_at=seen_at) as subject:
        yield replace(subject, name=f"sqlite from {dump.stem}")


@asynccontextmanager
async def behind_pgbouncer(name: str, isolation: str) -> AsyncIterator[Subject]:
    """Yield a store behind pgbouncer with two connections, on a server with another default isolation level."""
    with running_postgres() as server, running_pgbouncer(server, APPLICATION, size=2) as pooler:
        async with migrated_database(server) as database:
            await server.set_isolation(database.name, isolation)
            behind = replace(database, application=f"{pooler}/{database.name}")
            async with on_postgres(name, behind, pooler="transaction") as subject:
                yield subject


@asynccontextmanager
async def postgres_pgbouncer(folder: Path) -> AsyncIterator[Subject]:
    """Yield a store whose server defaults to REPEATABLE READ, which its role must override.

    It makes each call with the statement that calls share, as if others were waiting, too. Calls for one execution
    don't take turns, so they race in Postgres as those of several replicas do.
    """
    async with behind_pgbouncer("postgres-pgbouncer", "repeatable read") as subject:
        with patch.object(frequent, "SHARED_FROM", 1), patch("loom_event_store.postgres.store.IN_TURN", ()):
            yield subject


@asynccontextmanager
async def postgres_serializable(folder: Path) -> AsyncIterator[Subject]:
    """Yield a store whose server defaults to SERIALIZABLE, which its role must override."""
    async with behind_pgbouncer("postgres-serializable", "serializable") as subject:
        yield subject


@asynccontextmanager
async def http_postgres(folder: Path) -> AsyncIterator[Subject]:
    """Yield a client of the service over Postgres."""
    async with postgres(folder) as behind, over_http("http-postgres", behind) as subject:
        yield subject


@asynccontextmanager
async def http_memory(folder: Path) -> AsyncIterator[Subject]:
    """Yield a client of the service over a store in memory."""
    async with memory(folder) as behind, over_http("http-memory", behind) as subject:
        yield subject


@asynccontextmanager
async def http_sqlite(folder: Path) -> AsyncIterator[Subject]:
    """Yield a client of the service over SQLite."""
    async with sqlite(folder) as behind, over_http("http-sqlite", behind) as subject:
        yield subject


STORES: dict[str, Callable[[Path], AbstractAsyncContextManager[Subject]]] = {
    "memory": memory,
    "sqlite": sqlite,
    "postgres": postgres,
    "postgres-pgbouncer": postgres_pgbouncer,
    "postgres-serializable": postgres_serializable,
    "http-memory": http_memory,
    "http-sqlite": http_sqlite,
    "http-postgres": http_postgres,
}
