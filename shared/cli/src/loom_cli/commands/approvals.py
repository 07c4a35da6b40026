"""`loom approvals` lists the decisions that workflows wait for, and `loom decide` makes one."""

from __future__ import annotations

import secrets
from argparse import ArgumentParser, Namespace
from collections.abc import Iterator

from loom.client.approvals import list_approvals
from loom.client.payloads.plain import escape_look_alikes
from loom.kernel import calls as c
from loom.kernel.approvals import Approval
from loom.kernel.prose.commands import Commands
from loom.kernel.prose.events import shorten
from loom.kernel.prose.times import show_second
from loom_cli.exits import Exit
from loom_cli.frame.command import Command, Session, declare_execution, declare_server, filled_text
from loom_cli.frame.inputs import read_word
from loom_cli.frame.output import Block, FieldsBlock, TableBlock

SHOWN_CHARS = 80


def _declare_approvals(parser: ArgumentParser) -> None:
    parser.add_argument("execution", metavar="ID", nargs="?", help="show this execution's approvals in full")
    parser.add_argument("--limit", type=int, default=100, metavar="N", help="list at most this many (default: 100)")
    declare_server(parser)


async def _approvals(args: Namespace, session: Session) -> Exit:
    output, found = session.output, list[Approval]()
    call = c.ListApprovals(namespace=args.namespace, execution_id=args.execution, limit=min(args.limit, 100))
    async with session.connect(args.url) as server:
        async for approval in list_approvals(server.store, call):
            if len(found) == args.limit:
                output.note(f"loom: these are the oldest {args.limit}; pass a greater --limit for more")
                break
            found.append(approval)
    if output.json or found:
        output.result(found, *(_show_in_full(found, output.commands) if args.execution else [_tabulate(found)]))
    if not found:
        output.note("no approval waits for a decision")
    elif args.execution is None:
        output.hint(output.commands.format("approvals", found[0].execution_id), "shows the oldest in full")
        output.hint(_format_decide(found[0], output.commands))
    return Exit.COMPLETED


def _tabulate(approvals: list[Approval]) -> TableBlock:
    rows = (
        (each.execution_id, each.key, _format_by(each), show_second(each.requested_at), shorten(each.show, SHOWN_CHARS))
        for each in approvals
    )
    return TableBlock(("execution", "key", "by", "requested", "show"), tuple(rows))


def _show_in_full(approvals: list[Approval], commands: Commands) -> Iterator[Block]:
    for approval in approvals:
        fields = {
            "key": approval.key,
            "show": approval.show,
            "schema": approval.schema,
            "by": _format_by(approval),
            "problem": approval.problem,
            "requested": show_second(approval.requested_at),
            "expires": None if approval.expires_at is None else show_second(approval.expires_at),
            "decide": _format_decide(approval, commands),
        }
        yield FieldsBlock(tuple((name, text) for name, text in fields.items() if text))


def _format_by(approval: Approval) -> str:
    return ", ".join(approval.by) or "anybody"


def _format_decide(approval: Approval, commands: Commands) -> str:
    return commands.format("decide", approval.execution_id, approval.key, "DECISION")


def _declare_decide(parser: ArgumentParser) -> None:
    declare_execution(parser)
    parser.add_argument("key", metavar="KEY", help="key of the approval, as loom approvals lists it")
    parser.add_argument("decision", metavar="DECISION", help="the decision, as JSON or text, such as true or false")
    parser.add_argument(
        "--as", dest="name", type=filled_text, metavar="NAME", help="your name, if the server has no API keys"
    )


async def _decide(args: Namespace, session: Session) -> Exit:
    call = c.Decide(
        namespace=args.namespace,
        execution_id=args.execution,
        key=args.key,
        decision=escape_look_alikes(read_word(args.decision, session.output.warn).json),
        decided_by=args.name,
        batch_id=secrets.token_hex(16),
    )
    async with session.connect(args.url) as server:
        decided = await server.store.ask(call)
    by = f" by {decided.decided_by}" if decided.decided_by else ""
    session.output.value(decided, f"{decided.key} of {decided.execution_id} is decided{by}")
    return Exit.COMPLETED


COMMANDS = (
    Command("approvals", "list the approvals that wait for a decision", _declare_approvals, _approvals),
    Command("decide", "decide an approval", _declare_decide, _decide),
)
