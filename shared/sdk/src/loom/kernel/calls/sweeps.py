"""The query with which sweeps find work whose hint was lost."""

from __future__ import annotations

from typing import Literal

from loom.ids import Chain, ExecutionRef, Sequence, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Query


@lenient_dataclass
class DueList:
    items: tuple[Due, ...]
    cursor: str | None


@strict_dataclass
class ListDue(Query[DueList]):
    """List executions that Loom's services have to act on, in all namespaces. The `kind` says which.

    - `overdue`: parked, and a timer passed more than `grace_ms` ago
    - `satisfied`: parked, and enough of the children that it waits for have ended, or its wait for a budget is over
    - `cancels`: the deadline of a cancel request has passed
    - `deadlines`: `deadline_at` has passed, and no cancel is requested
    - `closes`: still running, although the parent has ended; `on_parent_close` says what to do

    A page may have fewer items than `limit`, or none. Continue until a response has no cursor.
    """

    kind: Literal["overdue", "satisfied", "cancels", "deadlines", "closes"]
    grace_ms: int = 0
    cursor: str | None = None
    limit: int = 500


@lenient_dataclass
class Due:
    """One execution to act on, with the fields that the next call needs.

    `late_ms`: how long ago this became due. It is null for the kinds that no hint announces, so that only sweeps find
    them.
    """

    execution: ExecutionRef
    chain: Chain
    park_seq: Sequence | None = None
    wait: str | None = None
    keys: tuple[str, ...] = ()
    cancel_seq: Sequence | None = None
    on_parent_close: Literal["terminate", "cancel"] | None = None
    late_ms: int | None = None
