"""`loom terminate` ends an execution without cleanup."""

from __future__ import annotations

import secrets
from argparse import ArgumentParser, Namespace

from loom.kernel import calls as c
from loom.kernel.text.debts import format_left
from loom_cli.exits import Exit
from loom_cli.frame.arguments import (
    declare_execution,
    declare_incarnation,
    declare_reason,
)
from loom_cli.frame.command import Command, Session


def _declare(parser: ArgumentParser) -> None:
    declare_execution(parser)
    declare_reason(parser)
    declare_incarnation(parser)


async def _terminate(args: Namespace, session: Session) -> Exit:
    call = c.Terminate(
        namespace=args.namespace,
        execution_id=args.execution,
        incarnation=args.incarnation,
        reason=args.reason,
        batch_id=secrets.token_hex(16),
    )
    async with session.connect(args.url) as server:
        return report_ended(session, args.execution, await server.store.ask(call))


def report_ended(session: Session, execution_id: str, ended: c.Ended) -> Exit:
    """Print the status of an execution that a command has ended, and what stays owed."""
    session.output.value(ended, ended.status)
    session.output.say(
        f"ended at event {ended.seq}; "
        f"late writes from the previous worker will be rejected (token {ended.token.display})"
    )
    if ended.debts:
        session.output.warn(f"{execution_id} leaves {format_left(ended.debts)}")
        session.output.hint(
            session.output.commands.format("needs"), "lists the debts until `loom undo` runs or dismisses them"
        )
    return Exit.COMPLETED


DETAILS = "Loom rejects further writes of the execution's worker. The undos stay owed until you run `loom undo`."
COMMAND = Command("terminate", _declare, _terminate, details=DETAILS)
