"""`loom limit` lists and sets the limits of groups: `loom limit set default '*' --running 5`."""

from __future__ import annotations

from argparse import SUPPRESS, ArgumentParser, Namespace
from collections.abc import Iterable
from dataclasses import replace

from loom.errors import Invalid
from loom.kernel import calls as c
from loom.kernel.text.flow_control import format_setter
from loom.stores.event_store import EventStore
from loom_cli.commands.queues import warn_if_unknown
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_server, filled_text
from loom_cli.frame.command import Command, Session
from loom_cli.frame.output import Output, TableBlock, TextBlock


def _declare(parser: ArgumentParser) -> None:
    acts = ("list", "set", "unset")
    parser.add_argument(
        "act", metavar="ACT", nargs="?", default="list", choices=acts, help="list (default), set or unset"
    )
    parser.add_argument("queue", metavar="QUEUE", nargs="?", type=filled_text, help="queue, such as default")
    parser.add_argument("group", metavar="GROUP", nargs="?", type=filled_text, help="group, or '*' for each group")
    parser.add_argument("strays", nargs="*", default=[], help=SUPPRESS)
    parser.add_argument("--running", type=int, metavar="N", help="how many executions may have a worker at once")
    parser.add_argument("--open", type=int, metavar="N", help="how many may have begun and not ended, parked ones too")
    parser.add_argument("--weight", type=int, metavar="N", help="how many executions it gets in each turn (default: 1)")
    declare_server(parser)


async def _limit(args: Namespace, session: Session) -> Exit:
    _check(args)
    async with session.connect(args.url) as server:
        act = {"list": _list, "set": _set, "unset": _unset}[args.act]
        await act(server.store, args, session.output)
    return Exit.COMPLETED


def _check(args: Namespace) -> None:
    has_number = (args.running, args.open, args.weight) != (None, None, None)
    if args.strays:
        raise Invalid("there is more than one group: for each group, write '*' in quotes, or the shell lists files")
    if args.act != "list" and args.group is None:
        raise Invalid(f"`loom limit {args.act}` needs a queue and a group, such as: loom limit {args.act} default '*'")
    if args.act == "list" and args.group is not None:
        raise Invalid("`loom limit list` lists all groups: leave out the group")
    if args.act == "set" and not has_number:
        raise Invalid("`loom limit set` needs a number: pass --running, --open or --weight")
    if args.act != "set" and has_number:
        raise Invalid(f"`loom limit {args.act}` takes no number: use `loom limit set`")


async def _list(store: EventStore, args: Namespace, output: Output) -> None:
    call = c.ListLimits(namespace=args.namespace, queue=args.queue, limit=1000)
    pages = [await store.ask(call)]
    while pages[-1].cursor is not None:
        pages.append(await store.ask(replace(call, cursor=pages[-1].cursor)))
    found = c.GroupLimits(items=tuple(limit for page in pages for limit in page.items))
    output.result(found, _tabulate(found.items))


async def _set(store: EventStore, args: Namespace, output: Output) -> None:
    numbers = {"running": args.running, "open": args.open, "weight": args.weight}
    found = await store.ask(c.SetLimit(namespace=args.namespace, queue=args.queue, group=args.group, **numbers))
    output.result(found, _tabulate(found.items))
    await warn_if_unknown(store, args, output)


async def _unset(store: EventStore, args: Namespace, output: Output) -> None:
    left = await store.ask(c.UnsetLimit(namespace=args.namespace, queue=args.queue, group=args.group))
    declared = "; those in the code apply until you remove them there" if left.items else ""
    text = f"the group {args.group} of the queue {args.queue} has no limits of an operator{declared}"
    output.result(left, TextBlock(text), *([_tabulate(left.items)] if left.items else []))


def _tabulate(limits: Iterable[c.GroupLimit]) -> TableBlock:
    return TableBlock(
        ("queue", "group", "running", "open", "weight", "set by"),
        tuple(
            (
                limit.queue,
                limit.group,
                *("-" if number is None else str(number) for number in (limit.running, limit.open, limit.weight)),
                format_setter(limit),
            )
            for limit in limits
        ),
    )


COMMAND = Command("limit", "list or set how many executions of a group may run", _declare, _limit)
