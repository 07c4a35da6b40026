"""`loom archive`: lists the archived executions of an id, and writes one as JSON lines."""

from __future__ import annotations

from argparse import ArgumentParser, ArgumentTypeError, Namespace
from collections.abc import AsyncIterator
from dataclasses import replace

from loom.errors import NotFound
from loom.ids import ExecutionId, ExecutionRef, Incarnation
from loom.kernel.model.events import EventKind, read_next
from loom.kernel.model.heads import Head, Status
from loom.kernel.store.digests import ended_link_id
from loom.kernel.text.times import show_second
from loom.retention.archives import Manifest, ReadArchives
from loom.stores.event_store import EventStore
from loom_cli.exits import Exit
from loom_cli.frame.archived import ArchivedExecution, locate_head, locate_manifest, read_pages, warn_of_reuse
from loom_cli.frame.arguments import declare_server
from loom_cli.frame.command import Act, Command, with_store
from loom_cli.frame.output import Output, TableBlock


def _declare_list(parser: ArgumentParser) -> None:
    parser.add_argument("execution", metavar="ID", help="execution ID")
    parser.add_argument("--incarnation", type=_incarnation, metavar="N", help="only this execution of a reused ID")


def _declare_get(parser: ArgumentParser) -> None:
    _declare_list(parser)
    parser.add_argument("--links", action="store_true", help="all archived runs of its chain, oldest first")


def _incarnation(text: str) -> Incarnation:
    try:
        return Incarnation.parse(text)
    except ValueError:
        raise ArgumentTypeError(f"{text!r} is not an incarnation; `loom archive list ID` prints them") from None


async def _list(store: EventStore, args: Namespace, output: Output) -> Exit:
    call = ReadArchives(namespace=args.namespace, execution_id=args.execution, incarnation=args.incarnation)
    found = await store.ask(call)
    rows = tuple(
        (
            str(int(manifest.incarnation)),
            manifest.final_status,
            str(manifest.events),
            show_second(manifest.archived_at),
            manifest.location or manifest.file,
        )
        for manifest in found.items
    )
    output.result(found, TableBlock(("incarnation", "status", "events", "archived", "object"), rows))
    return Exit.COMPLETED if rows else Exit.NOT_FOUND


async def _get(store: EventStore, args: Namespace, output: Output) -> Exit:
    async for manifest in _choose_manifests(store, args, output):
        async for page in read_pages(store, manifest):
            output.lines(page)
    return Exit.COMPLETED


async def _choose_manifests(store: EventStore, args: Namespace, output: Output) -> AsyncIterator[Manifest]:
    """Yield what the arguments ask for. While the store knows the id, an earlier execution is never taken for it."""
    head = None if args.incarnation is not None else await locate_head(store, args.namespace, args.execution)
    if head is None or not args.links:
        manifest = await locate_manifest(
            store, args.namespace, args.execution, head.incarnation if head else args.incarnation
        )
        if manifest is None:
            raise NotFound(_why_absent(args.execution, head, output))
        if head is None and args.incarnation is None:
            await warn_of_reuse(store, manifest, output)
        if not args.links:
            yield manifest
            return
        head = (await ArchivedExecution.read(store, manifest)).head
    async for manifest in _list_links(store, head, output):
        yield manifest


def _why_absent(execution: str, head: Head | None, output: Output) -> str:
    earlier = f"`{output.commands.format('archive', 'list', execution)}` lists all that had this ID"
    if head is None:
        return f"the archive has no {execution} that matches; {earlier}"
    state = "was deleted without a copy in the archive" if head.status is Status.DELETED else "isn't archived yet"
    return f"{execution} {state}; {earlier}"


async def _list_links(store: EventStore, last: Head, output: Output) -> AsyncIterator[Manifest]:
    """Yield the runs of a chain up to `last`, or up to the first that the archive lacks. Each run names the next."""
    chain_id, _, suffix = last.execution_id.rpartition("~")
    first = ExecutionRef(
        namespace=last.namespace,
        execution_id=ExecutionId(chain_id) if suffix == str(int(last.incarnation)) else last.execution_id,
        incarnation=Incarnation(last.chain),
    )
    run = first
    while True:
        name = last.execution_id if run.incarnation == last.incarnation else ended_link_id(run)
        manifest = await locate_manifest(store, run.namespace, name, run.incarnation)
        if manifest is None and run is first:
            raise NotFound(f"the archive lacks {name}, the first run of this chain")
        if manifest is None:
            output.warn(f"the lines end before {name}, which isn't in the archive")
            return
        yield manifest
        if run.incarnation == last.incarnation:
            return
        archived = await ArchivedExecution.read(store, manifest)
        if archived.head.rerun_as is not None:
            run = replace(run, incarnation=archived.head.rerun_as)
            continue
        end = next((event for event in reversed(archived.events) if event.kind == EventKind.EXECUTION_CONTINUED), None)
        if end is None:
            output.warn(f"the lines end after {name}, whose log lacks the event that names the next run")
            return
        run = replace(run, incarnation=read_next(end).incarnation)


ACTS = (
    Act("get", "write the last known execution of an ID as JSON lines", _declare_get, with_store(_get)),
    Act("list", "list the archived executions of an ID", _declare_list, with_store(_list)),
)
COMMAND = Command(
    "archive",
    declare_server,
    details="The exit code is 6 if the archive doesn't have the execution.",
    acts=ACTS,
)
