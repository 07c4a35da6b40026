"""`loom debts` lists owed undos and doubts. `loom undo --dismiss` chooses among them with the same options."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from collections.abc import Sequence

from loom.client.debts import check_dismissable, dismiss_debts, read_debts
from loom.kernel import calls as c
from loom.kernel.text.debts import format_number
from loom.stores.event_store import EventStore
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_server, filled_text
from loom_cli.frame.command import Command, with_store
from loom_cli.frame.output import Output, TableBlock


def declare_debts(parser: ArgumentParser) -> None:
    """Add the arguments that choose debts, --url and --namespace."""
    add = parser.add_argument
    add("execution", metavar="ID", nargs="?", help="execution ID")
    add("--step", type=filled_text, metavar="NAME", help="only the debts of the step with this name or id")
    add("--error", type=filled_text, metavar="TYPE", help="only the doubts with this type of error")
    declare_server(parser)


async def _list(store: EventStore, args: Namespace, output: Output) -> Exit:
    _print_debts(debts := await read_debts(store, _choose(args)), output)
    if not debts:
        output.note("found no debts that need an operator")
    return Exit.COMPLETED


async def dismiss(store: EventStore, args: Namespace, output: Output) -> Exit:
    """Dismiss the debts of one execution. A group of doubts is only previewed without --yes."""
    check_dismissable(chosen := _choose(args))
    if args.execution is None and not args.yes:
        _print_debts(debts := await read_debts(store, chosen), output)
        output.note(
            f"this is a preview, and nothing has changed; add --yes to dismiss {format_number(len(debts), 'debt')}"
        )
    else:
        _print_debts(debts := await dismiss_debts(store, chosen, args.dismiss), output)
        output.note(f"dismissed {format_number(len(debts), 'debt')}")
    return Exit.COMPLETED


def _choose(args: Namespace) -> c.ListDebts:
    return c.ListDebts(namespace=args.namespace, execution_id=args.execution, step=args.step, error=args.error)


def _print_debts(debts: Sequence[c.Debt], output: Output) -> None:
    rows = tuple((each.execution.execution_id, each.step, each.key or "", each.text) for each in debts)
    output.result(c.Debts(items=tuple(debts)), TableBlock(("execution", "step", "idempotency key", "debt"), rows))


DETAILS = """
Without an ID, the list covers the namespace. Look up each idempotency key in the service that the step calls.
`loom undo` runs owed undos, and `loom undo --dismiss` records that you have settled a debt by hand.
"""
COMMAND = Command("debts", declare_debts, with_store(_list), details=DETAILS)
