"""The archive: a folder of event logs as JSON lines, compressed with zstd, each with a manifest.

Payloads are strings in these lines and are never parsed, so that they can be restored byte for byte (I47).
"""

from __future__ import annotations

import asyncio
import hashlib
import io
import os
from collections import Counter
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, fields
from pathlib import Path
from typing import Any

import zstandard

from loom.errors import NotFound
from loom.ids import Instant
from loom.ids import Sequence as Seq
from loom.kernel.calls import (
    ListTranscripts,
    ReadChildren,
    ReadEvents,
    ReadInbox,
    ReadMeta,
    ReadTranscript,
    ReadValue,
)
from loom.kernel.events import Event
from loom.kernel.heads import Head, InboxMessage
from loom.kernel.parks import Edge
from loom.kernel.raw_json import RawJson, encode
from loom.kernel.records import Meta, NewTranscript
from loom.kernel.values import list_digests
from loom.retention.archives import Manifest
from loom.stores.event_store import EventStore

FORMAT = 1
PAGE = 500


@dataclass(frozen=True, slots=True)
class LargeValue:
    """A large value to which an event, a message or an outcome refers."""

    digest: str
    data: bytes


Row = Head | Event | Edge | InboxMessage | Meta | NewTranscript | LargeValue


class Incomplete(Exception):
    """Rows are missing from what the store returned, so the log isn't archived and must not be deleted."""


class FolderArchive:
    """An archive in a folder. Files are named by incarnation, which is unique, and appear complete or not at all."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    async def write(self, store: EventStore, head: Head, now: Instant) -> Manifest:
        """Archive an execution that has ended, and replace its earlier file if there is one.

        Raises Incomplete if rows are missing, and any error from reading them. Then it leaves no files behind.
        """
        writer = _ArchiveWriter(self._folder / f"{head.incarnation % 100:02}" / f"{head.incarnation}.jsonl.zst")
        try:
            async for rows in read_rows(store, head):
                await asyncio.to_thread(writer.add, rows)
            _check_complete(writer.counts, head)
            return await asyncio.to_thread(self._finish, writer, head, now)
        finally:
            writer.discard()

    def _finish(self, writer: _ArchiveWriter, head: Head, now: Instant) -> Manifest:
        writer.close()
        manifest = Manifest(
            format=FORMAT,
            namespace=head.namespace,
            execution_id=head.execution_id,
            incarnation=head.incarnation,
            final_status=str(head.final_status),
            last_seq=head.last_seq,
            events=writer.counts["event"],
            edges=writer.counts["edge"],
            messages=writer.counts["message"],
            bytes=writer.bytes,
            sha256=writer.sha256,
            archived_at=now,
            file=str(writer.path.relative_to(self._folder)),
        )
        writer.publish(manifest)
        return manifest


def read_archived(folder: Path, manifest: Manifest) -> Iterator[str]:
    """Yield the lines of an archived log. Raises ValueError if the file was changed after it was written."""
    with (folder / manifest.file).open("rb") as file:
        if hashlib.file_digest(file, "sha256").hexdigest() != manifest.sha256:
            raise ValueError(f"{manifest.file} was changed after it was archived: its digest differs from the manifest")
        file.seek(0)
        with zstandard.ZstdDecompressor().stream_reader(file) as plain:
            yield from io.TextIOWrapper(plain, encoding="utf-8", newline="\n")


async def read_rows(store: EventStore, head: Head) -> AsyncIterator[Sequence[Row]]:
    """Yield the head, all events, edges, unread messages and transcripts, the meta, and the large values they use."""
    seen: dict[str, Any] = {
        "namespace": head.namespace,
        "execution_id": head.execution_id,
        "incarnation": head.incarnation,
    }
    digests: set[str] = set()
    yield (head,)
    async for events in _read_events(store, seen):
        digests |= {*list_digests(text for event in events for text in (event.payload, event.types))}
        yield events
    async for edges in _read_edges(store, seen):
        digests |= {*list_digests(text for edge in edges for text in (edge.outcome, edge.types))}
        yield edges
    async for messages in _read_messages(store, seen):
        digests |= {*list_digests(text for message in messages for text in (message.payload, message.types))}
        yield messages
    meta = await store.ask(ReadMeta(**seen))
    if meta.version:
        yield (meta,)
    async for transcript in _read_transcripts(store, seen):
        yield (transcript,)
    for digest in sorted(digests):
        with suppress(NotFound):  # the text of another namespace's reference, which is no reference here
            stored = await store.ask(ReadValue(namespace=head.namespace, digest=digest))
            yield (LargeValue(digest, stored.data),)


async def _read_events(store: EventStore, seen: dict[str, Any]) -> AsyncIterator[tuple[Event, ...]]:
    events: tuple[Event, ...] = (await store.ask(ReadEvents(**seen, limit=PAGE))).events
    while events:
        yield events
        after = Seq(events[-1].seq + 1)
        events = (await store.ask(ReadEvents(**seen, from_seq=after, limit=PAGE))).events


async def _read_edges(store: EventStore, seen: dict[str, Any]) -> AsyncIterator[tuple[Edge, ...]]:
    edges: tuple[Edge, ...] = (await store.ask(ReadChildren(**seen, limit=PAGE))).items
    while edges:
        yield edges
        edges = (await store.ask(ReadChildren(**seen, after=edges[-1].child_key, limit=PAGE))).items


async def _read_messages(store: EventStore, seen: dict[str, Any]) -> AsyncIterator[tuple[InboxMessage, ...]]:
    messages: tuple[InboxMessage, ...] = (await store.ask(ReadInbox(**seen, limit=PAGE))).items
    while messages:
        yield messages
        messages = (await store.ask(ReadInbox(**seen, after=messages[-1].inbox_seq, limit=PAGE))).items


async def _read_transcripts(store: EventStore, seen: dict[str, Any]) -> AsyncIterator[NewTranscript]:
    """Yield them one by one, because each may have many megabytes."""
    page = (await store.ask(ListTranscripts(**seen, limit=PAGE))).items
    while page:
        for each in page:
            stored = await store.ask(ReadTranscript(**seen, ref=each.ref))
            yield NewTranscript(ref=each.ref, data=stored.data)
        page = (await store.ask(ListTranscripts(**seen, after=page[-1].ref, limit=PAGE))).items


def _check_complete(counts: Counter[str], head: Head) -> None:
    if counts["event"] != head.last_seq:
        raise Incomplete(f"{head.execution_id} has {head.last_seq} events, but the store returned {counts['event']}")


class _ArchiveWriter:
    """Writes a compressed log to a temporary file. `publish` moves it to its path once it is complete."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.counts: Counter[str] = Counter()
        self.bytes = 0
        self._digest = hashlib.sha256()
        self._zstd = zstandard.ZstdCompressor().compressobj()
        path.parent.mkdir(parents=True, exist_ok=True)
        self._unfinished = path.with_suffix(f".{os.getpid()}.part")
        self._file = self._unfinished.open("wb")

    @property
    def sha256(self) -> str:
        return self._digest.hexdigest()

    def add(self, rows: Sequence[Row]) -> None:
        for row in rows:
            kind = _KINDS[type(row)]
            self.counts[kind] += 1
            self._write(self._zstd.compress(encode({kind: _fields_of(row)}).encode() + b"\n"))

    def close(self) -> None:
        self._write(self._zstd.flush())
        _flush(self._file)

    def publish(self, manifest: Manifest) -> None:
        """Move the log into place, then write its manifest, so that a manifest never exists without its log."""
        os.replace(self._unfinished, self.path)
        manifest_path = self.path.with_name(self.path.name.replace(".jsonl.zst", ".manifest.json"))
        unfinished = manifest_path.with_suffix(f".{os.getpid()}.part")
        with unfinished.open("wb") as file:
            file.write(encode(manifest).encode() + b"\n")
            _flush(file)
        os.replace(unfinished, manifest_path)

    def discard(self) -> None:
        """Delete the temporary file. Has no effect after `publish`."""
        self._file.close()
        self._unfinished.unlink(missing_ok=True)

    def _write(self, data: bytes) -> None:
        self._digest.update(data)
        self.bytes += len(data)
        self._file.write(data)


_KINDS: dict[type, str] = {
    Head: "head",
    Event: "event",
    Edge: "edge",
    InboxMessage: "message",
    Meta: "meta",
    NewTranscript: "transcript",
    LargeValue: "value",
}


def _fields_of(row: Row) -> dict[str, Any]:
    """Return the row's fields by name, with payloads as strings."""
    values = {field.name: getattr(row, field.name) for field in fields(row) if not field.metadata.get("hidden")}
    return {name: str(value) if isinstance(value, RawJson) else value for name, value in values.items()}


def _flush(file: io.BufferedWriter) -> None:
    file.flush()
    os.fsync(file.fileno())
