"""The places for the archive's objects: a folder, or a bucket of S3."""

from __future__ import annotations

import asyncio
import os
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict
from datetime import timedelta
from pathlib import Path
from typing import Any, Protocol

from obstore.exceptions import BaseError
from obstore.store import S3Store

from loom_retention.archive.settings import BUCKET, S3Settings

RETRIES = 2  # of a request; the next sweep tries again anyway
TIMEOUT = timedelta(seconds=30)  # of a request, which has up to 30 MB


class ArchiveUnavailable(Exception):
    """The archive or its catalogue failed. Nothing may be deleted that was meant to go there."""


class Bucket(Protocol):
    """Objects by their path. All methods raise ArchiveUnavailable. `location` is the address for people."""

    location: str

    async def put(self, file: str, data: bytes) -> None:
        """Store an object durably."""

    async def read(self, file: str, offset: int, length: int) -> bytes:
        """Return a part of an object, which is shorter if the object is."""

    async def delete(self, file: str) -> None:
        """Delete an object, if it exists."""


def open_bucket(location: str, s3: S3Settings) -> Bucket:
    """Return the folder or the bucket at this location. Sends no request."""
    found = BUCKET.fullmatch(location)
    return Folder(Path(location)) if found is None else S3Bucket(found["name"], found["prefix"].strip("/"), s3)


class Folder:
    """A `Bucket` in a folder. obstore has one too, but doesn't flush its files to the disk."""

    def __init__(self, path: Path) -> None:
        self._path = path.absolute()
        self.location = str(self._path)

    async def put(self, file: str, data: bytes) -> None:
        with _explain_errors("write", self, file):
            await asyncio.to_thread(self._write, Path(file), data)

    def _write(self, file: Path, data: bytes) -> None:
        (self._path / file.parent).mkdir(parents=True, exist_ok=True)
        (self._path / file).write_bytes(data)
        for path in (file, *file.parents):  # a new file only lasts if its folders do
            descriptor = os.open(self._path / path, os.O_RDONLY)
            try:
                os.fsync(descriptor)
            finally:
                os.close(descriptor)

    async def read(self, file: str, offset: int, length: int) -> bytes:
        with _explain_errors("read", self, file):
            return await asyncio.to_thread(self._read, file, offset, length)

    def _read(self, file: str, offset: int, length: int) -> bytes:
        with (self._path / file).open("rb") as opened:
            opened.seek(offset)
            return opened.read(length)

    async def delete(self, file: str) -> None:
        with _explain_errors("delete", self, file):
            await asyncio.to_thread((self._path / file).unlink, missing_ok=True)


class S3Bucket:
    """A `Bucket` of S3, or of a server with its API."""

    def __init__(self, name: str, prefix: str, settings: S3Settings) -> None:
        self.location = f"s3://{name}/{prefix}".rstrip("/")
        config: Any = {key: value for key, value in asdict(settings).items() if value is not None}
        options: Any = {"timeout": TIMEOUT}
        if (settings.endpoint or "").startswith("http:"):
            options["allow_http"] = True
        self._store = S3Store(
            name,
            prefix=prefix or None,
            config=config,
            client_options=options,
            retry_config={"max_retries": RETRIES, "retry_timeout": TIMEOUT},
        )

    async def put(self, file: str, data: bytes) -> None:
        with _explain_errors("write", self, file):
            await self._store.put_async(file, data, use_multipart=False)  # unfinished parts would stay, and cost

    async def read(self, file: str, offset: int, length: int) -> bytes:
        with _explain_errors("read", self, file):
            return bytes(await self._store.get_range_async(file, start=offset, length=length))

    async def delete(self, file: str) -> None:
        with _explain_errors("delete", self, file), suppress(FileNotFoundError):
            await self._store.delete_async(file)


@contextmanager
def _explain_errors(verb: str, bucket: Bucket, file: str) -> Iterator[None]:
    try:
        yield
    except (OSError, BaseError) as error:
        raise ArchiveUnavailable(f"can't {verb} {bucket.location}/{file}: {_find_cause(error)}") from error


def _find_cause(error: Exception) -> str:
    """Return the cause in a line. The error document of S3 is reduced to its code, because it may quote the key."""
    if isinstance(error, OSError) and error.strerror:
        return error.strerror
    summary, _, details = str(error).partition("\n\nDebug source:")
    if code := re.search(r"<Code>(\w+)</Code>", summary):
        return f"the server responded with {code[1]}"
    if "kind: Timeout" in details:
        return "the server didn't respond in time"
    innermost = re.findall(r'(?:message|error): "([^"]+)"', details)[-1:]
    return ": ".join([" ".join(summary.split())[:400], *innermost])
