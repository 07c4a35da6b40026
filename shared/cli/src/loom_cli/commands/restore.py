"""`loom restore` makes a restored database safe to use."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace

from loom_cli.commands.migrate import declare_owner_url
from loom_cli.exits import Exit
from loom_cli.frame.command import Command, Session


def _declare(parser: ArgumentParser) -> None:
    parser.add_argument(
        "act", metavar="ACT", choices=("finish",), help="finish: lock out workers from before the restore"
    )
    parser.add_argument("--reason", required=True, metavar="TEXT", help="reason to record in the database")
    declare_owner_url(parser)


async def _restore(args: Namespace, session: Session) -> Exit:
    from loom_event_store.postgres.epochs import finish_restore

    epoch = await finish_restore(args.database, args.reason)
    session.output.value({"epoch": epoch}, f"epoch is now {epoch}: workers from before the restore can no longer write")
    return Exit.COMPLETED


COMMAND = Command("restore", "make a restored database safe to use", _declare, _restore)
