"""`loom delete` deletes the event log of an execution that has ended."""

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
    parser.add_argument("--archived", action="store_true", help="only if the whole event log is archived")
    parser.add_argument("--dry-run", action="store_true", help="only check whether the execution can be deleted")
    declare_incarnation(parser)


async def _delete(args: Namespace, session: Session) -> Exit:
    call = c.Delete(
        namespace=args.namespace,
        execution_id=args.execution,
        incarnation=args.incarnation,
        archived=args.archived,
        dry_run=args.dry_run,
    )
    async with session.connect(args.url) as server:
        erased = await server.store.ask(call)
    session.output.value(erased, "can be deleted" if args.dry_run else "deleted")
    session.output.say(f"the final status was {erased.final_status}; Loom keeps the ID and the status")
    return Exit.COMPLETED


DETAILS = """
This fails while a parent still waits for the result, or if the execution is pinned. Loom keeps the ID and the final
status. To use the ID again, run `loom start --recreate`.
"""
COMMAND = Command("delete", _declare, _delete, details=DETAILS)
