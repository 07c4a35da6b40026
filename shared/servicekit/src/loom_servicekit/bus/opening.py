"""The bus of a process: Kafka if brokers are configured, otherwise its Postgres database, or else its memory."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import AbstractAsyncContextManager, asynccontextmanager, nullcontext

from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.bus.port import MessageBus
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.bus.topics import ServiceName
from loom_servicekit.service import Service
from loom_servicekit.settings import Pooler

NOTIFY_S = 3.0  # a database that hangs delays a stop by this time


Opened = tuple[MessageBus, tuple[Service, ...]]
"""A bus, and the services that the process must run for it."""


def open_bus(
    kafka: KafkaSettings, *, service: ServiceName, db_url: str | None = None, pooler: Pooler = "session"
) -> AbstractAsyncContextManager[Opened]:
    """Return the bus for `service`, which closes on exit. Only its own driver is loaded."""
    if kafka.bootstrap:
        return _open_kafka(kafka, service)
    if db_url is not None and pooler == "session":
        return _open_postgres(db_url)
    return nullcontext((InProcessBus(), ()))


@asynccontextmanager
async def _open_kafka(kafka: KafkaSettings, service: ServiceName) -> AsyncIterator[Opened]:
    from loom_servicekit.bus.kafka.bus import KafkaBus

    async with KafkaBus.open(kafka, service=service) as bus:
        yield bus, (Service(name="bus", background=(bus.check,)),)


@asynccontextmanager
async def _open_postgres(url: str) -> AsyncIterator[Opened]:
    from loom_servicekit.bus.postgres import PostgresBus
    from loom_servicekit.database.postgres import open_pool

    database = await open_pool(url, size=1, call_s=NOTIFY_S, wait=True)  # only an event store ever connects
    try:
        bus = PostgresBus(database, is_standalone=True)
        yield bus, (Service(name="bus", background=(bus.make_listener(url, {}),)),)
    finally:
        await database.close()
