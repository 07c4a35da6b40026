"""`loom unpin` removes a pin."""

from __future__ import annotations

from argparse import Namespace

from loom.kernel import calls as c
from loom_cli.commands.pin import check_owner, declare_owner, format_pins
from loom_cli.exits import Exit
from loom_cli.frame.command import Command, Session


async def _unpin(args: Namespace, session: Session) -> Exit:
    check_owner(args.owner)
    call = c.RemovePin(
        namespace=args.namespace, execution_id=args.execution, incarnation=args.incarnation, owner=args.owner
    )
    async with session.connect(args.url) as server:
        before = await server.store.ask(c.ReadPins(namespace=args.namespace, execution_id=args.execution))
        pins = await server.store.ask(call)
    session.output.result(pins, format_pins(pins))
    if pins.items and pins.items == before.items:
        session.output.say(f"loom: {args.owner} has no pin on {args.execution}, so nothing was removed: pass --owner")
        return Exit.NOT_FOUND
    return Exit.COMPLETED


DETAILS = "The command prints the pins that remain. The exit code is 6 if only other owners have pins."
COMMAND = Command("unpin", declare_owner, _unpin, details=DETAILS)
