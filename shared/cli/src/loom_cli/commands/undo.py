"""`loom undo` previews and runs the undos that an execution owes."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace

from loom.client.reruns import apply_plan, plan_undos
from loom.kernel.reruns.text import EFFECT_COLUMNS, list_effects, summarize
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_server
from loom_cli.frame.command import Command, Session
from loom_cli.frame.output import FieldsBlock, TableBlock


def _declare(parser: ArgumentParser) -> None:
    add = parser.add_argument
    add("execution", metavar="ID", help="execution ID")
    add("-y", "--yes", action="store_true", help="run the undos; without this, only preview them")
    add("--force", action="store_true", help="run them although a later run has taken the ID")
    declare_server(parser)


async def _undo(args: Namespace, session: Session) -> Exit:
    output = session.output
    async with session.connect(args.url) as server:
        planned = await plan_undos(server.store, args.namespace, args.execution, force=args.force)
        result = await apply_plan(server.store, [planned]) if args.yes else planned.result

    summary = FieldsBlock((("undo", args.execution), *summarize(planned.preview)))
    table = TableBlock(EFFECT_COLUMNS, tuple(row.cells for row in list_effects(planned.preview)))
    output.result({"result": result}, summary, table)
    if result.execution is None:
        output.note("this is a preview, and nothing has changed; add --yes to apply it")
    else:
        execution = result.execution.execution_id
        output.note(f"{execution} runs the undos; the old run is {result.of.execution_id}")
        output.hint(output.commands.format("why", execution), "shows whether the undos have ended")
    return Exit.COMPLETED


DETAILS = """The execution must have ended or be blocked. Without --yes you get a preview.

A new run replays the event log, and runs only the owed undos, with their old idempotency keys. It needs a worker."""
COMMAND = Command("undo", _declare, _undo, details=DETAILS)
