"""`loom evict` takes a running execution away from its worker."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace

from loom.ids import ANY, Token
from loom.kernel import calls as c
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
    parser.add_argument(
        "--token", type=read_token, metavar="TOKEN", help="only if this is the current token, such as 1.7"
    )
    declare_incarnation(parser)


async def _evict(args: Namespace, session: Session) -> Exit:
    async with session.connect(args.url) as server:
        seen = await server.store.ask(c.ReadHead(namespace=args.namespace, execution_id=args.execution))
        call = c.Evict(
            namespace=args.namespace,
            execution_id=args.execution,
            incarnation=seen.incarnation if args.incarnation == ANY else args.incarnation,
            token=seen.token if args.token is None else args.token,
            reason=args.reason,
        )
        released = await server.store.ask(call)
    session.output.value(released, released.token.display)
    effect = "its quarantine is lifted" if seen.awaits_trial else f"late writes from {seen.owner} will be rejected"
    session.output.say(f"runnable; {effect} (token {released.token.display})")
    return Exit.COMPLETED


def read_token(text: str) -> Token:
    """Read a token in its display form `epoch.counter`, or as the number that JSON output has."""
    epoch, dot, counter = text.partition(".")
    return Token.parse(str((int(epoch) << 32) | int(counter))) if dot else Token.parse(text)


DETAILS = """
Use this if the worker hangs. Loom rejects anything that the worker still writes, and another worker can continue
immediately. The command prints the new token.
"""
COMMAND = Command("evict", _declare, _evict, details=DETAILS)
