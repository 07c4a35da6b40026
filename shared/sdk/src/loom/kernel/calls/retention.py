"""Calls with which retention finds, exports and deletes ended executions, many at a time."""

from __future__ import annotations

from loom.ids import ExecutionId, Incarnation, Instant, Namespace, Sequence, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.objects import ObjectName

_EVER = Instant(0)


@lenient_dataclass
class EndedWorkflow:
    """A workflow that has ended executions. `oldest_at`: when the first of them ended, by final status."""

    workflow: str
    oldest_at: dict[str, Instant]


@lenient_dataclass
class EndedWorkflows:
    """A page of workflows. `items`: the workflows, ordered by name. A page with fewer than `limit` is the last."""

    items: tuple[EndedWorkflow, ...]


@strict_dataclass
class ListEndedWorkflows(Query[EndedWorkflows]):
    """List the workflows that have ended executions. `after`: the last workflow of the previous page."""

    namespace: Namespace
    after: str | None = None
    limit: int = 1000


@lenient_dataclass
class Candidate:
    """An ended execution. `head`: its head. `pinned`: why it can't be deleted, or null if it can."""

    head: Head
    pinned: str | None = None


@lenient_dataclass
class Candidates:
    """A page of ended executions, which is shorter if their logs are long.

    `items`: the executions, in the order in which they ended. `after`: the number to send for the next page, or null if
    this page is the last.
    """

    items: tuple[Candidate, ...]
    after: int | None = None


@strict_dataclass
class ListEnded(Query[Candidates]):
    """List the executions of a workflow that ended with one status before some time.

    `status`: the final status. `ended_before`: the time before which they ended. `ended_since`: the `ended_at` of the
    previous page's last execution. `after`: that page's `after`. `postponed`: also list those that are postponed.
    """

    namespace: Namespace
    workflow: str
    status: Status
    ended_before: Instant
    ended_since: Instant = _EVER
    after: int = 0
    postponed: bool = False
    limit: int = 500


@lenient_dataclass
class EndedCount:
    """A number of ended executions.

    `count`: how many there are, up to a million. `postponed_since`: when the oldest ended that was postponed.
    """

    count: int
    postponed_since: Instant | None = None


@strict_dataclass
class CountEnded(Query[EndedCount]):
    """Count the executions of a workflow that ended with one status before some time.

    `status`: the final status. `ended_before`: the time before which they ended.
    """

    namespace: Namespace
    workflow: str
    status: Status
    ended_before: Instant


@strict_dataclass
class SeenLog:
    """An execution as the caller saw it. `last_seq`: the sequence of its last event."""

    execution_id: ExecutionId
    incarnation: Incarnation
    last_seq: Sequence


@lenient_dataclass
class KeptLog:
    """An execution that wasn't deleted. `why`: the reason, as a sentence."""

    incarnation: Incarnation
    why: str


@lenient_dataclass
class Deletions:
    """The executions that a call didn't delete. It has deleted all others.

    `kept`: those that remain. `gone`: the incarnations that had been deleted before, or never existed.
    """

    kept: tuple[KeptLog, ...] = ()
    gone: tuple[Incarnation, ...] = ()


@strict_dataclass
class DeleteEnded(Call[Deletions]):
    """Delete up to 1,000 ended executions in one transaction. Their heads stay as tombstones.

    An execution is kept if it is pinned, or if its log has changed since you saw it. So an archive that you wrote from
    that log is complete.

    `items`: the executions. `reason`: why they are deleted. Their tombstones keep this text.
    """

    namespace: Namespace
    items: tuple[SeenLog, ...]
    reason: str


@lenient_dataclass
class Postponed:
    """The result of postponing. `count`: how many of the executions are still pinned, and so were postponed."""

    count: int


@strict_dataclass
class Postpone(Call[Postponed]):
    """Leave pinned executions out of the list of ended ones, for up to a day. Changing a pin ends this at once.

    `items`: up to 1,000 executions.
    """

    namespace: Namespace
    items: tuple[SeenLog, ...]


@lenient_dataclass
class Purged:
    """The result of a purge. `more`: call again, because there may be more to delete.

    `objects`: up to 100 objects that nothing has used for a day. Delete them, and send them as `deleted`.
    """

    more: bool
    objects: tuple[ObjectName, ...] = ()


@strict_dataclass
class Purge(Call[Purged]):
    """Delete some of the tombstones that are old enough, and of the large values that nothing has used for a day.

    `deleted`: up to 1,000 objects that you have deleted. `archived`: up to 1,000 objects to keep forever, because an
    archive refers to them.
    """

    deleted: tuple[ObjectName, ...] = ()
    archived: tuple[ObjectName, ...] = ()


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
