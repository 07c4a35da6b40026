"""`loom fail` ends an execution as failed."""

from __future__ import annotations

import secrets
from argparse import ArgumentParser, Namespace

from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom_cli.commands.terminate import report_ended
from loom_cli.exits import Exit
from loom_cli.frame.arguments import (
    declare_execution,
    declare_incarnation,
)
from loom_cli.frame.command import Command, Session


def _declare(parser: ArgumentParser) -> None:
    declare_execution(parser)
    parser.add_argument(
        "--message", default="failed by an operator", help="error message (default: failed by an operator)"
    )
    parser.add_argument("--type", default="Failed", help="error type (default: Failed)")
    declare_incarnation(parser)


async def _fail(args: Namespace, session: Session) -> Exit:
    failure = {"type": args.type, "message": args.message, "details": None, "traceback": ""}
    call = c.Fail(
        namespace=args.namespace,
        execution_id=args.execution,
        incarnation=args.incarnation,
        failure=RawJson.of(failure),
        batch_id=secrets.token_hex(16),
    )
    async with session.connect(args.url) as server:
        return report_ended(session, args.execution, await server.store.ask(call))


DETAILS = "Use this if even fixed code can't continue the execution. No undo runs until you run `loom undo`."
COMMAND = Command("fail", _declare, _fail, details=DETAILS)
