"""A broker that requires SASL_SSL with SCRAM-SHA-512, reached only through settings."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import pytest

from loom.errors import StoreUnavailable
from loom.ids import Instant
from loom.kernel.hints import Envelope, ExecutionParked, Hint
from loom_servicekit.bus.kafka.topics import check_topics, create_topics
from loom_servicekit.bus.opening import open_bus
from loom_servicekit.bus.port import PublishResult
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.service import Lifecycle
from tests.fixtures.kafka_secured import PASSWORD, USERNAME, SecuredKafka, secured_kafka
from tests.unit.servicekit.test_bus import make_hint


@pytest.fixture(scope="module")
def secured() -> Iterator[SecuredKafka]:
    """Start one such broker for this module."""
    with secured_kafka() as server:
        yield server


@pytest.fixture
def settings(secured: SecuredKafka) -> KafkaSettings:
    """Return settings of a user that the broker knows."""
    return KafkaSettings(
        bootstrap=(secured.bootstrap,),
        security="sasl_ssl",
        username=USERNAME,
        password=PASSWORD,
        ca_file=secured.ca_file,
        linger_ms=0,
    )


async def test_bus_works_over_tls_with_valid_credentials(settings: KafkaSettings) -> None:
    """Every client of the bus connects: admin, producer and consumer."""
    await create_topics(settings, replication=1)
    received: asyncio.Queue[Hint] = asyncio.Queue()
    async with (
        open_bus(settings, service="event-store") as (writer, writers),
        open_bus(settings, service="timers") as (reader, readers),
    ):
        life = Lifecycle([*writers, *readers])
        await life.start()
        subscription = reader.subscribe((ExecutionParked,), received.put, group="loom-timers")

        results = await writer.publish([Envelope(hint=make_hint(), created_at=Instant(0))], within_s=30)

        assert results == (PublishResult.ACKNOWLEDGED,)
        assert await asyncio.wait_for(received.get(), 30) == make_hint()
        assert life.why_unready() == {}
        await subscription.stop()
        await life.stop()


@pytest.mark.parametrize("wrong", [{"password": "another"}, {"ca_file": None}, {"security": "plaintext"}])
async def test_broker_rejects_unknown_credentials(settings: KafkaSettings, wrong: dict[str, Any]) -> None:
    """Negative control for TLS: a wrong password, an untrusted certificate and a plain connection all fail quickly."""
    with pytest.raises(StoreUnavailable):
        async with asyncio.timeout(30):
            await check_topics(replace(settings, **wrong))
