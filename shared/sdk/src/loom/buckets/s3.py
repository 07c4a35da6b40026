"""A bucket of S3. Only this module needs obstore."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict
from datetime import timedelta
from functools import partial
from typing import Any

from obstore.exceptions import BaseError
from obstore.store import S3Store

from loom.buckets.port import Bucket, BucketUnavailable
from loom.buckets.settings import S3Settings

RETRIES = 2  # of a request; the next sweep or the worker tries again anyway
TIMEOUT = timedelta(seconds=30)  # of a request, which has up to 30 MB


class S3Bucket:
    """A `Bucket` of S3, or of a server with its API. `timeout`: of a request, if TIMEOUT is too short."""

    def __init__(self, name: str, prefix: str, settings: S3Settings, timeout: timedelta | None = None) -> None:
        self.location = f"s3://{name}/{prefix}".rstrip("/")
        open_store = partial(_open_store, name, prefix, settings, timeout or TIMEOUT)
        self._stores = (open_store(checksum_algorithm="SHA256"), open_store())  # the first is the one that wrote last

    async def put(self, file: str, data: bytes) -> None:
        """Write with a checksum or without. Object Lock demands one, and some servers refuse its header."""
        first, second = self._stores
        try:
            await self._put(first, file, data)
        except BucketUnavailable as refusal:
            if not (code := _find_code(refusal.__cause__)):
                raise
            try:
                await self._put(second, file, data)
            except BucketUnavailable as error:
                if _find_code(error.__cause__) == code:
                    raise
                raise BucketUnavailable(f"{error}, and before that with {code}") from error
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


def _open_store(name: str, prefix: str, settings: S3Settings, timeout: timedelta, **more: str) -> S3Store:
    """Return a client. It reads all variables `AWS_*`, so those that would override Loom's settings are overridden."""
    config: Any = {key: value for key, value in asdict(settings).items() if value is not None} | more
    config["disable_bulk_delete"] = True  # Google's S3 interface has none
    if settings.endpoint is not None:
        config["aws_endpoint_url_s3"] = settings.endpoint
    if settings.access_key_id is not None:
        config["skip_signature"] = False
    options: Any = {"timeout": timeout}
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
        raise BucketUnavailable(f"can't {verb} {bucket.location}/{file}: {_find_cause(error)}") from error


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
