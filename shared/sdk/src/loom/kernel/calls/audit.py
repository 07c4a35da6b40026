"""Calls that compare heads with their event logs, repair them, and close findings."""

from __future__ import annotations

from typing import Literal

from loom.ids import (
    ExecutionId,
    ExecutionRef,
    Incarnation,
    Instant,
    Namespace,
    SeenIncarnation,
    Sequence,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.call import Call, Query
from loom.kernel.model.raw_json import RawJson

SUSPECT = "suspect"
"""The class of the findings that no repair can close."""

AuditLane = Literal["live", "new", "all"]
AuditVerdict = Literal["consistent", "inconsistent", "unfinished", "unchecked"]


@lenient_dataclass
class AuditFinding:
    """An inconsistency in an execution's stored data, for example between the status and the event log.

    `code`: the kind of inconsistency: `head-behind`, `stranded`, `token-behind`, `edge-behind`, `lane-missing` or
    `suspect`. A repair corrects every kind except `suspect`.

    - `evidence`: the inconsistency, in words
    - `found_at`: when an audit first found the inconsistency
    - `execution`: the execution, or null for events whose head (the record of the execution's state) is missing
    - `row`: the execution's row id in the database, if the head is missing or can't be read
    - `dangling_steps`: up to 100 steps that have begun and haven't ended, according to the event log
    - `open_waits`: the ids of up to 100 waits on which the execution is parked, according to the event log
    """

    code: str
    evidence: str
    found_at: Instant
    execution: ExecutionRef | None = None
    row: int | None = None
    dangling_steps: tuple[str, ...] = ()
    open_waits: tuple[str, ...] = ()

    @property
    def name(self) -> str:
        """The name to pass to `loom audit`: the execution's id, or else a row id like `row:17`."""
        return self.execution.execution_id if self.execution and self.row is None else f"row:{self.row}"


@lenient_dataclass
class RepairRecord:
    """A repair, or the acceptance of suspect findings.

    `at`: when it happened. `actor`: the operator who asked for it. `findings`: the class and evidence of each finding
    that it closed. `old_values`: the fields of the head and of edges that a repair changed, as they were before.
    `reason`: why the findings were accepted, or null for a repair.
    """

    at: Instant
    actor: str | None = None
    findings: tuple[str, ...]
    old_values: RawJson | None = None
    reason: str | None = None


@lenient_dataclass
class AuditReport:
    """The result of the audit of one execution.

    `verdict`: `consistent` or `inconsistent`. It is `unfinished` if the log is too long for one call, so ask again,
    without `full`. It is `unchecked` if the log has an event of a newer server. `seq`: the last event that was read.
    `digest`: the hash chain over the events up to `seq`. `findings`: those that are open. `repairs`: its last 100
    repairs and acceptances, oldest first, if you asked for this execution alone.
    """

    execution: ExecutionRef
    verdict: AuditVerdict
    seq: Sequence
    digest: str
    findings: tuple[AuditFinding, ...] = ()
    repairs: tuple[RepairRecord, ...] = ()


@strict_dataclass
class ReadAudit(Query[AuditReport]):
    """Compare the head of an execution with its event log, edges and inbox. The store remembers what was found.

    `full`: read the whole log again, which finds changed events. Otherwise only new events are read.
    """

    namespace: Namespace
    execution_id: ExecutionId
    full: bool = False


@lenient_dataclass
class Audited:
    """The audit of several executions. `items`: a report for each that exists and wasn't deleted, oldest first."""

    items: tuple[AuditReport, ...]


@strict_dataclass
class Audit(Query[Audited]):
    """Audit several executions in one snapshot. The store remembers what was found.

    `incarnations`: those of up to 1,000 executions. `full`: read their whole logs again, which finds changed events.
    """

    namespace: Namespace
    incarnations: tuple[Incarnation, ...]
    full: bool = False


@lenient_dataclass
class AuditPage:
    """A part of the audit of many executions.

    `executions`: how many were audited. `events`: how many events were read. `findings`: their open findings.
    `unchecked`: those of them whose logs have an event of a newer server.
    """

    executions: int
    events: int
    findings: tuple[AuditFinding, ...] = ()
    unchecked: tuple[ExecutionRef, ...] = ()
    cursor: str | None = None


@strict_dataclass
class AuditNamespace(Query[AuditPage]):
    """Audit the next executions of a namespace, oldest first. Ask again with the `cursor` until it is null.

    `full`: read their whole logs again, which finds changed events.
    """

    namespace: Namespace
    full: bool = False
    cursor: str | None = None
    limit: int = 200


@strict_dataclass
class AuditStore(Query[AuditPage]):
    """Audit the next executions of all namespaces, and find events without a head. Ask until `cursor` is null.

    `full`: read their whole logs again, which finds changed events.
    """

    full: bool = False
    cursor: str | None = None
    limit: int = 200


@lenient_dataclass
class AuditRound:
    """A step of the continuous audit.

    `spent`: the work that it did, in events. `more`: the lane hasn't reached its end. `findings`: those that are new.
    """

    spent: int
    more: bool
    findings: tuple[AuditFinding, ...] = ()


@strict_dataclass
class AuditNext(Query[AuditRound]):
    """Continue the supervisor's audit where its last call stopped.

    `lane`: `live` circles over executions that haven't ended or have a finding. `new` visits each execution once, a
    minute after its start. `all` circles over everything. `limit`: how much work to do, in events.
    """

    lane: AuditLane
    limit: int = 1000


@lenient_dataclass
class AuditFindings:
    """A page of open findings. `items`: the findings, those of older executions first."""

    items: tuple[AuditFinding, ...]
    cursor: str | None = None
    missing_shards: tuple[str, ...] = ()


@strict_dataclass
class ListFindings(Query[AuditFindings]):
    """List the open findings of a namespace, without auditing. `limit`: for how many executions."""

    namespace: Namespace
    cursor: str | None = None
    limit: int = 100


@strict_dataclass
class ListAllFindings(Query[AuditFindings]):
    """List the open findings of all namespaces, and of events without a head. `limit`: for how many executions."""

    cursor: str | None = None
    limit: int = 100
    partial: bool = False


@lenient_dataclass
class Repaired:
    """The result of a repair.

    `outcome`: `repaired`, or why nothing was changed: `consistent`, `leased`, `suspect`, `unchecked`, or `unfinished`
    if the log is too long for one call, so ask again. `findings`: the inconsistencies that the repair's audit found.
    `status`: the execution's status afterwards. `lease_ms`: with `leased`, how long the lease lasts without a renewal.
    """

    execution: ExecutionRef
    outcome: Literal["repaired", "consistent", "leased", "suspect", "unchecked", "unfinished"]
    findings: tuple[AuditFinding, ...] = ()
    status: str
    lease_ms: int | None = None


@strict_dataclass
class Repair(Call[Repaired]):
    """Audit an execution under its lock, and correct its head and the edges to its parents from its event log.

    Nothing is changed while a lease is live, or if a finding is `suspect`. A second repair changes nothing.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation


@lenient_dataclass
class FindingsAccepted:
    """The result of an acceptance. `accepted`: the findings that it closed. `left`: those that are still open."""

    accepted: tuple[AuditFinding, ...]
    left: tuple[AuditFinding, ...]


@strict_dataclass
class AcceptFindings(Call[FindingsAccepted]):
    """Close the `suspect` findings that audits have reported for an execution, and leave its rows as they are.

    `reason`: why this is safe, for the record.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    reason: str


@strict_dataclass
class AcceptRow(Call[FindingsAccepted]):
    """Close the findings about rows whose head is missing or can't be read.

    `row`: that of the finding. `reason`: why this is safe, for the record.
    """

    row: int
    reason: str
