"""The search of the archive: its objects are read once, when an erasure first needs to know what is in them."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Iterable, Sequence
from itertools import count

from zstandard import ZstdError

from loom.buckets.port import Bucket
from loom.retention.archives import Manifest
from loom.retention.erasures import Erasure, Remnant
from loom_retention.archive.batches import locate_object, name_object
from loom_retention.erasure.frames import Contents, Location
from loom_retention.erasure.index import CopyIndex, Search

MISSING = "the archive lacks this object: unless it has expired, bring it back and erase again"
UNSET = "LOOM_ARCHIVE isn't set, but was before: set it and erase again, or delete that archive"


async def search_archive(bucket: Bucket | None, index: CopyIndex, erasure: Erasure) -> AsyncIterator[list[Remnant]]:
    """Bring the index up to date. After each batch, yield what can't be read. Raises BucketUnavailable.

    Each erasure tries once more the batches that an earlier one couldn't read.
    """
    batches, singles = await index.read_batches(erasure.namespace), await index.read_single_files(erasure)
    if bucket is None:
        yield [Remnant(kind="unreadable", name="the archive", why=UNSET)] if batches or singles else []
        return
    earlier = []
    for last in batches:
        if last.searched_at is None or (last.fault and last.searched_at < erasure.requested_at):
            files = (name_object(last.batch, number) for number in count())
            yield await _search(bucket, index, erasure, last.batch, files, await index.read_entries(last.batch))
        else:
            earlier += _describe(last)
    for entry in singles:
        yield await _search(bucket, index, erasure, entry.file, [entry.file], [entry])
    yield earlier


async def _search(
    bucket: Bucket, index: CopyIndex, erasure: Erasure, batch: str, files: Iterable[str], entries: Sequence[Manifest]
) -> list[Remnant]:
    """Index a batch. One without entries may still grow. A restored catalogue may have entries of blanks."""
    contents = Contents(batch)
    fault = await _read_objects(bucket, contents, files, {frame.file for each in entries for frame in each.frames})
    search = Search(batch, erasure.requested_at if entries else None, fault)
    blanked = (each for each in entries if Location(each.file, each.offset, each.bytes) in contents.blanks)
    await index.write_search(erasure.namespace, search, contents.copies, blanked)
    return _describe(search)


async def _read_objects(bucket: Bucket, contents: Contents, files: Iterable[str], expected: set[str]) -> str | None:
    """Read until the `expected` objects are past and one is missing. Return why any couldn't be read, or None."""
    fault = None
    for file in files:
        data = await locate_object(bucket, file)
        if data is None and not expected:
            break
        expected = expected - {file}
        if why := MISSING if data is None else await asyncio.to_thread(_add_object, contents, file, data):
            fault = why
            contents.interrupt()
    return fault


def _add_object(contents: Contents, file: str, data: bytes) -> str | None:
    try:
        contents.add_object(file, data)
    except (ZstdError, ValueError, LookupError):
        return f"{file} is damaged: restore it and erase again, or delete it"
    return None


def _describe(search: Search) -> list[Remnant]:
    return [Remnant(kind="unreadable", name=search.batch, why=search.fault)] if search.fault else []
