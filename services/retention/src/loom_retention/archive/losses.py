"""The check that the archive still has what its catalogue lists. A folder that has vanished is simply made again."""

from __future__ import annotations

from loom.buckets.folder import Folder
from loom.buckets.port import Bucket, BucketUnavailable
from loom_retention.archive.catalogue import ArchiveCatalogue


async def why_unreadable(bucket: Bucket | None, catalogue: ArchiveCatalogue) -> str | None:
    """Return why earlier copies can't be read, or None.

    It tries a recent copy. In a folder it also tries an old one, which a bucket may have expired by a lifecycle rule.
    """
    samples = await catalogue.read_samples()
    if bucket is None:
        unset = "LOOM_ARCHIVE isn't set, but was before: copies can't be read, and executions are deleted without one"
        return unset if samples else None
    for manifest in samples if isinstance(bucket, Folder) else samples[:1]:
        frame, lost = manifest.frames[-1], "the archive lacks copies that its catalogue lists"
        try:
            if not await bucket.read(frame.file, frame.offset + frame.bytes - 1, 1):
                return f"{lost}: {bucket.location}/{frame.file} is too short"
        except BucketUnavailable as error:
            return f"{lost}, or can't be reached: {error}"
    return None
