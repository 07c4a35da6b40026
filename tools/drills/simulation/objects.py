"""The bucket of a story. Its values are tiny, so the limits are lowered until every coded one becomes an object."""

from __future__ import annotations

from contextlib import AbstractContextManager
from itertools import count
from unittest.mock import patch

from loom.buckets.port import BucketUnavailable
from tests.fixtures.doubles.buckets import MemoryBucket

VALUE_BYTES = 250  # enough for a pointer
PADDING = bytes(VALUE_BYTES)
FAILS_EVERY = 5  # requests of a worker


def store_all_apart() -> AbstractContextManager[object]:
    """Keep no value in its event."""
    return patch("loom.client.values.storage.INLINE_BYTES", 0)


def steady_buckets() -> AbstractContextManager[object]:
    """Let no request to a bucket fail."""
    return patch.object(FlakyBucket, "_check")


class FlakyBucket(MemoryBucket):
    """A worker's way to the objects of another bucket, on which some requests fail."""

    def __init__(self, bucket: MemoryBucket) -> None:
        super().__init__()
        self.objects = bucket.objects
        self._requests = count(1)

    def _check(self) -> None:
        if next(self._requests) % FAILS_EVERY == 0:
            raise BucketUnavailable("the request has failed")
