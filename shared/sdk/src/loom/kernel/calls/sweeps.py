"""The query with which sweeps find work whose hint was lost."""

from __future__ import annotations

from typing import Literal

from loom.ids import Chain, ExecutionRef, Sequence, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Query


@lenient_dataclass
class DueList:
    items: tuple[Due, ...]
    """The executions to act on."""
    cursor: str | None
    outbox_age_ms: int = 0
    """The time that the oldest hint has waited for the bus. 0 for the kinds that no hint announces."""


@strict_dataclass
class ListDue(Query[DueList]):
    """List executions that Loom's services have to act on, in all namespaces. The `kind` says which.

    - `overdue`: parked, and a timer passed more than `grace_ms` ago
    - `satisfied`: parked, and enough of the children that it waits for have ended, or its wait for a budget or a
      pause is over
    - `cancels`: the deadline of a cancel request has passed
    - `deadlines`: `deadline_at` has passed, also without the time of pauses, and no cancel is requested
    - `closes`: still running, although the parent has ended; `on_parent_close` says what to do

    A page may have fewer items than `limit`, or none. Continue until a response has no cursor.
    """

    kind: Literal["overdue", "satisfied", "cancels", "deadlines", "closes"]
    """The executions to list, by what has to be done with them."""
    grace_ms: int = 0
    """The delay after which a timer counts as `overdue`, in milliseconds."""
    cursor: str | None = None
    limit: int = 500


@lenient_dataclass
class Due:
    """One execution to act on, with the fields that the next call needs."""

    execution: ExecutionRef
    chain: Chain
    """The incarnation of the first run, which stays the same after `continue_as_new`.

    Where a call allows `*`, any will do.
    """
    park_seq: Sequence | None = None
    """The sequence of the event that has parked the execution. It names this park."""
    wait: str | None = None
    """The id of the wait to resume."""
    keys: tuple[str, ...] = ()
    """The keys of that wait's children that have ended."""
    cancel_seq: Sequence | None = None
    """The sequence of the cancel request whose deadline has passed."""
    on_parent_close: Literal["terminate", "cancel"] | None = None
    """What to do with this child, whose parent has ended."""
    late_ms: int | None = None
    """The time since the action became due. Null for the kinds that no hint announces, which only sweeps find."""
