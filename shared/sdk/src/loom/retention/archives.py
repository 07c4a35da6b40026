"""Calls that read the archive."""

from __future__ import annotations

from loom.ids import ExecutionId, Incarnation, Instant, Namespace, Sequence, lenient_dataclass, strict_dataclass
from loom.kernel.calls import Query


@lenient_dataclass
class Manifest:
    """The contents of an archived log. `sha256` is the compressed file's digest, `file` its path in the archive."""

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


@lenient_dataclass
class Manifests:
    """The archived logs of an id, one for each incarnation, newest first."""

    items: tuple[Manifest, ...]


@strict_dataclass
class ReadArchives(Query[Manifests]):
    namespace: Namespace
    execution_id: ExecutionId
