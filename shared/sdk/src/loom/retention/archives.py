"""Calls that read the archive."""

from __future__ import annotations

from loom.ids import ExecutionId, Incarnation, Instant, Namespace, Sequence, lenient_dataclass, strict_dataclass
from loom.kernel.calls import Query


@lenient_dataclass
class Frame:
    """Some lines of an execution, compressed with zstd.

    `file`: the path of their object in the archive. `offset`: where they begin in it. `bytes`: their length there.
    `sha256`: the digest of these bytes.
    """

    file: str
    offset: int
    bytes: int
    sha256: str


@lenient_dataclass
class Manifest:
    """The contents of an archived execution, and their place.

    `format`: 1 for a file of its own, 2 for frames in shared objects. `events`: the number of its events. `edges`: the
    number of its children. `messages`: the number of its unread messages. `log_digest`: the hash chain over its events,
    from format 2 on. `archived_at`: when the sweep began that archived it.

    `file`: the path of the object with its first frame. `offset`: where that frame begins. `bytes`: the frame's length.
    `sha256`: the frame's digest. `more_frames`: the other frames of a large execution. `location`: the whole address
    that `file` had when it was written, from format 2 on.
    """

    format: int
    namespace: str
    execution_id: str
    incarnation: Incarnation
    final_status: str
    last_seq: Sequence
    events: int
    edges: int
    messages: int
    bytes: int
    sha256: str
    archived_at: Instant
    file: str
    offset: int = 0
    more_frames: tuple[Frame, ...] = ()
    log_digest: str | None = None
    location: str | None = None

    @property
    def frames(self) -> tuple[Frame, ...]:
        return Frame(file=self.file, offset=self.offset, bytes=self.bytes, sha256=self.sha256), *self.more_frames


@lenient_dataclass
class Manifests:
    """The archived logs of an id, one for each incarnation, newest first."""

    items: tuple[Manifest, ...]


@strict_dataclass
class ReadArchives(Query[Manifests]):
    """List the archived executions that have had this id, or only the one with this `incarnation`."""

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: Incarnation | None = None
    limit: int | None = None


@lenient_dataclass
class ArchivePage:
    """A part of an archived execution. `lines`: whole JSON lines, each with its line feed."""

    lines: str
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
    """The state of the archive. `location`: its folder or bucket, or null if executions are deleted without a copy.

    `fault`: why retention can't write and read there, or null if it can. `warning`: why copies that were
    written earlier can't be read, or null.
    """

    location: str | None = None
    fault: str | None = None
    warning: str | None = None


@strict_dataclass
class CheckArchive(Query[ArchiveState]):
    """Check that retention can use the archive. It writes the small object `loom-probe`, and reads it back."""
