"""`loom topics` checks, creates and follows the Kafka topics. It connects to the brokers directly."""

from __future__ import annotations

import asyncio
import json
import logging
import os
from argparse import ArgumentParser, Namespace
from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING

from loom.kernel.model.hints import ChildDone, ExecutionParked, Hint, NotifyResume
from loom.kernel.model.raw_json import encode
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
            session.output.say(str(error))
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
        output.say(f"loom: warning: {difference}")
    return Exit.COMPLETED


async def _follow(settings: KafkaSettings, args: Namespace, output: Output) -> Exit:
    from loom_servicekit.bus.kafka.bus import KafkaBus
    from loom_servicekit.bus.kafka.topics import check_topics

    for difference in await check_topics(settings):  # raises if the brokers are away, where a reader would only retry
        output.warn(str(difference))
    is_unread = asyncio.Event()

    async def show(hint: Hint) -> None:
        try:
            output.lines(json.dumps({"topic": hint.TOPIC, **json.loads(encode(hint))}, ensure_ascii=False) + "\n")
        except BrokenPipeError:  # as in `loom topics follow | head`
            is_unread.set()

    def announce() -> None:
        output.say("loom: following the hints from now on; stop with Ctrl-C")

    # The event store uses all three topics, so its check finds them.
    async with KafkaBus.open(settings, service="event-store") as bus:
        await bus.check.start()
        reader = bus.subscribe((ChildDone, ExecutionParked, NotifyResume), show, group=None, on_gap=announce)
        try:
            await is_unread.wait()
        finally:
            await reader.stop()
            await bus.check.stop()
    raise BrokenPipeError  # the command line ends quietly


DETAILS = "Set `LOOM_KAFKA_BOOTSTRAP` and the other Kafka settings first."
_CHECK = "print each missing or wrong topic, and exit with code 1 if there is one"
_CREATE = """
Existing topics stay as they are. If you have fewer than three brokers, pass --replication:

    LOOM_KAFKA_BOOTSTRAP=127.0.0.1:9092 loom topics create --replication 1
"""
ACTS = (
    Act("check", _CHECK, declare_nothing, with_brokers(_check), ignores=("--replication",)),
    Act("create", "create the missing topics", _declare_create, with_brokers(_create), details=_CREATE),
    Act(
        "follow",
        "print each new hint as a line of JSON, without joining a group",
        declare_nothing,
        with_brokers(_follow),
    ),
)
COMMAND = Command("topics", declare_nothing, details=DETAILS, acts=ACTS)
