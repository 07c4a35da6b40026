"""`loom cancel` asks an execution to stop."""

from __future__ import annotations

import secrets
from argparse import ArgumentParser, Namespace

from loom.kernel import calls as c
from loom_cli.exits import Exit
from loom_cli.frame.arguments import (
    declare_chain,
    declare_execution,
    declare_reason,
    duration,
)
from loom_cli.frame.command import Command, Session


def _declare(parser: ArgumentParser) -> None:
    declare_execution(parser)
    declare_reason(parser)
    parser.add_argument(
        "--deadline", type=duration, metavar="DURATION", help="terminate it after this time (default: 10m)"
    )
    declare_chain(parser)


async def _cancel(args: Namespace, session: Session) -> Exit:
    call = c.Cancel(
        namespace=args.namespace,
        execution_id=args.execution,
        chain=args.chain,
        reason=args.reason,
        deadline_ms=args.deadline,
        batch_id=secrets.token_hex(16),
    )
    async with session.connect(args.url) as server:
        asked = await server.store.ask(call)
    session.output.value(asked, asked.status)
    if asked.cancel_seq is not None:
        session.output.note(f"cancel requested at event {asked.cancel_seq}; the workflow may still run cleanup code")
        session.output.hint(session.output.commands.format("result", args.execution), "waits for the execution to end")
    return Exit.COMPLETED


DETAILS = """
The workflow function gets a `CancelledError`. An execution that no worker has claimed yet is cancelled immediately.
"""
COMMAND = Command("cancel", "ask an execution to stop, and let it clean up", _declare, _cancel, details=DETAILS)
