"""The frames of an archive's objects: finding the executions in them, and overwriting them with blanks.

A blank is a frame of the same length that zstd skips. So all other frames keep their locations and their digests, and
every catalogue still finds them, even one from a backup.
"""

from __future__ import annotations

import base64
import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

import zstandard

from loom.ids import Incarnation, Instant
from loom.kernel.model.objects import LABEL

SKIPPED = (0x184D2A50).to_bytes(4, "little")  # followed by the length of the rest, in as many bytes
HEADER_BYTES = 8
CHUNK_BYTES = 4096


class Location(NamedTuple):
    """The bytes of a frame."""

    file: str
    offset: int
    length: int


@dataclass(slots=True, kw_only=True)
class Copy:
    """An execution in a batch. `digests`: those of its large values. `objects`: those that are pointers."""

    batch: str
    incarnation: Incarnation
    execution_id: str
    root: Incarnation
    subject: str | None
    created_at: Instant
    frames: list[Location] = field(default_factory=list)
    digests: list[str] = field(default_factory=list)
    objects: list[str] = field(default_factory=list)


class Contents:
    """The copies and the blanks of a batch. Add its objects in their order, and call `interrupt` for a missing one."""

    def __init__(self, batch: str) -> None:
        self.batch = batch
        self.copies: list[Copy] = []
        self.blanks: set[Location] = set()
        self._current: Copy | None = None

    def add_object(self, file: str, data: bytes) -> None:
        """Raises ZstdError, ValueError or LookupError if the object is damaged."""
        for location, lines in split_frames(file, data):
            if data.startswith(SKIPPED, location.offset):
                self.blanks.add(location)
                self.interrupt()
            else:
                self._add_frame(location, lines)

    def interrupt(self) -> None:
        """Remember that the next frame doesn't continue the last one."""
        self._current = None

    def _add_frame(self, location: Location, lines: bytes) -> None:
        if lines.startswith(b'{"head":'):
            self._current = read_copy(self.batch, lines.partition(b"\n")[0])
            self.copies.append(self._current)
        if (copy := self._current) is None:
            return
        copy.frames.append(location)
        for line in lines.split(b"\n"):
            if line.startswith(b'{"value":'):
                value = json.loads(line)["value"]
                copy.digests.append(value["digest"])
                if base64.b64decode(value["data"][:16]).startswith(LABEL):
                    copy.objects.append(value["digest"])


def read_copy(batch: str, first_line: str | bytes) -> Copy:
    """Return a copy without frames. It only reads members that every release has spelt alike."""
    head = json.loads(first_line)["head"]
    return Copy(
        batch=batch,
        incarnation=Incarnation.parse(head["incarnation"]),
        execution_id=head["execution_id"],
        root=Incarnation.parse(head["root"]),
        subject=head.get("subject"),
        created_at=head["created_at"],
    )


def split_frames(file: str, data: bytes) -> Iterator[tuple[Location, bytes]]:
    """Yield each frame with its lines. Raises ZstdError or ValueError at a damaged one."""
    start, decompressor = 0, zstandard.ZstdDecompressor()
    while start < len(data):
        reader, parts, end = decompressor.decompressobj(), [], start
        while not reader.eof:
            if not (chunk := data[end : end + CHUNK_BYTES]):
                raise ValueError("it ends within a frame")
            parts.append(reader.decompress(chunk))
            end += len(chunk) - len(reader.unused_data)
        yield Location(file, start, end - start), b"".join(parts)
        start = end


def blank_frames(data: bytes, locations: Iterable[Location]) -> bytes:
    """Return the object with blanks in these locations."""
    blanked = bytearray(data)
    for _, offset, length in locations:
        rest = length - HEADER_BYTES
        blanked[offset : offset + length] = SKIPPED + rest.to_bytes(4, "little") + bytes(rest)
    return bytes(blanked)
