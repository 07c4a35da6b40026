"""The steps that a step calls. Their keys count from 0 in each attempt, also if it continues from a checkpoint.

So a checkpoint also keeps digests of the first calls' arguments. The digests show when a key would be reused for other
work.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from loom.client.values.plain import dump_record, dump_sorted, make_plain
from loom.kernel.model.store_limits import Limits

CALLS_MAX = 64  # of each step; a loop that continues elsewhere differs from its first calls on
_MARK = b"\0loom nested calls\0"


class NestedCalls:
    """The digests for one attempt, by the end of each call's key."""

    def __init__(self) -> None:
        self._digests: dict[str, str] = {}

    def is_key_taken(self, name: str, index: int, args: Sequence[Any], kwargs: Mapping[str, Any]) -> bool:
        """Remember a call. Return whether an attempt before the checkpoint has made it with other arguments."""
        if index >= CALLS_MAX:
            return False
        texts = [*map(_describe, args), *(f"{key}={_describe(kwargs[key])}" for key in sorted(kwargs))]
        digest = hashlib.sha256(json.dumps(texts).encode()).hexdigest()[:8]
        return self._digests.setdefault(f"{name}/{index}", digest) != digest

    def add_to(self, data: bytes) -> bytes:
        """Return the bytes to store for a checkpoint. The digests are left out if they would exceed the size limit."""
        if not self._digests and not data.startswith(_MARK):
            return data
        stored = _MARK + json.dumps(self._digests).encode() + b"\n" + data
        return stored if len(stored) <= Limits().transcript_bytes else data

    def take_from(self, stored: bytes | None) -> bytes | None:
        """Keep the digests of a stored checkpoint, and return the step's own bytes."""
        if stored is None or not stored.startswith(_MARK):
            return stored
        digests, _, data = stored.removeprefix(_MARK).partition(b"\n")
        self._digests |= json.loads(digests)
        return data


def _describe(argument: object) -> str:
    """Return the argument's JSON, or the name of its class if it has no JSON.

    Nothing records the arguments of nested calls, so they may be anything, such as a connection.
    """
    if not isinstance(argument, Iterator):
        with suppress(Exception):
            return dump_sorted(make_plain(argument, dump_record))
    return type(argument).__name__
