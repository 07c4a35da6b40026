"""The interface of every bucket."""

from __future__ import annotations

from typing import Protocol


class BucketUnavailable(Exception):
    """A bucket has failed, or the catalogue of its objects. For a missing object, the cause is a FileNotFoundError."""


class Bucket(Protocol):
    """Objects by their path. All methods raise BucketUnavailable. `location` is the address for people."""

    location: str

    async def put(self, file: str, data: bytes) -> None:
        """Store an object durably. If one has this path, readers get either that or the new one, whole."""

    async def read(self, file: str, offset: int, length: int) -> bytes:
        """Return a part of an object, which is shorter if the object is."""

    async def delete(self, file: str) -> None:
        """Delete an object, if it exists."""
