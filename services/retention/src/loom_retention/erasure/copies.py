"""The part of a round that erases copies in the archive."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby

from loom.buckets.port import Bucket, BucketUnavailable
from loom.kernel import calls as c
from loom.retention.erasures import Remnant
from loom_retention.archive.batches import locate_object, put_verified
from loom_retention.erasure.frames import Copy, Location, blank_frames
from loom_retention.erasure.index import CopyIndex
from loom_retention.erasure.receipts import describe_later
from loom_retention.erasure.rounds import Round
from loom_retention.erasure.search import MISSING, search_archive

SUFFIX, MANIFEST_SUFFIX = ".jsonl.zst", ".manifest.json"  # of the two files of format 1


async def erase_copies(round: Round, bucket: Bucket | None, index: CopyIndex) -> None:
    """Erase every copy that the erasure covers, and clear its tombstone. Raises BucketUnavailable."""
    async for remnants in search_archive(bucket, index, round.erasure):
        round.remnants.add(*remnants)
        await round.check_leadership()
    if bucket is None:
        return
    async for page in index.read_copies(round.erasure):  # first, because a later descendant may be in an earlier batch
        await round.notes.write({"root": (str(int(each.root)) for each in page if round.is_early(each))})
    async for page in index.read_copies(round.erasure):
        covered = []
        for copy in page:
            if await round.covers(copy):
                covered.append(copy)
            else:
                round.remnants.add(describe_later(copy.execution_id))
        for _, copies in groupby(covered, lambda copy: copy.batch):
            await round.check_leadership()
            await _erase_in_batch(round, bucket, index, list(copies))


async def _erase_in_batch(round: Round, bucket: Bucket, index: CopyIndex, copies: Sequence[Copy]) -> None:
    batch, incarnations = copies[0].batch, tuple(copy.incarnation for copy in copies)
    await round.notes.write({"value": (digest for copy in copies for digest in copy.digests)})
    await round.store.ask(c.EraseExecutions(**round.address, tombstones=incarnations))
    await index.condemn(copies)
    try:
        missing = await overwrite_condemned(bucket, index, batch)
    except BucketUnavailable as error:
        round.remnants.add(Remnant(kind="failed", name=batch, why=str(error)))
        return
    erased = [copy for copy in copies if missing.isdisjoint(location.file for location in copy.frames)]
    if len(erased) < len(copies):
        round.remnants.add(Remnant(kind="unreadable", name=batch, why=MISSING))
    if erased:
        await round.notes.write({"copy": (str(int(copy.incarnation)) for copy in erased)})
        await index.clear(erased)


async def overwrite_condemned(bucket: Bucket, index: CopyIndex, batch: str) -> set[str]:
    """Blank all condemned frames of a batch, and return the objects that are missing.

    It reads the list again afterwards, because a former leader may just have written back what the new one has blanked.
    """
    blanked, missing = set[Location](), set[str]()
    while (condemned := await index.read_condemned(batch)) != blanked:
        # The last object first: while a copy has its first frame, a new search finds the others.
        for file in sorted({location.file for location in condemned}, key=lambda file: (len(file), file), reverse=True):
            if (data := await locate_object(bucket, file)) is None:
                missing.add(file)
            elif (changed := blank_frames(data, (location for location in condemned if location.file == file))) != data:
                await put_verified(bucket, file, changed)
        blanked = condemned
    if batch.endswith(SUFFIX):
        await bucket.delete(batch.removesuffix(SUFFIX) + MANIFEST_SUFFIX)
    return missing
