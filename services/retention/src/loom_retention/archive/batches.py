"""The objects of one write to the archive. Each is a row of zstd frames, and no frame is shared by two executions."""

from __future__ import annotations

import hashlib
import secrets
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime

import zstandard

from loom.buckets.port import Bucket, BucketUnavailable
from loom.errors import Contended
from loom.ids import Instant
from loom.retention.archives import Frame, Manifest
from loom_retention.archive.catalogue import ArchiveCatalogue

OBJECT_BYTES = 8 << 20
"""An object ends with the frame that reaches this size. It is in memory until then."""

READ_BYTES_MAX = 1 << 30
PROBE = "loom-probe"


class Batch:
    """Packs frames into objects. Their names are random, so that a former leader can't overwrite another's.

    All methods raise BucketUnavailable.
    """

    def __init__(self, bucket: Bucket, catalogue: ArchiveCatalogue, namespace: str, now: Instant) -> None:
        self._bucket = bucket
        self._catalogue = catalogue
        self._now = now
        self._name = f"{namespace}/{datetime.fromtimestamp(now / 1000, UTC):%Y/%m/%d/%H%M%S}-{secrets.token_hex(12)}"
        self._objects = 0  # that are stored
        self._data = bytearray()
        self._compress = zstandard.ZstdCompressor().compress

    async def add(self, lines: str) -> Frame:
        """Add a frame. It is only safe after `commit`."""
        if len(self._data) >= OBJECT_BYTES:
            await self._store_object()
        data, offset = self._compress(lines.encode()), len(self._data)
        self._data += data
        file = name_object(self._name, self._objects)
        return Frame(file=file, offset=offset, bytes=len(data), sha256=hashlib.sha256(data).hexdigest())

    async def commit(self, manifests: Sequence[Manifest]) -> None:
        """Store the last object, then enter the executions into the catalogue."""
        await self._store_object()
        with _blame_catalogue():
            await self._catalogue.extend_batch(self._name, self._objects, manifests)

    async def _store_object(self) -> None:
        with _blame_catalogue():
            if self._objects:
                await self._catalogue.extend_batch(self._name, self._objects + 1)
            else:
                await self._catalogue.begin_batch(self._name, self._now)
        await put_verified(self._bucket, name_object(self._name, self._objects), bytes(self._data))
        self._objects += 1
        self._data.clear()


def name_object(batch: str, number: int) -> str:
    """Return the path of a batch's object. The first has the number 0."""
    return f"{batch}-{number}.jsonl.zst"


async def put_verified(bucket: Bucket, file: str, data: bytes) -> None:
    """Store an object and read it back, because a key may be allowed to write but not to read."""
    await bucket.put(file, data)
    if await bucket.read(file, 0, len(data)) != data:
        raise BucketUnavailable(f"{bucket.location}/{file} came back with other bytes than were written")


async def probe(bucket: Bucket) -> None:
    """Raise BucketUnavailable unless a small object can be written and read."""
    await put_verified(bucket, PROBE, b"Loom checks with this object that it can write and read.\n")


async def locate_object(bucket: Bucket, file: str) -> bytes | None:
    """Return a whole object, or None if it is missing. Raises BucketUnavailable.

    To a key that may not list the bucket, S3 denies access to a missing object. So that counts if the key works.
    """
    try:
        data = await bucket.read(file, 0, READ_BYTES_MAX)
    except BucketUnavailable as error:
        if str(error).endswith("AccessDenied"):
            await probe(bucket)
        elif not isinstance(error.__cause__, FileNotFoundError):
            raise
        return None
    if len(data) == READ_BYTES_MAX:
        raise BucketUnavailable(f"{bucket.location}/{file} is too large to be read at once")
    return data


@contextmanager
def _blame_catalogue() -> Iterator[None]:
    try:
        yield
    except Contended as error:
        raise BucketUnavailable(f"can't write the catalogue of the archive: {error}") from error
