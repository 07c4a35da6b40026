"""Samples of coded values. A warm execution keeps only decoded values, and so wouldn't notice a destroyed key."""

from __future__ import annotations

from loom.client.values import Codec
from loom.client.values.failures import RAISED_BY_USERS
from loom.subjects import split_label


class KeySamples:
    """The oldest coded value of each subject that an execution has read or written."""

    def __init__(self, codec: Codec) -> None:
        self.size_bytes = 0
        self._codec = codec
        self._oldest: dict[str | None, bytes] = {}

    def add(self, coded: bytes) -> None:
        """Keep the value if it is the first of its subject."""
        subject, _ = split_label(coded)
        if subject not in self._oldest:
            self._oldest[subject] = coded
            self.size_bytes += len(coded)

    def are_readable(self) -> bool:
        """Return whether the codec still decodes all samples. If not, a replay gets the error and handles it."""
        try:
            for coded in self._oldest.values():
                self._codec.decode(coded)
        except RAISED_BY_USERS:
            return False
        return True
