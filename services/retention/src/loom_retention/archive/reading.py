"""The answers to calls that read the archive."""

from __future__ import annotations

import asyncio
import hashlib
import io
from collections.abc import Iterator
from itertools import islice

import zstandard

from loom.buckets.port import Bucket, BucketUnavailable
from loom.errors import NotFound, StoreUnavailable
from loom.retention import archives as c
from loom.retention.paths import CHECK_ARCHIVE, READ_ARCHIVE, READ_ARCHIVES
from loom_retention.archive.batches import probe
from loom_retention.archive.catalogue import ArchiveCatalogue
from loom_retention.archive.losses import why_unreadable
from loom_servicekit.api.routes import Route, routes_of

PAGE_BYTES = 2 << 20  # of format 1, whose only frame may have any size; a page ends with the line that reaches this
PROBE_S = 8  # less than a caller waits for the response


class ArchiveReader:
    """Reads executions of both formats. Without a `bucket`, only the catalogue can be read."""

    def __init__(self, bucket: Bucket | None, catalogue: ArchiveCatalogue) -> None:
        self._bucket = bucket
        self._catalogue = catalogue

    @property
    def routes(self) -> tuple[Route, ...]:
        return routes_of(
            "retention", {READ_ARCHIVES: self.list_manifests, READ_ARCHIVE: self.read_page, CHECK_ARCHIVE: self.check}
        )

    async def list_manifests(self, call: c.ReadArchives) -> c.Manifests:
        found = await self._catalogue.read(call.namespace, call.execution_id, call.incarnation, call.limit)
        return c.Manifests(items=found)

    async def read_page(self, call: c.ReadArchive) -> c.ArchivePage:
        """Raises NotFound if the catalogue lacks the execution, and StoreUnavailable if only the bucket does."""
        found = await self._catalogue.read(call.namespace, call.execution_id, call.incarnation)
        if not found:
            raise NotFound(f"the archive has no {call.execution_id}@{int(call.incarnation)}")
        frames, number = found[0].frames, int(call.cursor or 0)
        if found[0].format == 1:
            data = await self._read_frame(frames[0])
            lines, has_more = await asyncio.to_thread(_cut_page, data, number)
        elif number < len(frames):
            lines, has_more = zstandard.decompress(await self._read_frame(frames[number])), number + 1 < len(frames)
        else:
            lines, has_more = b"", False
        return c.ArchivePage(lines=lines.decode(), cursor=str(number + 1) if has_more else None)

    async def check(self, call: c.CheckArchive) -> c.ArchiveState:
        if self._bucket is None:
            return c.ArchiveState(warning=await why_unreadable(None, self._catalogue))
        fault = warning = None
        try:
            async with asyncio.timeout(PROBE_S):
                await probe(self._bucket)
                warning = await why_unreadable(self._bucket, self._catalogue)
        except BucketUnavailable as error:
            fault = str(error)
        except TimeoutError:
            fault = f"{self._bucket.location} didn't respond within {PROBE_S} seconds"
        return c.ArchiveState(location=self._bucket.location, fault=fault, warning=warning)

    async def _read_frame(self, frame: c.Frame) -> bytes:
        if self._bucket is None:
            raise StoreUnavailable(
                f"retention can't read {frame.file}: set LOOM_ARCHIVE to the archive that has it", failed_part="archive"
            )
        try:
            data = await self._bucket.read(frame.file, frame.offset, frame.bytes)
        except BucketUnavailable as error:
            raise StoreUnavailable(
                f"retention {error}; if LOOM_ARCHIVE has changed, copy the old archive", failed_part="archive"
            ) from error
        if hashlib.sha256(data).hexdigest() != frame.sha256:
            raise StoreUnavailable(
                f"{self._bucket.location}/{frame.file} was changed after it was archived: restore it from a backup",
                failed_part="archive",
            )
        return data


def _cut_page(data: bytes, number: int) -> tuple[bytes, bool]:
    """Return a page of a compressed file, and whether another follows."""
    pages = islice(_list_pages(data), number, None)
    return next(pages, b""), next(pages, None) is not None


def _list_pages(data: bytes) -> Iterator[bytes]:
    with io.BufferedReader(zstandard.ZstdDecompressor().stream_reader(data)) as plain:
        while lines := plain.readlines(PAGE_BYTES):
            yield b"".join(lines)
