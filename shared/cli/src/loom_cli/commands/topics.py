"""`loom topics` checks and creates the Kafka topics. It connects to the brokers directly."""

from __future__ import annotations

import logging
import os
from argparse import ArgumentParser, Namespace
from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING

from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_nothing
from loom_cli.frame.command import Act, Command, Run, Session
from loom_cli.frame.output import Output, TableBlock
from loom_servicekit.settings import SettingsError, read_settings

if TYPE_CHECKING:
    from loom_servicekit.bus.settings import KafkaSettings


def with_brokers(work: Callable[[KafkaSettings, Namespace, Output], Awaitable[Exit]]) -> Run:
    """Return a function that calls `work` with the LOOM_KAFKA_* settings, or reports what is wrong with them."""

    async def run(args: Namespace, session: Session) -> Exit:
        from loom_servicekit.bus.settings import KafkaSettings

        try:
            settings = read_settings(KafkaSettings, os.environ, "LOOM_KAFKA_")
            if not settings.bootstrap:
                raise SettingsError("LOOM_KAFKA_BOOTSTRAP is not set: set it to HOST:PORT of a broker")
        except SettingsError as error:
            session.output.note(str(error))
            return Exit.USAGE
        logging.getLogger("aiokafka").setLevel(logging.CRITICAL)  # the command reports errors itself
        return await work(settings, args, session.output)

    return run


def _declare_create(parser: ArgumentParser) -> None:
    parser.add_argument("--replication", type=int, default=3, metavar="N", help="replicas of new topics (default: 3)")


async def _check(settings: KafkaSettings, args: Namespace, output: Output) -> Exit:
    from loom_servicekit.bus.kafka.topics import check_topics

    differences = [str(difference) for difference in await check_topics(settings)]
    if not differences:
        output.value({"differences": []}, "all topics are correct")
        return Exit.COMPLETED
    output.result({"differences": differences}, TableBlock(("difference",), tuple((each,) for each in differences)))
    return Exit.FAILED


async def _create(settings: KafkaSettings, args: Namespace, output: Output) -> Exit:
    from loom_servicekit.bus.kafka.topics import check_topics, create_topics

    created = await create_topics(settings, replication=args.replication)
    output.value({"created": created}, f"created {', '.join(created)}" if created else "all topics exist")
    for difference in await check_topics(settings):
        output.note(f"loom: warning: {difference}")
    return Exit.COMPLETED


DETAILS = "Set `LOOM_KAFKA_BOOTSTRAP` and the other Kafka settings first."
_CHECK = "print each missing or wrong topic, and exit with code 1 if there is one"
_CREATE = """
Existing topics stay as they are. If you have fewer than three brokers, pass --replication:

    LOOM_KAFKA_BOOTSTRAP=127.0.0.1:9092 loom topics create --replication 1
"""
ACTS = (
    Act("check", _CHECK, declare_nothing, with_brokers(_check), ignores=("--replication",)),
    Act("create", "create the missing topics", _declare_create, with_brokers(_create), details=_CREATE),
)
COMMAND = Command("topics", declare_nothing, details=DETAILS, acts=ACTS)
