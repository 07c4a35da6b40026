"""The bus of a process: Kafka if brokers are configured, otherwise the one in memory."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.bus.port import MessageBus
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.bus.topics import ServiceName
from loom_servicekit.service import Service


@asynccontextmanager
async def open_bus(
    kafka: KafkaSettings, *, service: ServiceName
) -> AsyncIterator[tuple[MessageBus, tuple[Service, ...]]]:
    """Yield the bus for `service`, and with Kafka a check of its topics to run. Closes the bus on exit."""
    if not kafka.bootstrap:
        yield InProcessBus(), ()
        return
    from loom_servicekit.bus.kafka.bus import KafkaBus  # here, so that aiokafka is loaded only if it is used

    async with KafkaBus.open(kafka, service=service) as bus:
        yield bus, (Service(name="bus", background=(bus.check,)),)
