"""The part of a round that deletes large values, and their objects in the bucket."""

from __future__ import annotations

from dataclasses import replace

from loom.buckets.port import Bucket, BucketUnavailable
from loom.kernel import calls as c
from loom.kernel.model.objects import ObjectName
from loom.retention.erasures import Remnant, RemnantKind
from loom_retention.effects import read_clock
from loom_retention.erasure.index import CopyIndex
from loom_retention.erasure.receipts import LARGE_VALUE
from loom_retention.erasure.rounds import Round

AT_ONCE = 100  # values, of up to 16 MiB each


async def erase_values(round: Round, bucket: Bucket | None, index: CopyIndex | None) -> None:
    """Delete the noted values that nothing else uses. Pass the `index` only if it is up to date."""
    gone = 0
    async for page in round.notes.read("value"):
        digests = tuple(digest for digest, gone_at in page.items() if gone_at is None)
        gone += len(page) - len(digests)
        for first in range(0, len(digests), AT_ONCE):
            await round.check_leadership()
            gone += await _erase(round, bucket, index, digests[first : first + AT_ONCE])
    round.erasure = replace(round.erasure, large_values=gone)


async def _erase(round: Round, bucket: Bucket | None, index: CopyIndex | None, digests: tuple[str, ...]) -> int:
    """Return how many of the values are gone. A pointer goes after its object, which only it names."""
    call, gone = c.EraseValues(namespace=round.erasure.namespace, digests=digests), set(digests)
    for kept in (await round.store.ask(call)).kept:
        name = ObjectName(namespace=call.namespace, digest=kept.digest)
        if reason := await _why_kept(kept, name, index) or await _delete_object(bucket, name):
            round.remnants.add(Remnant(kind=reason[0], name=_shorten(kept), why=reason[1]))
            gone.remove(kept.digest)
        else:
            await round.store.ask(replace(call, digests=(kept.digest,), with_pointers=True))
    await round.notes.write({"value": gone}, gone_at=await read_clock(round.store))
    return len(gone)


async def _why_kept(kept: c.KeptValue, name: ObjectName, index: CopyIndex | None) -> tuple[RemnantKind, str] | None:
    match kept.why:
        case "used":
            return "shared", "an execution or a schedule that remains has the same large value"
        case "stored-again":
            return "delayed", "the value was stored again, perhaps for somebody else, and is deleted a day after that"
        case "archived-object" if index is None or not await index.is_object_free(name.namespace, name.digest):
            return "shared", "another archived execution may refer to the same object"
    return None


async def _delete_object(bucket: Bucket | None, name: ObjectName) -> tuple[RemnantKind, str] | None:
    """Return why the object couldn't be deleted, or None."""
    if bucket is None:
        return "failed", "the value is in a bucket: set LOOM_LARGE_VALUES for retention, too"
    try:
        await bucket.delete(name.path)
    except BucketUnavailable as error:
        return "failed", str(error)
    return None


def _shorten(kept: c.KeptValue) -> str:
    """Name a value by too little of its digest to confirm a guess with certainty, because receipts are kept forever."""
    return f"{LARGE_VALUE} {kept.digest[:4]}…"
