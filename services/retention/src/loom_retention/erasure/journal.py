"""The journal: each request as a numbered object of the archive. A restored database finds those that it lacks."""

from __future__ import annotations

import logging
from dataclasses import replace

from pydantic import ValidationError

from loom.buckets.port import Bucket
from loom.kernel.model.raw_json import encode
from loom.retention.erasures import Erasure
from loom_retention.archive.batches import locate_object, put_verified
from loom_retention.erasure.catalogue import ErasureCatalogue, parse_receipt
from loom_servicekit.database.tables import Elsewhere

log = logging.getLogger(__name__)


class Journal:
    """The journal of one installation. Only the leader may use it. Its methods raise BucketUnavailable."""

    def __init__(self, bucket: Bucket, catalogue: ErasureCatalogue) -> None:
        self._bucket = bucket
        self._catalogue = catalogue

    async def append(self, erasure: Erasure) -> None:
        """Write a request behind all others."""
        installation, number = await self.recover()
        request = replace(erasure, state="running", remaining={}, remnants=(), debt_count=0, debts=())
        await put_verified(self._bucket, _name_entry(installation, number), encode(request).encode())
        await self._catalogue.add(erasure, number)

    async def recover(self) -> tuple[str, int]:
        """Add the requests that the catalogue lacks. Return the installation's name and the first free number."""
        installation, number = await self._catalogue.read_journal_end()
        while True:
            number += 1
            if (data := await locate_object(self._bucket, file := _name_entry(installation, number))) is None:
                return installation, number
            try:
                await self._catalogue.add(replace(parse_receipt(data), is_repeat=True), number)
            except Elsewhere:  # a split has moved the request with its namespace
                continue
            except ValidationError:  # after a crash during its write, the next number has the request
                log.warning("%s/%s is damaged, so it repeats no erasure", self._bucket.location, file)


def _name_entry(installation: str, number: int) -> str:
    return f"loom-erasures/{installation}/{number}.json"
