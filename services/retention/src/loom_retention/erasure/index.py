"""The index of the archive's contents. Erasures fill it from the objects, so it covers the copies of every release."""

from __future__ import annotations

import json
from collections.abc import AsyncIterator, Iterable, Sequence
from dataclasses import asdict
from typing import Any, NamedTuple

from loom.ids import Incarnation, Instant, Namespace
from loom.kernel.erasure.rows import derive_prefix, is_derived
from loom.retention.archives import Manifest
from loom.retention.erasures import Erasure
from loom_retention.archive.catalogue import parse_manifests
from loom_retention.erasure.frames import Copy, Location
from loom_servicekit.database.tables import Request, Row, Tables

PAGE = 1_000


class Search(NamedTuple):
    """The last search of a batch, if it has had one. `fault`: why some of it couldn't be read."""

    batch: str
    searched_at: Instant | None
    fault: str | None


class CopyIndex:
    """The index in SQL. A copy is first condemned, then overwritten, and then cleared."""

    def __init__(self, tables: Tables) -> None:
        self._tables = tables

    async def read_batches(self, namespace: Namespace) -> list[Search]:
        """Return all batches of a namespace, also those without an entry."""
        rows, after = list(await self._tables.read("read_unused_batches")), ""
        while page := await self._tables.read("read_batches", after=after, limit=PAGE):
            rows += page
            after = page[-1]["batch"]
        return [Search(**row) for row in rows if row["batch"].startswith(f"{namespace}/")]

    async def read_entries(self, batch: str) -> tuple[Manifest, ...]:
        return parse_manifests(await self._tables.read("read_batch_entries", batch=batch))

    async def read_single_files(self, erasure: Erasure) -> tuple[Manifest, ...]:
        """Return the entries of format 1 that an erasure may concern. That format is older than subjects."""
        if (id := erasure.execution_id) is None:
            return ()
        ids = {"execution_id": id, "prefix": derive_prefix(id)}
        return parse_manifests(await self._tables.read("read_single_files", namespace=erasure.namespace, **ids))

    async def write_search(
        self, namespace: Namespace, search: Search, copies: Iterable[Copy], blanked: Iterable[Manifest]
    ) -> None:
        """Store a batch's copies, and remove the entries of `blanked` ones. A search only counts with a time."""
        requests: list[Request] = [("write_copy", {"namespace": namespace, **_encode_copy(copy)}) for copy in copies]
        requests += (("remove_entry", {"batch": search.batch, "incarnation": each.incarnation}) for each in blanked)
        if search.searched_at is not None:
            requests.append(("write_search", search._asdict()))
        if requests:
            await self._tables.write(*requests)

    async def read_copies(self, erasure: Erasure) -> AsyncIterator[list[Copy]]:
        """Yield pages of the copies with the erasure's subject, or of its id's runs and descendants, by batch."""
        name, id = "read_copies_of_root" if erasure.subject is None else "read_copies_of_subject", erasure.execution_id
        wanted = {"namespace": erasure.namespace, "subject": erasure.subject, "root": erasure.root, "limit": PAGE}
        after = {"batch": "", "incarnation": 0}
        while page := [_decode_copy(row) for row in await self._tables.read(name, **wanted, **after)]:
            yield [copy for copy in page if id is None or is_derived(copy.execution_id, id)]
            after = _name_copy(page[-1])

    async def condemn(self, copies: Sequence[Copy]) -> None:
        await self._tables.write(*(("condemn_copy", _name_copy(copy)) for copy in copies))

    async def read_condemned(self, batch: str) -> set[Location]:
        """Return the frames of a batch that any erasure has condemned."""
        rows = await self._tables.read("read_condemned_frames", batch=batch)
        return {location for row in rows for location in _decode_frames(row)}

    async def clear(self, copies: Sequence[Copy]) -> None:
        """Remove the entries of these copies, and forget whose they were."""
        await self._tables.write(*((name, _name_copy(c)) for c in copies for name in ("remove_entry", "clear_copy")))

    async def is_object_free(self, namespace: Namespace, digest: str) -> bool:
        """Return whether the copies that refer to an object are known, and all of them condemned."""
        rows = await self._tables.read("read_object_users", namespace=namespace, digest=digest)
        return bool(rows) and all(row["is_condemned"] for row in rows)


def _name_copy(copy: Copy) -> dict[str, Any]:
    return {"batch": copy.batch, "incarnation": copy.incarnation}


def _encode_copy(copy: Copy) -> dict[str, Any]:
    lists = {"frames": json.dumps(copy.frames), "digests": " ".join(copy.digests), "objects": " ".join(copy.objects)}
    return asdict(copy) | lists


def _decode_copy(row: Row) -> Copy:
    plain = {name: row[name] for name in ("batch", "execution_id", "subject", "created_at")}
    numbers: dict[str, Any] = {name: Incarnation(row[name]) for name in ("incarnation", "root")}
    lists = {name: row[name].split() for name in ("digests", "objects")}
    return Copy(**plain, **numbers, **lists, frames=_decode_frames(row))


def _decode_frames(row: Row) -> list[Location]:
    return [Location(*each) for each in json.loads(row["frames"])]
