"""The logic of every call, as pure functions of a snapshot: `decide` for calls that write, `answer` for the others.

The memory and SQLite stores use it for all calls. The Postgres store has faster SQL for the most frequent ones. The
conformance tests check that all stores behave the same.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar

from loom.errors import LoomError, Superseded
from loom.ids import Credential
from loom.kernel import calls as c
from loom.kernel.change import Change, Refusal, TxContext
from loom.kernel.decisions import (
    appending,
    approving,
    auditing,
    continuing,
    describing,
    ending,
    expiring,
    explaining,
    exporting,
    failing,
    fleet,
    informing,
    keeping,
    limiting,
    listing,
    messaging,
    migrating,
    needing,
    owning,
    parking,
    permitting,
    queueing,
    reading,
    repairing,
    replying,
    rerunning,
    resuming,
    scheduling,
    showing_schedules,
    siblings,
    staffing,
    starting,
    storing,
    sweeping,
)
from loom.kernel.decisions.change_builder import Decision
from loom.kernel.guards import SURFACE_OF
from loom.kernel.limits import Limits
from loom.kernel.view import View

A = TypeVar("A")

DECISIONS: dict[type, Decision] = {
    c.Start: starting.start,
    c.StartChild: starting.start_child,
    c.StartChildren: siblings.start_children,
    c.Attach: starting.attach,
    c.ContinueAsNew: continuing.continue_as_new,
    c.Append: appending.append,
    c.AppendBatch: appending.append_batch,
    c.AppendIfUnchanged: appending.append_if_unchanged,
    c.Claim: owning.claim,
    c.Renew: owning.renew,
    c.RenewBatch: owning.renew_batch,
    c.Release: owning.release,
    c.Evict: owning.evict,
    c.Park: parking.park,
    c.Resume: resuming.resume,
    c.AcquireIfParked: resuming.acquire_if_parked,
    c.Send: messaging.send,
    c.WithdrawMessage: replying.withdraw_message,
    c.Decide: approving.decide,
    c.Cancel: ending.cancel,
    c.Terminate: ending.terminate,
    c.Fail: ending.fail,
    c.Rerun: rerunning.rerun,
    c.Delete: ending.delete,
    c.DeleteEnded: expiring.delete_ended,
    c.Postpone: expiring.postpone,
    c.Purge: expiring.purge,
    c.SetPin: keeping.set_pin,
    c.RemovePin: keeping.remove_pin,
    c.SetNote: keeping.set_note,
    c.Migrate: migrating.migrate,
    c.MarkArchived: keeping.mark_archived,
    c.Repair: repairing.repair,
    c.AcceptFindings: repairing.accept_findings,
    c.AcceptRow: repairing.accept_row,
    c.SetMeta: storing.set_meta,
    c.PutTranscript: storing.put_transcript,
    c.DeleteTranscript: storing.delete_transcript,
    c.PutValue: storing.put_value,
    c.AddReport: storing.report,
    c.RequestPermit: permitting.request_permit,
    c.AcquireLeadership: keeping.acquire_leadership,
    c.ResignLeadership: keeping.resign_leadership,
    c.DescribeWorkflows: describing.describe_workflows,
    c.SetSchedule: scheduling.set_schedule,
    c.DeclareSchedules: scheduling.declare_schedules,
    c.PauseSchedule: scheduling.pause_schedule,
    c.ResumeSchedule: scheduling.resume_schedule,
    c.DeleteSchedule: scheduling.delete_schedule,
    c.RunSchedule: scheduling.run_schedule,
    c.BackfillSchedule: scheduling.backfill_schedule,
    c.StopBackfill: scheduling.stop_backfill,
    c.FireSchedule: scheduling.fire_schedule,
    c.SetLimit: limiting.set_limit,
    c.UnsetLimit: limiting.unset_limit,
    c.DeclareLimits: limiting.declare_limits,
    c.PauseQueue: limiting.pause_queue,
    c.ResumeQueue: limiting.resume_queue,
    c.Heartbeat: fleet.heartbeat,
    c.SwitchFeature: fleet.switch_feature,
}


ANSWERS: dict[type, Callable[[View, Any, Limits], Any]] = {
    c.ReadHead: reading.read_head,
    c.ReadEvents: reading.read_events,
    c.ReadPark: reading.read_park,
    c.ReadInbox: reading.read_inbox,
    c.ReadReply: replying.read_reply,
    c.ListApprovals: approving.list_approvals,
    c.ReadChildren: reading.read_children,
    c.ReadOutcomes: reading.read_outcomes,
    c.ReadPins: reading.read_pins,
    c.ReadOwnership: reading.read_ownership,
    c.ReadMeta: storing.read_meta,
    c.ReadTranscript: storing.read_transcript,
    c.ListTranscripts: storing.list_transcripts,
    c.ReadValue: storing.read_value,
    c.ReadNews: informing.read_news,
    c.ReadWhy: explaining.read_why,
    c.ReadStory: explaining.read_story,
    c.ListNeeds: needing.list_needs,
    c.ListNamespaceNeeds: needing.list_needs,
    c.ListFailures: failing.list_failures,
    c.ListFailed: failing.list_failed,
    c.ListWorkflows: describing.list_workflows,
    c.ListWorkers: staffing.list_workers,
    c.ListLimits: limiting.list_limits,
    c.ListQueues: queueing.list_queues,
    c.ExportExecutions: exporting.export_executions,
    c.ListExecutions: listing.list_executions,
    c.CountExecutions: reading.count_executions,
    c.ListNamespaces: reading.list_namespaces,
    c.ListEndedWorkflows: expiring.list_ended_workflows,
    c.ListEnded: expiring.list_ended,
    c.CountEnded: expiring.count_ended,
    c.ReadSchedule: showing_schedules.read_schedule,
    c.ListSchedules: showing_schedules.list_schedules,
    c.ListFirings: showing_schedules.list_firings,
    c.ListDueSchedules: showing_schedules.list_due_schedules,
    c.ListDue: sweeping.list_due,
    c.ReadAudit: auditing.read_audit,
    c.Audit: auditing.audit,
    c.AuditNamespace: auditing.audit_page,
    c.AuditStore: auditing.audit_page,
    c.AuditNext: auditing.audit_next,
    c.ListFindings: auditing.list_findings,
    c.ListAllFindings: auditing.list_findings,
    c.ReadLeaderLease: reading.read_leader_lease,
    c.ReadStore: reading.read_store,
}


def decide(view: View, call: c.Call[Any], tx: TxContext) -> Change | Refusal:
    """Return the rows to write and the call's result, or a refusal that changes nothing."""
    try:
        return DECISIONS[type(call)](view, call, tx)
    except LoomError as error:
        return _build_refusal(view, call, error, tx)


def answer(view: View, call: c.Query[A], limits: Limits) -> A:
    """Return the result of a call that only reads. Raises LoomError."""
    found: A = ANSWERS[type(call)](view, call, limits)
    return found


def _build_refusal(view: View, call: Any, error: LoomError, tx: TxContext) -> Refusal:
    surface = SURFACE_OF.get(type(call), "")
    credential = _find_credential(call, error)
    head = view.head_named(credential.namespace, credential.execution_id) if credential else None
    if credential is None or head is None or not isinstance(error, Superseded):
        return Refusal(error, surface, tx.now)
    return Refusal(error, surface, tx.now, head=head.row_id, presented=credential.token, current=head.token)


def _find_credential(call: Any, error: LoomError) -> Credential | None:
    if isinstance(call, c.AppendBatch):
        refused = error.extensions.get("execution_id")
        return next((item.credential for item in call.items if item.execution_id == refused), None)
    return getattr(call, "credential", None) or getattr(call, "sender", None)
