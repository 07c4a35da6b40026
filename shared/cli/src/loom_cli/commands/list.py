"""`loom list` prints a line for each execution."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from collections.abc import AsyncIterator, Collection, Iterable
from dataclasses import replace
from itertools import zip_longest
from typing import Any

from loom import ids
from loom.client.lists import STORED, read_page, split_workflow
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.model.records import Meta
from loom.kernel.model.times import read_moment
from loom.kernel.text.tallies import format_failed
from loom.kernel.text.times import show_duration, show_second
from loom.stores.event_store import EventStore
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_server
from loom_cli.frame.command import Command, Session
from loom_cli.frame.output import TableBlock

PAGE_MAX = 500


def _declare(parser: ArgumentParser) -> None:
    declare_filters(parser, STORED)
    parser.add_argument("--limit", type=int, default=50, help="maximum number of executions (default: 50)")
    parser.add_argument(
        "--counts", action="store_true", help="print the number of executions in each status instead, up to 1,000"
    )
    declare_server(parser)


def declare_filters(parser: ArgumentParser, names: Collection[str]) -> None:
    """Add --status with these names, and the filters of `read_filters`."""
    parser.add_argument(
        "--status", action="append", choices=tuple(names), metavar="STATUS", help=f"{', '.join(names)}; repeatable"
    )
    parser.add_argument("--workflow", help="only executions of this workflow: name or name@version")
    parser.add_argument("--prefix", help="only IDs that start with this text")
    parser.add_argument("--tag", action="append", help="only executions with this tag; repeatable")
    parser.add_argument("--group", help="only executions of this group")
    parser.add_argument("--since", metavar="TIME", help="only executions started since: 2h, or 2026-03-10T14:00 in UTC")
    parser.add_argument("--until", metavar="TIME", help="only executions started before this time")
    parser.add_argument("--roots", action="store_true", help="leave out children")
    parser.add_argument("--parent", metavar="ID", help="only the children that this execution has started")
    parser.add_argument("--cause", metavar="ID", help="only failures with this cause; the console shows the ID")


async def _list(args: Namespace, session: Session) -> Exit:
    async with session.connect(args.url) as server:
        if args.counts:
            counts = await server.store.ask(c.CountExecutions(namespace=args.namespace))
            session.output.result(counts, counts_table(counts))
            return Exit.COMPLETED
        found, more = await _read_heads(server.store, args)
    heads, metas = tuple(head for head, _ in found), tuple(meta for _, meta in found)
    session.output.result({"items": heads, "metas": metas, "more": more}, heads_table(heads, metas))
    if not heads:
        start = session.output.commands.format("start", args.workflow or "WORKFLOW")
        session.output.hint(start, f"no matching executions in namespace {args.namespace}")
    elif more:
        session.output.note(f"these are the newest {len(heads)}; use --limit to see more")
    return Exit.COMPLETED


async def _read_heads(store: EventStore, args: Namespace) -> tuple[list[tuple[Head, Meta | None]], bool]:
    """Return the newest heads that match the arguments, with their metas, and whether there are more."""
    filters = await read_filters(store, args)
    found: list[tuple[Head, Meta | None]] = []
    async for item in iterate_heads(store, args.namespace, args.status, page=args.limit + 1, **filters):
        if len(found) == args.limit:
            return found, True
        found.append(item)
    return found, False


async def read_filters(store: EventStore, args: Namespace) -> dict[str, Any]:
    """Return the members of ListExecutions for the filters, without `statuses`, and the `cause`."""
    filters = {**split_workflow(args.workflow), "id_prefix": args.prefix, "tags": tuple(args.tag or ())}
    for member, text in (("started_since", args.since), ("started_before", args.until)):
        if text is not None:
            filters[member] = read_moment(text, ids.Instant((await store.ask(c.ReadStore())).now or 0))
    if args.parent is not None:
        filters["parent"] = (
            await store.ask(c.ReadHead(namespace=args.namespace, execution_id=args.parent))
        ).incarnation
    return filters | {"group": args.group, "roots": args.roots, "cause": args.cause}


async def iterate_heads(
    store: EventStore,
    namespace: str,
    statuses: Iterable[str] | None,
    *,
    page: int = PAGE_MAX,
    cause: str | None = None,
    **filters: Any,
) -> AsyncIterator[tuple[Head, Meta | None]]:
    """Yield the heads with these display statuses and their metas, newest first. `filters`: see ListExecutions."""
    wanted = set(statuses or ())
    stored = tuple({STORED[name] for name in wanted}) or None
    call = c.ListExecutions(namespace=ids.Namespace(namespace), statuses=stored, limit=min(PAGE_MAX, page), **filters)
    while True:
        found = await read_page(store, call, cause)
        metas = found.metas or (None,) * len(found.items)  # older stores have none
        for head, meta in zip(found.items, metas, strict=True):
            if not wanted or (head.rerun_as is None and head.has_status(wanted)):
                yield head, meta
        if found.cursor is None:
            return
        call = replace(call, cursor=found.cursor)


def heads_table(heads: Iterable[Head], metas: Iterable[Meta | None] = ()) -> TableBlock:
    """Return a table with a row for each execution. The last column is the status that the workflow itself has set."""
    rows = tuple(
        (
            head.execution_id,
            _format_status(head),
            head.workflow_key,
            str(head.last_seq),
            show_second(head.created_at),
            format_lifetime(head) if head.ended_at else "-",
            (meta and meta.state) or "-",
        )
        for head, meta in zip_longest(heads, metas)
    )
    return TableBlock(("execution", "status", "workflow", "events", "started", "lasted", "own status"), rows)


def _format_status(head: Head) -> str:
    if head.rerun_as:
        return f"{head.display_status}, rerun"
    return head.display_status + (f", {format_failed(head.tally)}" if head.tally and head.tally.failed else "")


def counts_table(found: c.Counts) -> TableBlock:
    """Return a table with the number of executions in each status, such as 12, or 1,000+ if there are more."""
    rows = tuple((status, f"{count:,}{'+' if status in found.more else ''}") for status, count in found.counts.items())
    return TableBlock(("status", "executions"), rows)


def format_lifetime(head: Head) -> str:
    """Return the time from the start of an execution to its end."""
    return show_duration((head.ended_at or head.created_at) - head.created_at)


DETAILS = """
--counts includes runnable executions in `running`, and blocked executions in `parked`. A run that a rerun has replaced
is neither counted nor listed by --status.
"""
COMMAND = Command("list", _declare, _list, details=DETAILS)
