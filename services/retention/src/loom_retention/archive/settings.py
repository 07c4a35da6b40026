"""The settings that say where the archive is."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import Annotated

from pydantic import AfterValidator

from loom_servicekit.settings import ServiceUrl

BUCKET = re.compile(r"s3://(?P<name>[A-Za-z0-9][A-Za-z0-9._-]*)(?P<prefix>(/(?!\.\.?(/|\Z))[\w.=-]+)*)/?", re.ASCII)
_URL = re.compile(r"[A-Za-z][A-Za-z0-9+]+:/")


def _check_location(text: str) -> str:
    """Refuse a URL that would become a folder. The message lacks the value, which may contain a key."""
    if _URL.match(text) and not BUCKET.fullmatch(text):
        raise ValueError(
            "not a folder or a bucket: use a path, or s3://BUCKET/PREFIX with letters, digits and . _ = - in the prefix"
        )
    return text


Location = Annotated[str, AfterValidator(_check_location)]


@dataclass(frozen=True, slots=True, kw_only=True)
class S3Settings:
    """The way to the archive's bucket."""

    endpoint: ServiceUrl | None = None
    """URL of the server with the archive's bucket. If unset, it is Amazon's."""
    region: str | None = None
    """Region of the bucket. If unset, `AWS_REGION` applies."""
    access_key_id: str | None = None
    """ID of the access key for the bucket. If unset, the variables `AWS_*` or the machine's role apply."""
    secret_access_key: str | None = field(default=None, repr=False)
    """Secret of the access key for the bucket."""

    def __post_init__(self) -> None:
        if (self.access_key_id is None) != (self.secret_access_key is None):
            raise ValueError("half a key: set both LOOM_S3_ACCESS_KEY_ID and LOOM_S3_SECRET_ACCESS_KEY, or neither")
        if "@" in (self.endpoint or ""):
            raise ValueError("LOOM_S3_ENDPOINT has a user, which errors would print: use LOOM_S3_ACCESS_KEY_ID")
