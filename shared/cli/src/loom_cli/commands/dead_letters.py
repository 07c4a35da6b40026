"""`loom dead-letters` lists and replays dead letters. It connects to the Kafka brokers directly."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from typing import TYPE_CHECKING

from loom.kernel.text.events import shorten
from loom_cli.commands.topics import with_brokers
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_nothing
from loom_cli.frame.command import Act, Command
from loom_cli.frame.output import Output, TableBlock

if TYPE_CHECKING:
    from loom_servicekit.bus.kafka.dead_letters import StoredDeadLetter
    from loom_servicekit.bus.settings import KafkaSettings

DETAIL = 60


def _declare_list(parser: ArgumentParser) -> None:
    parser.add_argument("--all", action="store_true", help="list replayed dead letters too")


async def _list(settings: KafkaSettings, args: Namespace, output: Output) -> Exit:
    from loom_servicekit.bus.kafka.dead_letters import DeadLetterQueue

    async with DeadLetterQueue.open(settings) as queue:
        letters = await queue.read(replayed=args.all)
    return _print(letters, output, member="letters", if_none="no dead letters")


async def _replay(settings: KafkaSettings, args: Namespace, output: Output) -> Exit:
    from loom_servicekit.bus.kafka.dead_letters import DeadLetterQueue

    async with DeadLetterQueue.open(settings) as queue:
        letters = await queue.replay()
    return _print(letters, output, member="replayed", if_none="no dead letters to replay")


def _print(letters: list[StoredDeadLetter], output: Output, *, member: str, if_none: str) -> Exit:
    from loom_servicekit.bus.kafka.dead_letters import format_dead_letter

    document = {member: [format_dead_letter(letter) for letter in letters]}
    if letters:
        output.result(document, _letters_table(letters))
    else:
        output.value(document, if_none)
    return Exit.COMPLETED


def _letters_table(letters: list[StoredDeadLetter]) -> TableBlock:
    columns = ("topic", "partition", "offset", "key", "group", "attempts", "error")
    return TableBlock(columns, tuple(_row(letter) for letter in letters))


def _row(letter: StoredDeadLetter) -> tuple[str, ...]:
    error = shorten(f"{letter.error}: {letter.detail}", DETAIL)
    origin = (letter.topic, str(letter.original_partition), str(letter.original_offset))
    return (*origin, letter.key, letter.group, str(letter.attempts), error)


DETAILS = """
Dead letters are messages whose handler failed five times, or that Loom doesn't recognise. No execution waits for a dead
letter, because the services' sweeps find the same work. The command uses the same Kafka settings as `loom topics`.
"""
_REPLAY = "publish each dead letter once to the topic that it came from"
ACTS = (
    Act("list", "list the dead letters that weren't replayed yet", _declare_list, with_brokers(_list)),
    Act("replay", _REPLAY, declare_nothing, with_brokers(_replay), ignores=("--all",)),
)
COMMAND = Command("dead-letters", declare_nothing, details=DETAILS, acts=ACTS)
