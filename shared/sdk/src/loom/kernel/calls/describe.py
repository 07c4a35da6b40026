"""The query for a status page."""

from __future__ import annotations

from typing import Literal

from loom.ids import ExecutionId, Namespace, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Query
from loom.kernel.model.raw_json import RawJson

State = Literal["completed", "failed", "cancelled", "blocked", "retrying", "running", "waiting", "scheduled", "queued"]


@lenient_dataclass
class ExecutionDescription:
    """The state of an execution, as a status page shows it.

    Values come as they are stored. A coded value is `{"loom.coded": BASE64}`, and a large result is
    `{"loom.value": DIGEST, "bytes": SIZE}`.
    """

    state: State
    """`completed`, `failed` (also after its own timeout), `cancelled`, `blocked` (also if it waits for a blocked
    child), `retrying`, `running`, `waiting` (parked for any other reason), `scheduled` or `queued`.
    """
    progress: RawJson | None = None
    """The value of `ctx.set_status`, or else the last value that a running step has reported."""
    reported_by: str | None = None
    """The id of the step that has reported `progress`, if a step has."""
    error: str | None = None
    """The type and message of the last failure. It stays during the next attempt, until the step succeeds."""
    attempt: int | None = None
    """The number of the latest attempt that has begun, from 1."""
    result: RawJson | None = None
    """The result of a completed execution."""
    types: RawJson | None = None
    """Notes on the Python types in `result`."""


@strict_dataclass
class DescribeExecution(Query[ExecutionDescription]):
    """Read the state, progress, error, attempt and result of an execution. The call takes as long for any log."""

    namespace: Namespace
    execution_id: ExecutionId
