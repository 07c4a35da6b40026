"""`loom list` prints a line for each execution. `loom show` prints one with its children and timeline."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from collections.abc import AsyncIterator, Iterable
from dataclasses import replace
from itertools import zip_longest
from typing import Any

from loom import ids
from loom.client.listing import read_page
from loom.client.status import read_status
from loom.kernel import calls as c
from loom.kernel.digests import chain_id
from loom.kernel.heads import Head, Status
from loom.kernel.moments import read_moment
from loom.kernel.parks import Edge
from loom.kernel.prose.events import format_wait
from loom.kernel.prose.times import show_duration, show_instant, show_second
from loom.kernel.raw_json import encode
from loom.kernel.records import Meta
from loom.kernel.timeline.folding import Timeline
from loom.kernel.timeline.groups import Group, arrange, sort_by_task
from loom.kernel.timeline.present import list_rows
from loom.kernel.timeline.rows import Row
from loom.stores.event_store import EventStore
from loom_cli.commands.result import WaitResult
from loom_cli.exits import Exit
from loom_cli.frame.archived import choose_source
from loom_cli.frame.command import Command, Session, declare_execution, declare_server
from loom_cli.frame.logs import events_table, iterate_slice, read_ending, read_slice, timeline_table
from loom_cli.frame.output import Block, FieldsBlock, TableBlock

# --- list -------------------------------------------------------------------------------------------------------------


_STORED = {"runnable": Status.RUNNING, "blocked": Status.PARKED}  # display statuses, and the stored ones to search for
PAGE_MAX = 500


def _declare_list(parser: ArgumentParser) -> None:
    names = (*(status.value for status in Status), *_STORED)
    parser.add_argument(
        "--status", action="append", choices=names, metavar="STATUS", help=f"{', '.join(names)}; repeatable"
    )
    parser.add_argument("--workflow", help="only executions of this workflow")
    parser.add_argument("--prefix", help="only IDs that start with this text")
    parser.add_argument("--tag", action="append", help="only executions with this tag; repeatable")
    parser.add_argument("--group", help="only executions of this group")
    parser.add_argument("--since", metavar="TIME", help="only those started since then: 2h, or 2026-03-10T14:00 in UTC")
    parser.add_argument("--until", metavar="TIME", help="only those started before then")
    parser.add_argument("--roots", action="store_true", help="leave out children")
    parser.add_argument("--parent", metavar="ID", help="only the children that this execution has started")
    parser.add_argument("--cause", metavar="ID", help="only the failures of this group, as the console names it")
    parser.add_argument("--limit", type=int, default=50, help="maximum number of executions (default: 50)")
    parser.add_argument(
        "--counts", action="store_true", help="print the number of executions in each status instead, up to 1,000"
    )
    declare_server(parser)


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
    filters = await _read_filters(store, args)
    found: list[tuple[Head, Meta | None]] = []
    async for item in iterate_heads(store, args.namespace, args.status, page=args.limit + 1, **filters):
        if len(found) == args.limit:
            return found, True
        found.append(item)
    return found, False


async def _read_filters(store: EventStore, args: Namespace) -> dict[str, Any]:
    filters = {"workflow": args.workflow, "id_prefix": args.prefix, "tags": tuple(args.tag or ())}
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
    stored = tuple({_STORED.get(name) or Status(name) for name in wanted}) or None
    call = c.ListExecutions(namespace=ids.Namespace(namespace), statuses=stored, limit=min(PAGE_MAX, page), **filters)
    while True:
        found = await read_page(store, call, cause)
        metas = found.metas or (None,) * len(found.items)  # older stores have none
        for head, meta in zip(found.items, metas, strict=True):
            if not wanted or (head.rerun_as is None and {head.status.value, head.display_status} & wanted):
                yield head, meta
        if found.cursor is None:
            return
        call = replace(call, cursor=found.cursor)


def heads_table(heads: Iterable[Head], metas: Iterable[Meta | None] = ()) -> TableBlock:
    """Return a table with a row for each execution. The last column is the status that the workflow itself has set."""
    rows = tuple(
        (
            head.execution_id,
            head.display_status + (", rerun" if head.rerun_as else ""),
            head.workflow_key,
            str(head.last_seq),
            show_second(head.created_at),
            _lifetime(head) if head.ended_at else "-",
            (meta and meta.state) or "-",
        )
        for head, meta in zip_longest(heads, metas)
    )
    return TableBlock(("execution", "status", "workflow", "events", "started", "lasted", "own status"), rows)


def counts_table(found: c.Counts) -> TableBlock:
    """Return a table with the number of executions in each status, such as 12, or 1,000+ if there are more."""
    rows = tuple((status, f"{count:,}{'+' * (status in found.more)}") for status, count in found.counts.items())
    return TableBlock(("status", "executions"), rows)


# --- show -------------------------------------------------------------------------------------------------------------


CHILDREN_SHOWN = 100


def _declare_show(parser: ArgumentParser) -> None:
    declare_execution(parser)
    parser.add_argument("--last", type=int, default=100, metavar="N", help="show the newest N events (default: 100)")
    parser.add_argument("--all", action="store_true", help="show all steps, children and events")


async def _show(args: Namespace, session: Session) -> Exit:
    async with session.connect(args.url) as server:
        store = await choose_source(server.store, args.namespace, args.execution, session.output)
        head = await store.ask(c.ReadHead(namespace=args.namespace, execution_id=args.execution))
        if head.status is Status.DELETED:
            session.output.result({"head": head, "children": (), "events": ()}, format_head(head))
            return Exit.NOT_FOUND
        first = 1 if args.all else max(1, head.last_seq - args.last + 1)
        events = await read_slice(store, head, first, head.last_seq)
        children = await _read_children(store, head)
        ending = await read_ending(store, head)
        meta = await store.ask(c.ReadMeta(namespace=args.namespace, execution_id=args.execution))
        rows, now = ([], 0) if session.output.json else await _read_rows(store, head, children)
    lines = sort_by_task(rows) if args.all else arrange(rows)
    blocks: list[Block] = [format_head(head, meta)]
    if children:
        blocks.append(children_table(children if args.all else _choose_children(children)))
    if rows:
        blocks.append(timeline_table(lines, min(head.created_at, rows[0].began_at), now))
    blocks.append(events_table(events, head.created_at))
    session.output.result({"head": head, "meta": meta, "children": children, "events": events}, *blocks)
    if any(isinstance(line, Group) for line in lines):
        session.output.note("similar steps and children are folded; use --all to see each")
    if first > 1:
        session.output.note(f"{first - 1} earlier events not shown; use --all to see them")
    return WaitResult(head=head, last_event=ending).exit


async def _read_children(store: EventStore, head: Head) -> tuple[Edge, ...]:
    call = c.ReadChildren(namespace=head.namespace, execution_id=head.execution_id, incarnation=head.incarnation)
    edges: list[Edge] = []
    while page := (await store.ask(replace(call, after=edges[-1].child_key if edges else None))).items:
        edges += page
    return tuple(edges)


def _choose_children(edges: tuple[Edge, ...]) -> Iterable[Edge]:
    """Return all children if they are few, and otherwise the first ones, beginning with those that have failed."""
    if len(edges) <= CHILDREN_SHOWN:
        return edges
    return sorted(edges, key=lambda edge: (edge.status != "failed", edge.status == "completed"))[:CHILDREN_SHOWN]


async def _read_rows(store: EventStore, head: Head, children: Iterable[Edge]) -> tuple[list[Row], int]:
    """Return the rows of the whole log, and the time at which open ones end."""
    timeline = Timeline()
    async for event in iterate_slice(store, head, 1, head.last_seq):
        timeline.add(event)
    now = head.ended_at or (await store.ask(c.ReadWhy(namespace=head.namespace, execution_id=head.execution_id))).now
    return list_rows(timeline, head, now, children), now


def format_head(head: Head, meta: Meta | None = None) -> FieldsBlock:
    """Return the main fields of an execution. Fields that don't apply are left out."""
    fields = (
        ("execution", f"{head.namespace}/{head.execution_id}"),
        ("incarnation", str(int(head.incarnation))),
        ("status", head.display_status),
        ("rerun as", head.rerun_as and f"{chain_id(head.ref)}, incarnation {int(head.rerun_as)}"),
        ("rerun of", head.rerun_of),
        ("own status", meta and meta.meta and str(encode(read_status(meta.meta)))),
        ("tags", meta and ", ".join(meta.tags)),
        ("note", head.note),
        ("subject", head.subject),
        ("workflow", head.workflow_key),
        ("queue", head.queue or "none; workers never get it"),
        ("group", head.group),
        ("priority", head.priority and str(head.priority)),
        ("token", head.token.display),
        ("owner", head.owner and f"{head.owner} until {show_instant(head.lease_until)}"),
        ("parent", head.parent_incarnation and f"@{int(head.parent_incarnation)} under key {head.parent_key}"),
        ("started", show_instant(head.created_at)),
        ("not before", head.not_before and show_instant(head.not_before)),
        ("deadline", head.deadline_at and show_instant(head.deadline_at)),
        ("cancel requested", head.cancel_requested_at and _format_cancel(head)),
        ("waits for", "; ".join(map(format_wait, head.waits)) or None),
        (
            "unknown tail",
            "a newer server answered the park with an event that this one doesn't know" if head.unknown_tail else None,
        ),
        (
            "claims without progress",
            None if head.ended or not head.claims_without_progress else str(head.claims_without_progress),
        ),
        ("final status", head.status is Status.DELETED and f"{head.final_status}, result digest {head.result_digest}"),
        ("ended", head.ended_at and f"{show_instant(head.ended_at)} after {_lifetime(head)}"),
        ("archived up to", head.archived_seq and str(head.archived_seq)),
        ("log", f"{head.last_seq} events, {head.log_bytes} bytes"),
    )
    return FieldsBlock(tuple((name, value) for name, value in fields if value))


def _format_cancel(head: Head) -> str:
    requested = show_instant(head.cancel_requested_at)
    if head.ended:
        return requested
    return f"{requested}, to be terminated at {show_instant(head.cancel_deadline)} if still running"


def _lifetime(head: Head) -> str:
    return show_duration((head.ended_at or head.created_at) - head.created_at)


def children_table(edges: Iterable[Edge]) -> TableBlock:
    """Return a table with the children of an execution."""
    rows = tuple((edge.child_key, edge.child.execution_id, _format_edge(edge)) for edge in edges)
    return TableBlock(("key", "child", "status"), rows)


def _format_edge(edge: Edge) -> str:
    if edge.consumed_at_seq is not None:
        return f"{edge.status}, taken at event {edge.consumed_at_seq}"
    return f"{edge.status}, outcome ignored" if edge.ignored else edge.status


COMMANDS = (
    Command("list", "list executions, newest first", _declare_list, _list),
    Command("show", "show an execution's status, children and timeline", _declare_show, _show),
)
