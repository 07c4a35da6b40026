"""`loom budget` lists budgets and changes their amounts: `loom budget set report-7 --amount 20`."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from collections.abc import Iterable

from loom.client.budgets import BudgetFilter, parse_amount
from loom.kernel import calls as c
from loom.kernel.text.budgets import format_holder, format_source
from loom.stores.event_store import EventStore
from loom_cli.frame.arguments import declare_server, filled_text
from loom_cli.frame.command import Act, Command, with_store
from loom_cli.frame.output import Output, TableBlock


def _declare_filter(parser: ArgumentParser) -> None:
    parser.add_argument("id", metavar="ID", nargs="?", type=filled_text, help="id of an execution")
    parser.add_argument("--name", type=filled_text, help="name of a shared budget, such as tenant")
    parser.add_argument("--key", type=filled_text, help="key of a shared budget, such as acme")
    parser.add_argument("--unit", type=filled_text, help="unit, such as usd")
    parser.add_argument("--budget-id", type=filled_text, help="id of a budget, from `loom why`")


def _declare_set(parser: ArgumentParser) -> None:
    _declare_filter(parser)
    parser.add_argument("--amount", required=True, metavar="N", help="new total, including what is spent")


async def _list(store: EventStore, args: Namespace, output: Output) -> None:
    states = await _make_filter(args).read(store)
    output.result(c.BudgetList(items=tuple(states)), _tabulate(states))


async def _override(store: EventStore, args: Namespace, output: Output) -> None:
    state = await _make_filter(args).override(store, None if args.amount is None else parse_amount(args.amount))
    output.result(state, _tabulate([state]))


def _make_filter(args: Namespace) -> BudgetFilter:
    return BudgetFilter(args.namespace, args.id, args.name, args.key, args.unit, args.budget_id)


def _tabulate(states: Iterable[c.BudgetState]) -> TableBlock:
    rows = (
        (format_holder(each), each.unit, each.amount, each.spent, each.reserved, str(each.waiting), format_source(each))
        for each in states
    )
    return TableBlock(("budget", "unit", "amount", "spent", "reserved", "waiting", "set by"), tuple(rows))


_SET = """
Your amount overrides the amount in the code. Waiting steps continue if the new amount is enough.

    loom budget set report-7 --amount 20
    loom budget set --name tenant --key acme --amount 500
"""
_LIST = Act("list", "list the shared budgets, or all that apply to an execution", _declare_filter, with_store(_list))
ACTS = (
    _LIST,
    Act("set", "change the amount of a budget", _declare_set, with_store(_override), details=_SET),
    Act("unset", "return to the amount in the code", _declare_filter, with_store(_override)),
)
COMMAND = Command("budget", declare_server, _LIST.run, acts=ACTS)
