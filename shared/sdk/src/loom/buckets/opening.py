"""The choice of a bucket by its location."""

from __future__ import annotations

import os
from datetime import timedelta
from pathlib import Path

from loom.buckets.folder import Folder
from loom.buckets.port import Bucket
from loom.buckets.settings import BUCKET, S3Settings, check_location, read_s3_settings
from loom.extras import explain_missing
from loom.variables import Variables

VARIABLE = "LOOM_LARGE_VALUES"
TRANSFER_TIMEOUT = timedelta(minutes=10)  # of a request for a large value; far below the day that an unused one is kept

Location = str | os.PathLike[str] | Bucket
"""A folder or `s3://BUCKET/PREFIX`, or an open bucket."""


def open_bucket(location: str, s3: S3Settings, timeout: timedelta | None = None) -> Bucket:
    """Return the folder or the bucket at this location. Sends no request."""
    if (found := BUCKET.fullmatch(location)) is None:
        return Folder(Path(location))
    try:
        from loom.buckets.s3 import S3Bucket
    except ModuleNotFoundError as error:
        raise ModuleNotFoundError(explain_missing(error, "a bucket of S3"), name=error.name) from None
    return S3Bucket(found["name"], found["prefix"].strip("/"), s3, timeout)


def open_large_values(given: Location | None = None) -> Bucket | None:
    """Return the bucket for large values, by default that of LOOM_LARGE_VALUES. None if the location is empty.

    Raises ValueError for an invalid location or setting.
    """
    if given is not None and not isinstance(given, str | os.PathLike):
        return given
    variables = Variables(os.environ)
    location = variables.read(VARIABLE) if given is None else os.fspath(given)
    s3 = read_s3_settings(variables) if BUCKET.fullmatch(location) else S3Settings()
    if variables.faults:
        raise ValueError("; ".join(variables.faults))
    try:
        check_location(location)
    except ValueError as error:
        raise ValueError(f"{VARIABLE if given is None else 'large_values'}: {error}") from None
    return open_bucket(os.path.expanduser(location), s3, TRANSFER_TIMEOUT) if location else None
