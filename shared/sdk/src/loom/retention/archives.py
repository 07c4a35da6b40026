"""Calls that read the archive."""

from __future__ import annotations

from loom.ids import ExecutionId, Incarnation, Instant, Namespace, Sequence, lenient_dataclass, strict_dataclass
from loom.kernel.calls import Query


@lenient_dataclass
class Frame:
    """Some lines of an execution, compressed with zstd."""

    file: str
    """The path of the frame's object in the archive."""
    offset: int
    """The position of the frame in the object `file`."""
    bytes: int
    """The frame's length in the object `file`."""
    sha256: str
    """The digest of the frame's bytes."""


@lenient_dataclass
class Manifest:
    """The contents of an archived execution, and their location."""

    format: int
    """1 for a file of its own, 2 for frames in shared objects."""
    namespace: str
    execution_id: str
    incarnation: Incarnation
    final_status: str
    """The status with which the execution has ended."""
    last_seq: Sequence
    """The sequence of the newest event in the log."""
    events: int
    """The number of the execution's events."""
    edges: int
    """The number of the execution's children."""
    messages: int
    """The number of the execution's unread messages."""
    bytes: int
    """The frame's length."""
    sha256: str
    """The frame's digest."""
    archived_at: Instant
    """The start time of the sweep that archived the execution."""
    file: str
    """The path of the object with the execution's first frame."""
    offset: int = 0
    """Where that frame begins."""
    more_frames: tuple[Frame, ...] = ()
    """The other frames of a large execution."""
    log_digest: str | None = None
    """The hash chain over the execution's events, from format 2 on."""
    location: str | None = None
    """The whole address that `file` had when it was written, from format 2 on."""

    @property
    def frames(self) -> tuple[Frame, ...]:
        return Frame(file=self.file, offset=self.offset, bytes=self.bytes, sha256=self.sha256), *self.more_frames


@lenient_dataclass
class Manifests:
    """The archived logs of an id, one for each incarnation, newest first."""

    items: tuple[Manifest, ...]
    """One manifest for each archived incarnation, newest first."""


@strict_dataclass
class ReadArchives(Query[Manifests]):
    """List the archived executions that have had this id, or only the one with this `incarnation`."""

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: Incarnation | None = None
    limit: int | None = None


@lenient_dataclass
class ArchivePage:
    """A part of an archived execution."""

    lines: str
    """Whole JSON lines, each with its line feed."""
    cursor: str | None = None


@strict_dataclass
class ReadArchive(Query[ArchivePage]):
    """Read an archived execution as JSON lines, a few megabytes at a time.

    The call fails with `unavailable` if the archive lacks the object, or has other bytes than were written.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: Incarnation
    cursor: str | None = None


@lenient_dataclass
class ArchiveState:
    """The state of the archive."""

    location: str | None = None
    """The archive's folder or bucket, or null if executions are deleted without a copy."""
    fault: str | None = None
    """Why retention can't write and read there, or null if it can."""
    warning: str | None = None
    """Why copies that were written earlier can't be read, or null."""


@strict_dataclass
class CheckArchive(Query[ArchiveState]):
    """Check that retention can use the archive. It writes the small object `loom-probe`, and reads it back."""
