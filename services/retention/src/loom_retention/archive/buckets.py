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
        checked = _open_store(name, prefix, settings, checksum_algorithm="SHA256")
        self._stores = (checked, _open_store(name, prefix, settings))  # the first is the one that wrote last

    async def put(self, file: str, data: bytes) -> None:
        """Write with a checksum or without. Object Lock demands one, and some servers refuse its header."""
        first, second = self._stores
        try:
            await self._put(first, file, data)
        except ArchiveUnavailable as refusal:
            if not (code := _find_code(refusal.__cause__)):
                raise
            try:
                await self._put(second, file, data)
            except ArchiveUnavailable as error:
                if _find_code(error.__cause__) == code:
                    raise
                raise ArchiveUnavailable(f"{error}, and before that with {code}") from error
            self._stores = (second, first)

    async def _put(self, store: S3Store, file: str, data: bytes) -> None:
        with _explain_errors("write", self, file):
            await store.put_async(file, data, use_multipart=False)  # unfinished parts would stay, and cost

    async def read(self, file: str, offset: int, length: int) -> bytes:
        with _explain_errors("read", self, file):
            return bytes(await self._stores[0].get_range_async(file, start=offset, length=length))

    async def delete(self, file: str) -> None:
        with _explain_errors("delete", self, file), suppress(FileNotFoundError):
            await self._stores[0].delete_async(file)


def _open_store(name: str, prefix: str, settings: S3Settings, **more: str) -> S3Store:
    """Return a client. It reads all variables `AWS_*`, so those that would override Loom's settings are overridden."""
    config: Any = {key: value for key, value in asdict(settings).items() if value is not None} | more
    config["disable_bulk_delete"] = True  # Google's S3 interface has none
    if settings.endpoint is not None:
        config["aws_endpoint_url_s3"] = settings.endpoint
    if settings.access_key_id is not None:
        config["skip_signature"] = False
    options: Any = {"timeout": TIMEOUT}
    if (settings.endpoint or "").startswith("http:"):
        options["allow_http"] = True
    return S3Store(
        name,
        prefix=prefix or None,
        config=config,
        client_options=options,
        retry_config={"max_retries": RETRIES, "retry_timeout": TIMEOUT},
        credential_provider=_provide_lone_key(settings),
    )


def _provide_lone_key(settings: S3Settings) -> Any:
    """Return a provider of Loom's key without a session token, if `AWS_SESSION_TOKEN` would be that of another key."""
    key = settings.access_key_id
    if key is None or (os.environ.get("AWS_ACCESS_KEY_ID") or key) == key:
        return None
    return lambda: {"access_key_id": key, "secret_access_key": settings.secret_access_key, "expires_at": None}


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
    if code := _find_code(error):
        return f"the server responded with {code}"
    summary, _, details = str(error).partition("\n\nDebug source:")
    if "kind: Timeout" in details:
        return "the server didn't respond in time"
    innermost = re.findall(r'(?:message|error): "([^"]+)"', details)[-1:]
    return ": ".join([" ".join(summary.split())[:400], *innermost])


def _find_code(error: BaseException | None) -> str | None:
    """Return the code in the server's error document. None if there was no such response."""
    found = re.search(r"<Code>(\w+)</Code>", str(error))
    return found[1] if found else None
