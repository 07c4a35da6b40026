"""Calls that cancel, terminate, fail and delete executions."""

from __future__ import annotations

from typing import Literal

from loom.ids import (
    Credential,
    ExecutionId,
    ExecutionRef,
    Namespace,
    SeenChain,
    SeenIncarnation,
    Sequence,
    Token,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.call import Call
from loom.kernel.model.debts import DebtCounts
from loom.kernel.model.heads import Status
from loom.kernel.model.raw_json import NULL, RawJson

OpenStatus = Literal["pending", "running", "runnable", "parked", "blocked"]


@lenient_dataclass
class CancelRequested:
    """The response to a cancel request.

    `cancel_seq`: the number of the request's event in the event log. Null if the execution had never run, and so ended
    at once.
    """

    execution: ExecutionRef
    status: Status
    cancel_seq: Sequence | None = None


@strict_dataclass
class Cancel(Call[CancelRequested]):
    """Request cancellation of an execution, so that it cleans up and ends.

    `chain`: the execution's chain, or `*` for any. `deadline_ms`: how long it may take before the supervisor terminates
    it. This time stands still while the execution has no worker, is blocked, or waits for a rate or for cancelled
    children. A second request can only shorten it.

    `by`: the cause of the request. You can send `deadline` only after the execution's `deadline_at` has passed.

    `statuses`: fail with `unchanged-mismatch` unless its `status` or `display_status` is one of these.
    """

    namespace: Namespace
    execution_id: ExecutionId
    chain: SeenChain
    reason: str | None = None
    by: Literal["request", "deadline", "parent"] = "request"
    deadline_ms: int | None = None
    batch_id: str | None = None
    statuses: tuple[OpenStatus, ...] = ()


@lenient_dataclass
class Ended:
    """The end of an execution by an operator. `debts`: the debts that stay open, or null if there are none."""

    seq: Sequence
    status: Status
    token: Token
    debts: DebtCounts | None = None


@strict_dataclass
class Terminate(Call[Ended]):
    """End an execution at once, without any cleanup.

    With a `cancel_seq` the call fails with `not-yet` until the deadline of that cancel request has passed. If the
    execution then has steps to undo, the call only cuts its cleanup short, and returns the status `running`.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    reason: str | None = None
    cancel_seq: Sequence | None = None
    by: Literal["terminate", "parent"] = "terminate"
    batch_id: str | None = None


@strict_dataclass
class Fail(Call[Ended]):
    """End an execution as failed, by an operator. `failure` can be any JSON value."""

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    failure: RawJson = NULL
    batch_id: str | None = None


@lenient_dataclass
class Tombstone:
    """The last token of a deleted execution, and the status with which it ended."""

    token: Token
    final_status: Status


@strict_dataclass
class Delete(Call[Tombstone]):
    """Delete an execution that has ended and is not pinned (I45). Its head stays as a tombstone.

    With the credential of its owner, a running execution is cancelled and deleted in one step. If it can't be deleted,
    it continues to run. Without a credential, send the `incarnation` that you saw.

    `archived`: fail unless the whole log is archived. `dry_run`: check everything, but delete nothing.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation | None = None
    credential: Credential | None = None
    archived: bool = False  # archiving is on: archived_seq must equal last_seq
    dry_run: bool = False
