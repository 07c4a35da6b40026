"""Check of the connection to Kafka, and of its topics."""

from __future__ import annotations

import logging

from loom_cli.commands.doctor.checks.findings import Finding, ok, skip, wrong
from loom_servicekit.bus.settings import KafkaSettings


async def check_brokers(settings: KafkaSettings) -> list[Finding]:
    """Compare the topics with those that the services need."""
    if not settings.bootstrap:
        return [skip("topics", "no brokers are set", "set LOOM_KAFKA_BOOTSTRAP if the services use Kafka")]
    from loom_servicekit.bus.kafka.faults import KafkaUnusable
    from loom_servicekit.bus.kafka.topics import check_topics

    logging.getLogger("aiokafka").setLevel(logging.CRITICAL)  # a failure is a finding, and printed once
    try:
        faults = await check_topics(settings)
    except KafkaUnusable as error:
        faults = [error.fault]
    return [wrong("topics", fault.found, fault.fix) for fault in faults] or [ok("topics", "all topics are correct")]
