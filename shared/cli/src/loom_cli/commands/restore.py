"""`loom restore` makes a restored database safe to use."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace

from loom_cli.commands.migrate import declare_owner_url
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_nothing
from loom_cli.frame.command import Act, Command, Session


def _declare_finish(parser: ArgumentParser) -> None:
    parser.add_argument("--reason", required=True, metavar="TEXT", help="reason to record in the database; required")
    declare_owner_url(parser)


async def _finish(args: Namespace, session: Session) -> Exit:
    from loom_event_store.postgres.epochs import finish_restore

    epoch = await finish_restore(args.database, args.reason)
    session.output.value({"epoch": epoch}, f"epoch is now {epoch}: workers from before the restore can no longer write")
    return Exit.COMPLETED


_FINISH = """
Run it after you restore a dump, a copy or a point in time, before you start the services. You don't need it after
promoting a standby. Other workers can then take over executions without waiting. The command records the reason and who
ran it in `event_store.restores`.
"""
ACTS = (Act("finish", "lock out workers from before the restore", _declare_finish, _finish, details=_FINISH),)
COMMAND = Command("restore", "make a restored database safe to use", declare_nothing, acts=ACTS)
