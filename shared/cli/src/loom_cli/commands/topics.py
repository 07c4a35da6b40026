"""`loom topics` checks and creates the Kafka topics. It connects to the brokers directly."""

from __future__ import annotations

import logging
import os
from argparse import ArgumentParser, Namespace
from typing import TYPE_CHECKING

from loom_cli.exits import Exit
from loom_cli.frame.command import Command, Session
from loom_cli.frame.output import TableBlock

if TYPE_CHECKING:
    from loom_servicekit.bus.settings import KafkaSettings


class NoBrokers(Exception):
    """The LOOM_KAFKA_* settings are missing or invalid."""


def read_brokers() -> KafkaSettings:
    """Return the settings of the brokers. Raises NoBrokers."""
    from loom_servicekit.bus.settings import KafkaSettings
    from loom_servicekit.settings import SettingsError, read_settings

    try:
        settings = read_settings(KafkaSettings, os.environ, "LOOM_KAFKA_")
    except SettingsError as error:
        raise NoBrokers(str(error)) from None
    logging.getLogger("aiokafka").setLevel(logging.CRITICAL)  # the command reports errors itself
    if not settings.bootstrap:
        raise NoBrokers("LOOM_KAFKA_BOOTSTRAP is not set: set it to HOST:PORT of a broker")
    return settings


def _declare(parser: ArgumentParser) -> None:
    parser.add_argument("act", metavar="ACT", choices=("check", "create"), help="check, or create missing topics")
    parser.add_argument("--replication", type=int, default=3, metavar="N", help="replicas of new topics (default: 3)")


async def _topics(args: Namespace, session: Session) -> Exit:
    try:
        settings = read_brokers()
    except NoBrokers as fault:
        session.output.note(str(fault))
        return Exit.USAGE
    from loom_servicekit.bus.kafka.topics import check_topics, create_topics

    if args.act == "create":
        created = await create_topics(settings, replication=args.replication)
        session.output.value({"created": created}, f"created {', '.join(created)}" if created else "all topics exist")
        for difference in await check_topics(settings):
            session.output.note(f"loom: warning: {difference}")
        return Exit.COMPLETED
    differences = [str(difference) for difference in await check_topics(settings)]
    if not differences:
        session.output.value({"differences": []}, "all topics are correct")
        return Exit.COMPLETED
    session.output.result(
        {"differences": differences}, TableBlock(("difference",), tuple((difference,) for difference in differences))
    )
    return Exit.FAILED


COMMAND = Command("topics", "check or create the Kafka topics", _declare, _topics)
