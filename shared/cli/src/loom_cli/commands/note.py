"""`loom note` adds a note to an execution, or removes it."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace

from loom.kernel import calls as c
from loom_cli.exits import Exit
from loom_cli.frame.arguments import (
    declare_execution,
    declare_incarnation,
)
from loom_cli.frame.command import Command, Session


def _declare(parser: ArgumentParser) -> None:
    declare_execution(parser)
    parser.add_argument("note", metavar="TEXT", nargs="?", help="text of the note; omit to remove the note")
    declare_incarnation(parser)


async def _note(args: Namespace, session: Session) -> Exit:
    call = c.SetNote(
        namespace=args.namespace, execution_id=args.execution, incarnation=args.incarnation, note=args.note
    )
    async with session.connect(args.url) as server:
        head = await server.store.ask(call)
    session.output.value(head, head.note or "removed")
    return Exit.COMPLETED


DETAILS = (
    "`loom show` prints the note. The note is kept when the execution continues as new, and deleted with the event log."
)
COMMAND = Command("note", _declare, _note, details=DETAILS)
