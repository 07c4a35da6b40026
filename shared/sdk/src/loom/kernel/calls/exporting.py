"""The call that reads many executions at once, for the archive."""

from __future__ import annotations

from loom.ids import Incarnation, Namespace, Sequence, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Query


@lenient_dataclass
class Export:
    """A whole execution. `lines`: its rows as the JSON lines of the archive. `log_digest`: the hash chain of its log.

    `events`: the number of its events. `edges`: the number of its children.
    """

    incarnation: Incarnation
    last_seq: Sequence
    events: int
    edges: int
    log_digest: str
    lines: str


@lenient_dataclass
class Exports:
    """The executions that could be exported."""

    items: tuple[Export, ...]


@strict_dataclass
class ExportExecutions(Query[Exports]):
    """Read many small executions that have ended. `incarnations`: up to 1,000 of them, of which 4 MiB are returned.

    Executions with transcripts, unread messages or large values are left out. Read those with the calls for one.
    """

    namespace: Namespace
    incarnations: tuple[Incarnation, ...]
