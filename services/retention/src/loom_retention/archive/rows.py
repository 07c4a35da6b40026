"""Reading an execution of any size from the store, page by page."""

from __future__ import annotations

from collections.abc import AsyncIterator
from typing import Any

from loom.errors import NotFound
from loom.ids import Sequence
from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head, InboxMessage
from loom.kernel.model.large_values import list_digests
from loom.kernel.model.parks import Edge
from loom.kernel.model.records import NewTranscript
from loom.kernel.retention.archive_lines import LargeValue, Row
from loom.stores.event_store import EventStore

PAGE = 500


async def read_rows(store: EventStore, head: Head) -> AsyncIterator[Row]:
    """Yield the head, all events, edges, unread messages and transcripts, the meta, and the large values they use."""
    seen: dict[str, Any] = {
        "namespace": head.namespace,
        "execution_id": head.execution_id,
        "incarnation": head.incarnation,
    }
    digests: set[str] = set()
    yield head
    async for event in _read_events(store, seen, head.last_seq):
        digests.update(list_digests((event.payload, event.types)))
        yield event
    async for edge in _read_edges(store, seen):
        digests.update(list_digests((edge.outcome, edge.types)))
        yield edge
    async for message in _read_messages(store, seen):
        digests.update(list_digests((message.payload, message.types)))
        yield message
    meta = await store.ask(c.ReadMeta(**seen))
    if meta.version:
        yield meta
    async for transcript in _read_transcripts(store, seen):
        yield transcript
    for digest in sorted(digests):
        try:
            stored = await store.ask(c.ReadValue(namespace=head.namespace, digest=digest))
        except NotFound:  # the text of another namespace's reference, which is no reference here
            await store.ask(c.ReadMeta(**seen))  # raises if the value has only gone with the execution
        else:
            yield LargeValue(digest=digest, data=stored.data)


async def _read_events(store: EventStore, seen: dict[str, Any], last_seq: Sequence) -> AsyncIterator[Event]:
    after = 0
    while after < last_seq:
        call = c.ReadEvents(**seen, from_seq=Sequence(after + 1), limit=min(PAGE, last_seq - after))
        page = (await store.ask(call)).events
        for event in page:
            if event.seq <= last_seq:
                yield event
        after = page[-1].seq if page else last_seq


async def _read_edges(store: EventStore, seen: dict[str, Any]) -> AsyncIterator[Edge]:
    after = None
    while page := (await store.ask(c.ReadChildren(**seen, after=after, limit=PAGE))).items:
        for edge in page:
            yield edge
        after = page[-1].child_key


async def _read_messages(store: EventStore, seen: dict[str, Any]) -> AsyncIterator[InboxMessage]:
    after = 0
    while page := (await store.ask(c.ReadInbox(**seen, after=after, limit=PAGE))).items:
        for message in page:
            yield message
        after = page[-1].inbox_seq


async def _read_transcripts(store: EventStore, seen: dict[str, Any]) -> AsyncIterator[NewTranscript]:
    after = None
    while page := (await store.ask(c.ListTranscripts(**seen, after=after, limit=PAGE))).items:
        for each in page:
            stored = await store.ask(c.ReadTranscript(**seen, ref=each.ref))
            yield NewTranscript(ref=each.ref, data=stored.data)
        after = page[-1].ref
