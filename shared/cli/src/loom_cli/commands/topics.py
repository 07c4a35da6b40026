"""`loom topics` and `loom dead-letters`, which connect to the Kafka brokers directly."""

from __future__ import annotations

import logging
import os
from argparse import ArgumentParser, Namespace
from typing import TYPE_CHECKING

from loom.kernel.prose.events import shorten
from loom_cli.exits import Exit
from loom_cli.frame.command import Command, Session
from loom_cli.frame.output import TableBlock

if TYPE_CHECKING:
    from loom_servicekit.bus.kafka.dead_letters import StoredDeadLetter
    from loom_servicekit.bus.settings import KafkaSettings

DETAIL = 60


class NoBrokers(Exception):
    """The LOOM_KAFKA_* settings are missing or invalid."""


def _settings() -> KafkaSettings:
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


def _declare_topics(parser: ArgumentParser) -> None:
    parser.add_argument("act", metavar="ACT", choices=("check", "create"), help="check, or create missing topics")
    parser.add_argument("--replication", type=int, default=3, metavar="N", help="replicas of new topics (default: 3)")


async def _topics(args: Namespace, session: Session) -> Exit:
    try:
        settings = _settings()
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


def _declare_letters(parser: ArgumentParser) -> None:
    parser.add_argument(
        "act", metavar="ACT", choices=("list", "replay"), help="list, or replay the dead letters not replayed yet"
    )
    parser.add_argument("--all", action="store_true", help="list replayed dead letters too")


async def _letters(args: Namespace, session: Session) -> Exit:
    try:
        settings = _settings()
    except NoBrokers as fault:
        session.output.note(str(fault))
        return Exit.USAGE
    from loom_servicekit.bus.kafka.dead_letters import DeadLetterQueue, format_dead_letter

    async with DeadLetterQueue.open(settings) as queue:
        replayed = args.act == "replay"
        letters = await queue.replay() if replayed else await queue.read(replayed=args.all)
    document = {"replayed" if replayed else "letters": [format_dead_letter(letter) for letter in letters]}
    if letters:
        session.output.result(document, _letters_table(letters))
    else:
        session.output.value(document, "no dead letters to replay" if replayed else "no dead letters")
    return Exit.COMPLETED


def _letters_table(letters: list[StoredDeadLetter]) -> TableBlock:
    columns = ("topic", "partition", "offset", "key", "group", "attempts", "error")
    return TableBlock(columns, tuple(_row(letter) for letter in letters))


def _row(letter: StoredDeadLetter) -> tuple[str, ...]:
    error = shorten(f"{letter.error}: {letter.detail}", DETAIL)
    origin = (letter.topic, str(letter.original_partition), str(letter.original_offset))
    return (*origin, letter.key, letter.group, str(letter.attempts), error)


COMMANDS = (
    Command("topics", "check or create the Kafka topics", _declare_topics, _topics),
    Command("dead-letters", "list or replay dead letters", _declare_letters, _letters),
)
