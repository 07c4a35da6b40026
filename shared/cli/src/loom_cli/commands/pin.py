"""`loom pin` keeps an execution beyond its retention time."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from contextlib import suppress

from loom.errors import Invalid, LoomError
from loom.kernel import calls as c
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.pins import AUDIT_OWNER
from loom.kernel.text.times import show_second
from loom_cli.commands.policy import read_span
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_execution, declare_incarnation, filled_text
from loom_cli.frame.command import Command, Session
from loom_cli.frame.output import Block, TableBlock, TextBlock

OWNER = "operator"


def declare_owner(parser: ArgumentParser) -> None:
    """Add the arguments that name a pin: its execution and its owner."""
    declare_execution(parser)
    parser.add_argument(
        "--owner",
        type=filled_text,
        default=OWNER,
        metavar="NAME",
        help=f"owner of the pin, such as a team (default: {OWNER})",
    )
    declare_incarnation(parser)


def _declare(parser: ArgumentParser) -> None:
    declare_owner(parser)
    parser.add_argument(
        "--reason", type=filled_text, default="no reason given", metavar="TEXT", help="why the execution must be kept"
    )
    parser.add_argument(
        "--for", dest="ttl_ms", type=read_span, metavar="TIME", help="how long the pin lasts (default: until unpinned)"
    )


async def _pin(args: Namespace, session: Session) -> Exit:
    check_owner(args.owner)
    call = c.SetPin(
        namespace=args.namespace,
        execution_id=args.execution,
        incarnation=args.incarnation,
        owner=args.owner,
        reason=args.reason,
        ttl_ms=args.ttl_ms,
    )
    async with session.connect(args.url) as server:
        pins = await server.store.ask(call)
        session.output.result(pins, format_pins(pins))
        with suppress(LoomError):  # the pin is set, even if this key may not read
            head = await server.store.ask(c.ReadHead(namespace=args.namespace, execution_id=args.execution))
            if others := _name_other_runs(head):
                session.output.warn(f"the pin only keeps run {head.link} of {args.execution}, not {others}")
    return Exit.COMPLETED


def _name_other_runs(head: Head) -> str | None:
    """Return the runs of its chain that retention may still delete, and what to do. None if there are none."""
    others = ["earlier runs"] if head.link > 1 else []
    if head.status is Status.CONTINUED or head.rerun_as is not None:
        others.append("later runs")
    elif not head.ended:
        others.append("later runs if it continues as new")
    remedy = f"pin each run, or keep all of the workflow {head.workflow} with `loom policy set`"
    return f"{', nor '.join(others)}: {remedy}" if others else None


def check_owner(owner: str) -> None:
    """Raise Invalid for the pins of the audit."""
    if owner == AUDIT_OWNER:
        raise Invalid(f"the pin of {AUDIT_OWNER} belongs to an open finding: close that with `loom audit`")


def format_pins(pins: c.Pins) -> Block:
    """Return a table of the pins, or a line if there are none."""
    rows = tuple((pin.owner, show_second(pin.expiry) if pin.expiry else "no end", pin.reason) for pin in pins.items)
    return TableBlock(("pinned by", "until", "reason"), rows) if rows else TextBlock("no pins")


DETAILS = "The command prints the execution's pins. A second pin of the same owner replaces the first."
COMMAND = Command("pin", _declare, _pin, details=DETAILS)
