"""`loom run-now` ends the delay of a start."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace

from loom.client.upcoming import run_now
from loom_cli.commands.list import say_pauses
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_execution, declare_incarnation
from loom_cli.frame.command import Command, Session


def _declare(parser: ArgumentParser) -> None:
    declare_execution(parser)
    declare_incarnation(parser)


async def _run_now(args: Namespace, session: Session) -> Exit:
    output = session.output
    async with session.connect(args.url) as server:
        ended = await run_now(server.store, args.namespace, args.execution, args.incarnation)
        await say_pauses(server.store, args.namespace, output)
    output.value(ended, "due")
    if ended.seq is None:
        output.say(f"{args.execution} was due already, so nothing has changed")
        output.hint(output.commands.format("why", args.execution), "explains what the execution waits for")
    else:
        output.say(f"the delay is over; {args.execution} has joined the end of its queue")
        output.hint(output.commands.format("result", args.execution), "waits for the execution to end")
    return Exit.COMPLETED


DETAILS = """
`loom list --scheduled` lists the delayed starts. The command also ends the wait of a debounced start, and of a rerun
that has kept its delay. Limits and pauses still apply.

The command fails if the execution has begun, or waits for the end of another run. To run a step's waiting retry now,
use `loom resume` with --repeat.
"""
COMMAND = Command("run-now", _declare, _run_now, details=DETAILS)
