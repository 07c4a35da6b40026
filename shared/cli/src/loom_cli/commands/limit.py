"""`loom limit` lists and sets the limits of groups: `loom limit set default '*' --running 5`."""

from __future__ import annotations

from argparse import SUPPRESS, ArgumentParser, Namespace
from collections.abc import Sequence

from loom.errors import Invalid
from loom.kernel import calls as c
from loom.kernel.store.flow_control import NUMBERS, list_numbers
from loom.kernel.text.flow_control import format_setter
from loom.stores.event_store import EventStore, iterate_pages
from loom_cli.commands.queues import warn_if_unknown
from loom_cli.frame.arguments import declare_server, filled_text
from loom_cli.frame.command import Act, Command, with_store
from loom_cli.frame.output import Output, TableBlock, TextBlock


def _declare_list(parser: ArgumentParser) -> None:
    parser.add_argument("queue", metavar="QUEUE", nargs="?", type=filled_text, help="only the limits of this queue")


def _declare_group(parser: ArgumentParser) -> None:
    parser.add_argument("queue", metavar="QUEUE", type=filled_text, help="queue, such as default")
    parser.add_argument("group", metavar="GROUP", type=filled_text, help="group, or '*' for each group")
    parser.add_argument("strays", nargs="*", default=[], help=SUPPRESS)


def _declare_set(parser: ArgumentParser) -> None:
    _declare_group(parser)
    parser.add_argument("--running", type=int, metavar="N", help="how many executions may have a worker at once")
    parser.add_argument("--open", type=int, metavar="N", help="how many executions may have begun and not ended")
    parser.add_argument(
        "--weight", type=int, metavar="N", help="how many executions the group gets per round (default: 1)"
    )
    parser.add_argument(
        "--total", type=int, metavar="N", help="with '*': how many executions of the whole queue may have a worker"
    )


def _check_one_group(args: Namespace) -> None:
    if args.strays:
        raise Invalid("there is more than one group: for each group, write '*' in quotes, or the shell lists files")


async def _list(store: EventStore, args: Namespace, output: Output) -> None:
    call = c.ListLimits(namespace=args.namespace, queue=args.queue, limit=1000)
    pages = [page async for page in iterate_pages(store.ask, call)]
    found = c.GroupLimits(items=tuple(limit for page in pages for limit in page.items))
    output.result(found, _tabulate(found.items))


async def _set(store: EventStore, args: Namespace, output: Output) -> None:
    _check_one_group(args)
    numbers = {name: getattr(args, name) for name in NUMBERS}
    if all(number is None for number in numbers.values()):
        raise Invalid("`loom limit set` needs a number: pass --running, --open, --weight or --total")
    found = await store.ask(c.SetLimit(namespace=args.namespace, queue=args.queue, group=args.group, **numbers))
    output.result(found, _tabulate(found.items))
    await warn_if_unknown(store, args, output)


async def _unset(store: EventStore, args: Namespace, output: Output) -> None:
    _check_one_group(args)
    left = await store.ask(c.UnsetLimit(namespace=args.namespace, queue=args.queue, group=args.group))
    declared = "; those in the code apply until you remove them there" if left.items else ""
    text = f"the group {args.group} of the queue {args.queue} has no limits of an operator{declared}"
    output.result(left, TextBlock(text), *([_tabulate(left.items)] if left.items else []))


def _tabulate(limits: Sequence[c.GroupLimit]) -> TableBlock:
    names = list(NUMBERS)
    if all(limit.total is None for limit in limits):
        names.remove("total")
    return TableBlock(
        ("queue", "group", *names, "set by"),
        tuple(
            (
                limit.queue,
                limit.group,
                *(str(list_numbers(limit).get(name, "-")) for name in names),
                format_setter(limit),
            )
            for limit in limits
        ),
    )


_SET = """
Numbers that you leave out stay as they are. Your limits override the limits that code declares.

    loom limit set default '*' --running 5
    loom limit set vendor '*' --running 1 --total 3
"""
_LIST = Act("list", "list the limits, including the limits that code declares", _declare_list, with_store(_list))
ACTS = (
    _LIST,
    Act("set", "set the limits of a group", _declare_set, with_store(_set), details=_SET),
    Act("unset", "remove all numbers that you have set for a group", _declare_group, with_store(_unset)),
)
COMMAND = Command("limit", declare_server, _LIST.run, acts=ACTS)
