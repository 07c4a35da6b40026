"""The deletion of objects with large values. The store says which nothing has used for a day."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Sequence

from loom import metrics
from loom.buckets.port import Bucket, BucketUnavailable
from loom.kernel.model.objects import ObjectName

AT_ONCE = 20  # requests

log = logging.getLogger(__name__)


async def delete_objects(bucket: Bucket | None, names: Sequence[ObjectName]) -> tuple[ObjectName, ...]:
    """Delete objects, and return those that are gone. The store lists the others again for the next sweep."""
    if bucket is None:
        if names:
            log.warning("unused large values stay in their bucket: set LOOM_LARGE_VALUES for retention, too")
        return ()
    deleted: list[ObjectName] = []
    for first in range(0, len(names), AT_ONCE):
        some = names[first : first + AT_ONCE]
        errors = await asyncio.gather(*(_delete(bucket, name) for name in some))
        deleted += (name for name, error in zip(some, errors, strict=True) if error is None)
        if failed := [error for error in errors if error is not None]:
            metrics.RETENTION_ERRORS.add(len(failed), reason="delete")
            log.warning("%d unused large values stay until the next sweep: %s", len(failed), failed[0])
    return tuple(deleted)


async def _delete(bucket: Bucket, name: ObjectName) -> BucketUnavailable | None:
    try:
        await bucket.delete(name.path)
    except BucketUnavailable as error:
        return error
    return None
