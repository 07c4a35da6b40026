"""Calls for approvals. An owner requests and withdraws them with events."""

from __future__ import annotations

from loom.ids import ANY, ExecutionId, Namespace, SeenChain, lenient_dataclass, strict_dataclass
from loom.kernel.calls.call import Call, Query
from loom.kernel.model.approvals import Approval
from loom.kernel.model.raw_json import RawJson


@lenient_dataclass
class Approvals:
    """A page of open approvals. `items`: the approvals, oldest first."""

    items: tuple[Approval, ...]
    cursor: str | None = None


@strict_dataclass
class ListApprovals(Query[Approvals]):
    """List the approvals that wait for a decision, oldest first. `execution_id`: list only those of this execution."""

    namespace: Namespace
    execution_id: ExecutionId | None = None
    cursor: str | None = None
    limit: int = 100


@strict_dataclass
class Decide(Call[Approval]):
    """Decide an approval. The store checks the caller and the decision, and records it even if no worker runs.

    Only the first decision counts. Later ones fail with `already-decided`, which names the caller who was first.

    `key`: the approval's key. `decision`: a value that fits the approval's schema. `decided_by`: your name, for a
    server without access control. With access control it is the name of your key or token, and can't be another.
    `groups`: the groups of `decided_by`, also only without access control.
    """

    namespace: Namespace
    execution_id: ExecutionId
    key: str
    chain: SeenChain = ANY
    decision: RawJson
    types: RawJson | None = None
    decided_by: str | None = None
    groups: tuple[str, ...] = ()
    batch_id: str | None = None
