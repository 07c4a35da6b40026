"""The reading of executions and their event logs for a replay check. It needs only the scope `read`."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import suppress
from dataclasses import replace

from loom.client.values import Codec
from loom.errors import ExecutionGone, Gone
from loom.ids import ExecutionRef, Instant, Sequence
from loom.kernel import calls as c
from loom.kernel.model.events import Event, EventKind, kind_of
from loom.kernel.model.heads import LIVE, Head, Status
from loom.kernel.model.tallies import count_failed
from loom.kernel.store.digests import ended_link_id
from loom.stores.event_store import EventStore
from loom_cli.commands.list import PAGE_MAX, iterate_heads
from loom_cli.frame.output import Output
from loom_cli.frame.progress import collect_heads
from loom_cli.frame.values import open_values

ENDED_SEARCHED, ENDED_REPLAYED = 2_000, 100  # for each workflow
RUNS_MAX = 5  # how often to follow a chain that continues while it is read


async def list_open_heads(store: EventStore, namespace: str, output: Output) -> list[Head]:
    """Return the heads of all open executions.

    A chain that continues between two pages jumps to the top of the list, so the top is read a second time.
    """
    heads = {head.execution_id: head for head in await collect_heads(iterate_heads(store, namespace, LIVE), output)}
    seen = {head.incarnation for head in heads.values()}
    async for head, _ in iterate_heads(store, namespace, LIVE):
        if head.incarnation in seen:
            break
        heads[head.execution_id] = head
    return list(heads.values())


async def iterate_ended(store: EventStore, namespace: str, since: Instant | None) -> AsyncIterator[list[Head]]:
    """Yield the ended runs that have started since then, in pages. A rerun stands for the run that it has replaced."""
    page: list[Head] = []
    statuses = ("completed", "failed", "cancelled", "continued")
    async for head, _ in iterate_heads(store, namespace, statuses, started_since=since):
        page.append(head)
        if len(page) == PAGE_MAX:
            yield page
            page = []
    yield page


async def list_with_failed_items(store: EventStore, namespace: str, workflow: str) -> list[Head]:
    """Return the oldest executions with failed items that can be rerun, among the workflow's latest ended ones."""
    heads: list[Head] = []
    async for head, _ in iterate_heads(store, namespace, ("completed", "failed", "cancelled"), workflow=workflow):
        heads.append(head)
        if len(heads) == ENDED_SEARCHED:
            break
    return [head for head in heads if count_failed(head.tally) and head.is_rerunnable][-ENDED_REPLAYED:]


async def read_newest_run(store: EventStore, head: Head) -> tuple[Head, list[Event]]:
    """Return the log of the execution, or of its next run if it has continued since it was listed.

    The head has the status and last sequence of that log. Raises ExecutionGone and NotFound if it was deleted.
    """
    for _ in range(RUNS_MAX):
        try:
            read, events = await read_log(store, head)
            if read.status is not Status.CONTINUED:
                return read, events
        except Gone:
            pass
        head = await store.ask(c.ReadHead(namespace=head.namespace, execution_id=head.execution_id))
    return await read_log(store, head)


async def read_log(store: EventStore, head: Head) -> tuple[Head, list[Event]]:
    """Return all events of this run, and the head with their status and last sequence."""
    call = c.ReadEvents(namespace=head.namespace, execution_id=head.execution_id, incarnation=head.incarnation)
    events: list[Event] = []
    last = Sequence(0)
    while True:
        log = await store.ask(replace(call, from_seq=Sequence(last + 1)))
        events += log.events
        last = events[-1].seq if events else last
        if not log.events or last >= log.last_seq:
            return replace(head, status=log.status or head.status, last_seq=last), events


async def read_next_start(store: EventStore, events: list[Event]) -> list[Event]:
    """Return the first event of the run in which this log continues. Empty if there is none, or that run is deleted."""
    ends = (event.payload.parse() for event in events if event.kind == EventKind.EXECUTION_CONTINUED)
    for run in (ExecutionRef.decode(end["next"]) for end in ends):
        for id in (run.execution_id, ended_link_id(run)):
            with suppress(ExecutionGone):
                call = c.ReadEvents(namespace=run.namespace, execution_id=id, incarnation=run.incarnation, limit=1)
                return list((await store.ask(call)).events)
    return []


async def decode_values(store: EventStore, head: Head, events: list[Event], codec: Codec | None) -> tuple[Event, ...]:
    """Return the events as a worker passes them on, with large and coded values. Raises the codec's errors."""
    values = open_values(store, head.namespace, codec)
    return tuple([await values.read_event(event) if kind_of(event.kind) else event for event in events])
