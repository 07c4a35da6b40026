"""Queries about failed and blocked executions, by their cause."""

from __future__ import annotations

from loom.ids import ExecutionRef, Instant, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Query
from loom.kernel.calls.lists import Executions


@lenient_dataclass
class FailureGroup:
    """The executions of one workflow that have failed, or are blocked, with the same error at the same line.

    `cause`: the id of the group. `status`: `failed`, `blocked`, or `cancelled` after their own timeout.
    `text`: the group in words.

    `error`: the type of the exception, or empty. `place`: its file, line and function, or empty. `source`: the code on
    that line. `message`: the beginning of the latest exception's message. `through`: the children and the step that
    passed the error on.

    `is_child`: the executions are children whose parents got the error. A parent that failed because of it is in
    another group, with the same error and place.

    `count`: the number of executions, up to 1,000. `more`: there are more than that. `first_at`: when the first one
    failed or was blocked. `last_at`: when the latest one did. `oldest`: the first few.

    `block`: the kind of block of the oldest execution, such as `verdict` or `mismatch`. Null unless it is blocked.
    """

    cause: str
    namespace: Namespace
    workflow: str
    status: str
    text: str
    error: str
    place: str
    source: str
    message: str
    through: tuple[str, ...]
    is_child: bool
    count: int
    more: bool
    first_at: Instant
    last_at: Instant
    oldest: tuple[ExecutionRef, ...]
    block: str | None = None


@lenient_dataclass
class Failures:
    """`items`: the blocked, the timed-out, the failed, then failed children, and the latest of each kind first.

    `now`: the store's clock. `is_partial`: some executions are missing, because the store is still finding their
    causes. Ask again.
    """

    now: Instant
    items: tuple[FailureGroup, ...]
    is_partial: bool = False


@strict_dataclass
class ListFailures(Query[Failures]):
    """Group the failed and blocked executions by error and line.

    An execution leaves its group when it is resumed, rerun, cancelled or deleted.

    `workflow`: list only the groups of the workflow with this name. `limit`: the most groups to return.
    """

    namespace: Namespace
    workflow: str | None = None
    limit: int = 100


@strict_dataclass
class ListFailed(Query[Executions]):
    """List the failed or blocked executions with one cause, the one that started last first.

    `cause`: the id of a group of failures. An unknown one has no executions.
    """

    namespace: Namespace
    cause: str
    cursor: str | None = None
    limit: int = 100
