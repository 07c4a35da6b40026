"""Calls with which retention finds, exports and deletes ended executions, many at a time."""

from __future__ import annotations

from loom.ids import ExecutionId, Incarnation, Instant, Namespace, Sequence, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.objects import ObjectName

_EVER = Instant(0)


@lenient_dataclass
class EndedWorkflow:
    """A workflow that has ended executions."""

    workflow: str
    oldest_at: dict[str, Instant]
    """The time when the first execution ended, by final status."""


@lenient_dataclass
class EndedWorkflows:
    """A page of workflows."""

    items: tuple[EndedWorkflow, ...]
    """The workflows, ordered by name. A page with fewer than `limit` is the last."""


@strict_dataclass
class ListEndedWorkflows(Query[EndedWorkflows]):
    """List the workflows that have ended executions."""

    namespace: Namespace
    after: str | None = None
    """The last workflow of the previous page."""
    limit: int = 1000


@lenient_dataclass
class Candidate:
    """An ended execution."""

    head: Head
    """The execution's head."""
    pinned: str | None = None
    """Why the execution can't be deleted, or null."""


@lenient_dataclass
class Candidates:
    """A page of ended executions, which is shorter if their logs are long."""

    items: tuple[Candidate, ...]
    """The executions, in the order in which they ended."""
    after: int | None = None
    """The number to send for the next page, or null if this page is the last."""


@strict_dataclass
class ListEnded(Query[Candidates]):
    """List the executions of a workflow that ended with one status before some time."""

    namespace: Namespace
    workflow: str
    status: Status
    """The final status."""
    ended_before: Instant
    """The time before which the executions have ended."""
    ended_since: Instant = _EVER
    """The `ended_at` of the previous page's last execution."""
    after: int = 0
    """The `after` of the previous page."""
    postponed: bool = False
    """Also list the executions that are postponed."""
    limit: int = 500


@lenient_dataclass
class EndedCount:
    """A number of ended executions."""

    count: int
    """The number of executions, up to a million."""
    postponed_since: Instant | None = None
    """The end of the oldest execution whose deletion was postponed."""


@strict_dataclass
class CountEnded(Query[EndedCount]):
    """Count the executions of a workflow that ended with one status before some time."""

    namespace: Namespace
    workflow: str
    status: Status
    """The final status."""
    ended_before: Instant
    """The time before which the executions have ended."""


@strict_dataclass
class SeenLog:
    """An execution as the caller saw it."""

    execution_id: ExecutionId
    incarnation: Incarnation
    last_seq: Sequence
    """The sequence of the execution's last event."""


@lenient_dataclass
class KeptLog:
    """An execution that wasn't deleted."""

    incarnation: Incarnation
    why: str
    """The reason, as a sentence."""


@lenient_dataclass
class Deletions:
    """The executions that a call didn't delete. It has deleted all others."""

    kept: tuple[KeptLog, ...] = ()
    """The executions that remain."""
    gone: tuple[Incarnation, ...] = ()
    """The incarnations that had been deleted before, or never existed."""


@strict_dataclass
class DeleteEnded(Call[Deletions]):
    """Delete up to 1,000 ended executions in one transaction. Their heads stay as tombstones.

    An execution is kept if it is pinned, or if its log has changed since you saw it. So an archive that you wrote from
    that log is complete.
    """

    namespace: Namespace
    items: tuple[SeenLog, ...]
    """The executions."""
    reason: str
    """Why the executions are deleted. Their tombstones keep this text."""


@lenient_dataclass
class Postponed:
    """The result of postponing."""

    count: int
    """How many of the executions are still pinned, and so were postponed."""


@strict_dataclass
class Postpone(Call[Postponed]):
    """Leave pinned executions out of the list of ended ones, for up to a day. Changing a pin ends this at once."""

    namespace: Namespace
    items: tuple[SeenLog, ...]
    """Up to 1,000 executions."""


@lenient_dataclass
class Purged:
    """The result of a purge."""

    more: bool
    """Call again, because there may be more to delete."""
    objects: tuple[ObjectName, ...] = ()
    """Up to 100 objects that nothing has used for a day. Delete them, and send them as `deleted`."""


@strict_dataclass
class Purge(Call[Purged]):
    """Delete some of the tombstones that are old enough, and of the large values that nothing has used for a day."""

    deleted: tuple[ObjectName, ...] = ()
    """Up to 1,000 objects that you have deleted."""
    archived: tuple[ObjectName, ...] = ()
    """Up to 1,000 objects to keep forever, because an archive refers to them."""


@lenient_dataclass
class Export:
    """A whole execution."""

    incarnation: Incarnation
    last_seq: Sequence
    """The sequence of the newest event in the log."""
    events: int
    """The number of the execution's events."""
    edges: int
    """The number of the execution's children."""
    log_digest: str
    """The hash chain of the execution's log."""
    lines: str
    """The execution's rows as the JSON lines of the archive."""


@lenient_dataclass
class Exports:
    """The executions that could be exported."""

    items: tuple[Export, ...]
    """The executions that could be exported."""


@strict_dataclass
class ExportExecutions(Query[Exports]):
    """Read many small executions that have ended.

    Executions with transcripts, unread messages or large values are left out. Read those with the calls for one.
    """

    namespace: Namespace
    incarnations: tuple[Incarnation, ...]
    """Up to 1,000 incarnations, of whose executions 4 MiB are returned."""
