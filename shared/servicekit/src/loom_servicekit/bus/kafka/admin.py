"""A client for a few requests to the brokers. If they fail, it finds out why."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import cache
from typing import Any

from aiokafka.admin import AIOKafkaAdminClient
from aiokafka.admin.config_resource import ConfigResource
from aiokafka.conn import collect_hosts, create_conn
from aiokafka.errors import KafkaError
from aiokafka.protocol.metadata import MetadataRequest

from loom_servicekit.bus.kafka.faults import CHECK_NETWORK, DENIED, GRANT, Fault, KafkaUnusable, blame_token, explain
from loom_servicekit.bus.kafka.security import connection_of, security_of
from loom_servicekit.bus.settings import KafkaSettings

log = logging.getLogger(__name__)

REQUEST_MS = 10_000
PROBE_MS = 5_000
CLOSE_S = 1.0

Address = tuple[str, int]


@asynccontextmanager
async def admin_of(settings: KafkaSettings, service: str) -> AsyncIterator[AIOKafkaAdminClient]:
    """Yield a client. Raises KafkaUnusable if the brokers don't answer or refuse a request."""
    admin = AIOKafkaAdminClient(**connection_of(settings, service), request_timeout_ms=REQUEST_MS)
    try:
        await admin.start()
        yield admin
    except (KafkaError, OSError) as error:
        raise KafkaUnusable(await diagnose(settings, error)) from error
    finally:
        await admin.close()


async def describe_configs(admin: AIOKafkaAdminClient, resources: list[ConfigResource]) -> list[Any]:
    """Return the brokers' settings of each resource, or none if the request fails. Only optional checks need them."""
    try:
        return [resource for response in await admin.describe_configs(resources) for resource in response.resources]
    except (KafkaError, OSError, NotImplementedError) as error:  # the last one: no version of the request fits
        _warn_of_configs(type(error).__name__)
        return []


@cache  # once in each process
def _warn_of_configs(cause: str) -> None:
    log.warning(
        "Kafka: the brokers refused DescribeConfigs (%s), so Loom uses its topics without checking their settings: "
        "compare them with `loom docs asyncapi.yaml` yourself",
        cause,
    )


async def diagnose(settings: KafkaSettings, error: Exception) -> Fault:
    """Return the cause of a client's error. The error itself lacks it (kafka rule 12), so this connects again."""
    if isinstance(error, DENIED):
        return Fault(f"the brokers denied access ({error})", GRANT)
    return await _find_fault(settings) or Fault(f"a request to the brokers failed ({error!r})", CHECK_NETWORK)


async def _find_fault(settings: KafkaSettings) -> Fault | None:
    """Connect as a client does: to any bootstrap address, then to every address that the brokers advertise."""
    given = sorted((host, port) for host, port, _ in collect_hosts(settings.bootstrap))
    answers = await asyncio.gather(*(_list_brokers(settings, address, is_advertised=False) for address in given))
    if advertised := {address for answer in answers if isinstance(answer, list) for address in answer}:
        answers = await asyncio.gather(
            *(_list_brokers(settings, each, is_advertised=True) for each in sorted(advertised))
        )
    faults = [answer for answer in answers if isinstance(answer, Fault)]
    return min(faults, key=lambda fault: fault.fix == CHECK_NETWORK, default=None)  # a refusal says more than silence


async def _list_brokers(settings: KafkaSettings, address: Address, *, is_advertised: bool) -> list[Address] | Fault:
    host, port = address
    try:
        connection = await create_conn(host, port, request_timeout_ms=PROBE_MS, **security_of(settings))
        try:
            metadata = await connection.send(MetadataRequest([]))
        finally:
            await asyncio.wait([connection.close()], timeout=CLOSE_S)  # TLS needs a round trip to close
    except (KafkaError, OSError) as error:
        return explain(error, f"{host}:{port}", settings, is_advertised=is_advertised)
    if settings.uses_token and not metadata.brokers:  # kafka rule 14
        return blame_token(f"{host}:{port}")
    return [(broker[1], broker[2]) for broker in metadata.brokers]
