"""`loom workflows`: lists the workflows of workers, with their parameters and docstrings."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from dataclasses import replace

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.store.argument_check import format_parameters
from loom.kernel.text.events import shorten
from loom.kernel.text.times import show_duration
from loom.stores.event_store import EventStore, iterate_pages
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_server, filled_text
from loom_cli.frame.command import Command, Session
from loom_cli.frame.output import TableBlock


def _declare(parser: ArgumentParser) -> None:
    parser.add_argument("workflow", metavar="WORKFLOW", nargs="?", help="name or name@version (default: all)")
    parser.add_argument("--queue", type=filled_text, help="only the workflows of this queue")
    declare_server(parser)


async def _list(args: Namespace, session: Session) -> Exit:
    name, _, version = (args.workflow or "").partition("@")
    call = c.ListWorkflows(
        namespace=args.namespace, workflow=name or None, code_version=version or None, queue=args.queue
    )
    async with session.connect(args.url) as server:
        found = await _read_all(server.store, call)
    columns = ("workflow", "version", "queue", "last poll", "arguments", "description")
    session.output.result(found, TableBlock(columns, tuple(_make_row(item, found.now) for item in found.items)))
    if not found.items:
        session.output.say(f"no worker has polled for {args.workflow or 'a workflow'} yet")
    return Exit.COMPLETED


async def _read_all(store: EventStore, call: c.ListWorkflows) -> c.Workflows:
    pages = [page async for page in iterate_pages(store.ask, call)]
    return replace(pages[-1], items=tuple(item for page in pages for item in page.items))


def _make_row(item: c.KnownWorkflow, now: Instant) -> tuple[str, ...]:
    return (
        item.workflow,
        item.code_version,
        item.queue,
        "long ago" if item.polled_at is None else f"{show_duration(max(0, now - item.polled_at))} ago",
        "unknown" if item.input_schema is None else format_parameters(item.input_schema.parse()) or "-",
        shorten((item.description or "-").partition("\n")[0], 80),
    )


DETAILS = "Arguments in brackets have a default. With --json you also get whole docstrings and JSON Schemas."
COMMAND = Command("workflows", _declare, _list, details=DETAILS)
