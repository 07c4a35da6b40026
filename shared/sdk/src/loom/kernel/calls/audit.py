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
    """An inconsistency in an execution's stored data, for example between the status and the event log."""

    code: str
    """The kind of inconsistency: `head-behind`, `stranded`, `token-behind`, `edge-behind`, `lane-missing` or `suspect`.

    A repair corrects every kind except `suspect`.
    """
    evidence: str
    """The inconsistency, in words."""
    found_at: Instant
    """When an audit first found the inconsistency."""
    execution: ExecutionRef | None = None
    """The execution, or null for events whose head (the record of the execution's state) is missing."""
    row: int | None = None
    """The execution's row id in the database, if the head is missing or can't be read."""
    dangling_steps: tuple[str, ...] = ()
    """Up to 100 steps that have begun and haven't ended, according to the event log."""
    open_waits: tuple[str, ...] = ()
    """The ids of up to 100 waits on which the execution is parked, according to the event log."""

    @property
    def name(self) -> str:
        """The name to pass to `loom audit`: the execution's id, or else a row id like `row:17`."""
        return self.execution.execution_id if self.execution and self.row is None else f"row:{self.row}"


@lenient_dataclass
class RepairRecord:
    """A repair, or the acceptance of suspect findings."""

    at: Instant
    """The time of the repair or acceptance."""
    actor: str | None = None
    """The operator who asked for the repair or the acceptance."""
    findings: tuple[str, ...]
    """The class and evidence of each finding that it closed."""
    old_values: RawJson | None = None
    """The fields of the head and of edges that a repair changed, as they were before."""
    reason: str | None = None
    """Why the findings were accepted, or null for a repair."""


@lenient_dataclass
class AuditReport:
    """The result of the audit of one execution."""

    execution: ExecutionRef
    verdict: AuditVerdict
    """`consistent` or `inconsistent`.

    It is `unfinished` if the log is too long for one call, so ask again, without `full`. It is `unchecked` if the log
    has an event of a newer server.
    """
    seq: Sequence
    """The last event that was read."""
    digest: str
    """The hash chain over the events up to `seq`."""
    findings: tuple[AuditFinding, ...] = ()
    """The findings that are open."""
    repairs: tuple[RepairRecord, ...] = ()
    """The execution's last 100 repairs and acceptances, oldest first, if you asked for this execution alone."""


@strict_dataclass
class ReadAudit(Query[AuditReport]):
    """Compare the head of an execution with its event log, edges and inbox. The store remembers what was found."""

    namespace: Namespace
    execution_id: ExecutionId
    full: bool = False
    """Read the whole log again, which finds changed events. Otherwise only new events are read."""


@lenient_dataclass
class Audited:
    """The audit of several executions."""

    items: tuple[AuditReport, ...]
    """A report for each that exists and wasn't deleted, oldest first."""


@strict_dataclass
class Audit(Query[Audited]):
    """Audit several executions in one snapshot. The store remembers what was found."""

    namespace: Namespace
    incarnations: tuple[Incarnation, ...]
    """The incarnations of up to 1,000 executions."""
    full: bool = False
    """Read their whole logs again, which finds changed events."""


@lenient_dataclass
class AuditPage:
    """A part of the audit of many executions."""

    executions: int
    """The number of audited executions."""
    events: int
    """How many events were read."""
    findings: tuple[AuditFinding, ...] = ()
    """The open findings of the audited executions."""
    unchecked: tuple[ExecutionRef, ...] = ()
    """The executions whose logs have an event of a newer server."""
    cursor: str | None = None


@strict_dataclass
class AuditNamespace(Query[AuditPage]):
    """Audit the next executions of a namespace, oldest first. Ask again with the `cursor` until it is null."""

    namespace: Namespace
    full: bool = False
    """Read their whole logs again, which finds changed events."""
    cursor: str | None = None
    limit: int = 200


@strict_dataclass
class AuditStore(Query[AuditPage]):
    """Audit the next executions of all namespaces, and find events without a head. Ask until `cursor` is null."""

    full: bool = False
    """Read their whole logs again, which finds changed events."""
    cursor: str | None = None
    limit: int = 200


@lenient_dataclass
class AuditRound:
    """A step of the continuous audit."""

    spent: int
    """The work that the round did, in events."""
    more: bool
    """The lane hasn't reached its end."""
    findings: tuple[AuditFinding, ...] = ()
    """The findings that are new."""


@strict_dataclass
class AuditNext(Query[AuditRound]):
    """Continue the supervisor's audit where its last call stopped."""

    lane: AuditLane
    """`live` circles over executions that haven't ended or have a finding.

    `new` visits each execution once, a minute after its start. `all` circles over everything.
    """
    limit: int = 1000
    """How much work to do, in events."""


@lenient_dataclass
class AuditFindings:
    """A page of open findings."""

    items: tuple[AuditFinding, ...]
    """The findings, those of older executions first."""
    cursor: str | None = None
    missing_shards: tuple[str, ...] = ()
    """The shards that didn't respond, so that the list lacks their namespaces. Only with `partial`."""


@strict_dataclass
class ListFindings(Query[AuditFindings]):
    """List the open findings of a namespace, without auditing."""

    namespace: Namespace
    cursor: str | None = None
    limit: int = 100
    """The number of executions whose findings a page has."""


@strict_dataclass
class ListAllFindings(Query[AuditFindings]):
    """List the open findings of all namespaces, and of events without a head."""

    cursor: str | None = None
    limit: int = 100
    """The number of executions whose findings a page has."""
    partial: bool = False
    """If a shard doesn't respond, return the list without its namespaces, instead of the status 503."""


@lenient_dataclass
class Repaired:
    """The result of a repair."""

    execution: ExecutionRef
    outcome: Literal["repaired", "consistent", "leased", "suspect", "unchecked", "unfinished"]
    """`repaired`, or why nothing was changed: `consistent`, `leased`, `suspect`, `unchecked`, or `unfinished` if the
    log is too long for one call, so ask again.
    """
    findings: tuple[AuditFinding, ...] = ()
    """The inconsistencies that the repair's audit found."""
    status: str
    """The execution's status afterwards."""
    lease_ms: int | None = None
    """With `leased`, how long the lease lasts without a renewal."""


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
    """The result of an acceptance."""

    accepted: tuple[AuditFinding, ...]
    """The findings that the acceptance closed."""
    left: tuple[AuditFinding, ...]
    """The findings that are still open."""


@strict_dataclass
class AcceptFindings(Call[FindingsAccepted]):
    """Close the `suspect` findings that audits have reported for an execution, and leave its rows as they are."""

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    reason: str
    """Why this is safe, for the record."""


@strict_dataclass
class AcceptRow(Call[FindingsAccepted]):
    """Close the findings about rows whose head is missing or can't be read."""

    row: int
    """The `row` of the finding."""
    reason: str
    """Why this is safe, for the record."""
