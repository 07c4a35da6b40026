"""The settings that say where a bucket is."""

from __future__ import annotations

import re
from dataclasses import dataclass, field, fields
from typing import Annotated

from pydantic import AfterValidator

from loom.variables import ServiceUrl, Variables, check_url

BUCKET = re.compile(r"s3://(?P<name>[A-Za-z0-9][A-Za-z0-9._-]*)(?P<prefix>(/(?!\.\.?(/|\Z))[\w.=-]+)*)/?", re.ASCII)
_URL = re.compile(r"[A-Za-z][A-Za-z0-9+]+:/")


def check_location(text: str) -> str:
    """Refuse a URL that would become a folder. The message lacks the value, which may contain a key."""
    if _URL.match(text) and not BUCKET.fullmatch(text):
        raise ValueError(
            "not a folder or a bucket: use a path, or s3://BUCKET/PREFIX with letters, digits and . _ = - in the prefix"
        )
    return text


Location = Annotated[str, AfterValidator(check_location)]


@dataclass(frozen=True, slots=True, kw_only=True)
class S3Settings:
    """The way to the buckets of the archive and of large values."""

    endpoint: ServiceUrl | None = None
    """URL of the server with the buckets of the archive and of large values. If unset, Loom uses Amazon S3."""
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


def read_s3_settings(variables: Variables) -> S3Settings:
    """Read `LOOM_S3_*` in a process that isn't a service. Raises ValueError."""
    given = {each.name: variables.read(f"LOOM_S3_{each.name.upper()}") or None for each in fields(S3Settings)}
    try:
        if endpoint := given["endpoint"]:
            check_url(endpoint)
    except ValueError as error:
        raise ValueError(f"LOOM_S3_ENDPOINT: {error}") from None
    return S3Settings(**given)
