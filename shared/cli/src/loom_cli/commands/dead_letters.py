"""`loom dead-letters` lists and replays dead letters. It connects to the Kafka brokers directly."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from typing import TYPE_CHECKING

from loom.kernel.text.events import shorten
from loom_cli.commands.topics import NoBrokers, read_brokers
from loom_cli.exits import Exit
from loom_cli.frame.command import Command, Session
from loom_cli.frame.output import TableBlock

if TYPE_CHECKING:
    from loom_servicekit.bus.kafka.dead_letters import StoredDeadLetter

DETAIL = 60


def _declare(parser: ArgumentParser) -> None:
    parser.add_argument(
        "act", metavar="ACT", choices=("list", "replay"), help="list, or replay the dead letters not replayed yet"
    )
    parser.add_argument("--all", action="store_true", help="list replayed dead letters too")


async def _letters(args: Namespace, session: Session) -> Exit:
    try:
        settings = read_brokers()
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


COMMAND = Command("dead-letters", "list or replay dead letters", _declare, _letters)
