"""Decisions that close findings: the repair of a head from its event log, and the acceptance of what can't be."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import fields, replace
from typing import Any

from loom.errors import Gone
from loom.ids import ExecutionRef, Instant
from loom.kernel import calls as c
from loom.kernel.audit.checks import Facts, greatest_token, list_corrections, list_wrong_parents, why_unanswered
from loom.kernel.audit.examination import EVENTS_MAX, Examined, Reading, examine, read_row
from loom.kernel.audit.log_reader import format_changed
from loom.kernel.audit.queries import read_subject
from loom.kernel.audit.rows import AuditedHead, AuditRow, AuditView, Seal, WriteAudit, WriteRepair, summarize
from loom.kernel.model import payloads
from loom.kernel.model.events import EventKind
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.parks import Edge
from loom.kernel.model.raw_json import encode
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.rules.end import read_cancel_request, tell_parent
from loom.kernel.rules.fence import matches_seen, require_live
from loom.kernel.rules.park import hint_parked
from loom.kernel.rules.resume import is_leased, reopen
from loom.kernel.store.change import Change, TxContext, WriteEdge, WriteHead

RULE = "repair"
"""The name of a repair in grants and hints."""

_SECRET = frozenset({"grant_hash"})


def repair(view: AuditView, call: c.Repair, tx: TxContext) -> Change:
    """Audit the execution again under its lock, and correct what its log proves to be wrong (I8).

    It takes no lease, and only raises a token that is behind (ADR 18). Raises NotFound, Deleted or Gone.
    """
    head = require_live(view.head_named(call.namespace, call.execution_id), call.incarnation, of=call.execution_id)
    examined = _examine_again(view, head)
    result = c.Repaired(
        execution=head.ref, outcome="repaired", findings=examined.row.findings, status=head.display_status
    )
    if skipped := _why_skipped(examined, head, result, tx):
        return Change((WriteAudit(examined.row),) if examined.is_news else (), skipped)
    assert examined.facts is not None, "a log that can't be compared only has suspect findings"
    changes = ChangeBuilder(view, tx, head)
    old_values = _correct(changes, examined.facts)
    record = c.RepairRecord(
        at=tx.now, actor=tx.actor, findings=tuple(map(summarize, result.findings)), old_values=encode(old_values)
    )
    changes.write(WriteAudit(replace(examined.row, findings=())), WriteRepair(head.row_id, record))
    return changes.change(replace(result, status=changes.head.display_status))


def _examine_again(view: AuditView, head: Head) -> Examined:
    """Read the whole log again. If it is too long for one call, continue the earlier audits instead."""
    (subject,) = view.subjects((head.row_id,))
    if subject.log_end <= EVENTS_MAX:
        (examined,) = examine(view, [Reading.of(subject, full=True)])
        if examined.verdict != "unfinished":
            return examined
    return examine(view, [Reading.of(subject)])[0]


def _why_skipped(examined: Examined, head: Head, result: c.Repaired, tx: TxContext) -> c.Repaired | None:
    """Return the response of a repair that changes nothing, or None if it may write."""
    if examined.verdict != "inconsistent":
        return replace(result, outcome=examined.verdict)
    if has_suspect(examined.row):
        return replace(result, outcome="suspect")
    if is_leased(head, tx):
        return replace(result, outcome="leased", lease_ms=(head.lease_until or tx.now) - tx.now)
    return None


def has_suspect(row: AuditRow) -> bool:
    """Return whether a finding casts doubt on the log itself, so that it is no source for a repair."""
    return any(finding.code == c.SUSPECT for finding in row.findings)


def _correct(changes: ChangeBuilder, facts: Facts) -> dict[str, Any]:
    """Write the log's values to the head and the edges, publish the usual hints, and return the old values."""
    before = changes.head
    _correct_head(changes, facts)
    if before.token < greatest_token(facts):
        raise_token(changes, facts)
    if before.ended and not changes.head.ended and facts.progress.approvals:
        _reopen_approvals(changes)
    edges = _correct_parents(changes, facts)
    if why_unanswered(facts):
        reopen(changes, by="operator")
    elif changes.head.status is Status.PARKED:
        _announce_park(changes)
    elif not changes.head.ended:
        changes.hint_runnable(RULE)
    names = (field.name for field in fields(Head) if field.name not in _SECRET)
    old = {name: getattr(before, name) for name in names if getattr(before, name) != getattr(changes.head, name)}
    return {"head": old, "edges": edges}


def _correct_head(changes: ChangeBuilder, facts: Facts) -> None:
    corrections = list_corrections(changes.head, facts.progress)
    if "park_seq" in corrections:
        changes.hint_unpark(None)
    changes.update_head(**corrections)
    if "last_seq" in corrections:
        changes.update_head(log_bytes=facts.progress.size)
    if "status" in corrections and changes.head.status is not Status.RUNNING:
        changes.update_head(owner=None)  # its lease has expired
    if "status" in corrections or "cancel_seq" in corrections:
        _correct_cancel(changes)
    if not changes.head.ended:
        changes.update_head(ended_at=None, archived_seq=None)
    elif changes.head.ended_at is None:
        changes.update_head(ended_at=changes.tx.now)


def _correct_cancel(changes: ChangeBuilder) -> None:
    """Give a cancel request that the head had lost its deadline. The log has none, so the default counts from now."""
    head, now = changes.head, changes.tx.now
    if head.cancel_seq is None:
        changes.update_head(cancel_requested_at=None, cancel_deadline=None)
    elif head.ended:
        changes.update_head(cancel_deadline=None)
    elif read_cancel_request(changes.view, head).get("cut"):
        changes.update_head(cancel_requested_at=head.cancel_requested_at or now, cancel_deadline=None)
    elif head.cancel_requested_at is None or head.cancel_deadline is None:
        deadline = Instant(now + changes.tx.limits.cancel_deadline_ms)
        changes.update_head(cancel_requested_at=now, cancel_deadline=deadline)


def _reopen_approvals(changes: ChangeBuilder) -> None:
    """Open those that the wrong end has closed. Otherwise neither a decision nor their timeout could end the wait."""
    for event in changes.view.whole_logs((changes.head.row_id,))[changes.head.row_id]:
        if event.kernel and event.kind == EventKind.EXECUTION_APPROVAL_REQUESTED:
            asked: payloads.ApprovalRequested = event.payload.parse()
            approval = changes.approval(asked["key"])
            if approval is not None and (approval.head, approval.status) == (changes.head.row_id, "ended"):
                changes.write_approval(replace(approval, status="open", closed_at=None))


def raise_token(changes: ChangeBuilder, facts: Facts) -> None:
    """Give the head a token above all that were ever granted, so that none of them is valid again (I19)."""
    changes.update_head(token=greatest_token(facts))
    changes.bump()
    changes.record_grant(RULE)


def _correct_parents(changes: ChangeBuilder, facts: Facts) -> list[dict[str, Any]]:
    """Write the end of the log to the edges, or open them again. Return how they were, without their outcomes."""
    wrong = list_wrong_parents(facts)
    end = changes.view.terminal_event(changes.head.row_id) if wrong and changes.head.ended else None
    for seen in wrong:
        edge = changes.view.edge(seen.parent, seen.child_key) or _locate_moved(changes, seen.child_key)
        if edge is None:
            continue  # its parent has been deleted
        edge = replace(edge, child=changes.head.ref, judged=False)
        if end is None:
            changes.write_edge(replace(edge, status="open", outcome=None, types=None))
        else:
            tell_parent(changes, edge, end.payload, end.types, end.seq)
    return [
        {"parent": seen.parent, "child_key": seen.child_key, "status": seen.status, "digest": seen.outcome_digest}
        for seen in wrong
    ]


def _locate_moved(changes: ChangeBuilder, child_key: str) -> Edge | None:
    """Return the edge after its parent has continued as new, which needs no lock of the child.

    Postgres locks an edge that a decision writes and then decides again, so a wrong guess is never written.
    """
    return next((edge for edge in changes.view.edges_of_child(changes.head.ref) if edge.child_key == child_key), None)


def _announce_park(changes: ChangeBuilder) -> None:
    """Let the timers service and the sweeps look at the park again. A sweep may have judged children by a wrong one."""
    for edge in changes.view.edges_of_parent(changes.head.ref):
        if edge.judged and edge.consumed_at_seq is None:
            changes.write_edge(replace(edge, judged=False))
    hint_parked(changes)


# --- acceptance -------------------------------------------------------------------------------------------------------


def accept_findings(view: AuditView, call: c.AcceptFindings, tx: TxContext) -> Change:
    """Close the suspect findings of an execution. Raises NotFound, and Gone if its id has another incarnation."""
    subject = read_subject(view, call.namespace, call.execution_id)
    if subject.head is not None and not matches_seen(subject.head, call.incarnation):
        raise Gone(f"{call.execution_id} has another incarnation now", execution_id=call.execution_id)
    return _accept(subject, call.reason, tx)


def accept_row(view: AuditView, call: c.AcceptRow, tx: TxContext) -> Change:
    """Close the suspect findings of the rows with this number. Do nothing if there are none."""
    (subject,) = view.subjects((call.row,))
    return _accept(subject, call.reason, tx)


def _accept(subject: AuditedHead, reason: str, tx: TxContext) -> Change:
    """Close the findings that were reported, not those that an audit would find now and nobody has seen."""
    row = read_row(subject)
    accepted = tuple(finding for finding in row.findings if finding.code == c.SUSPECT)
    left = tuple(finding for finding in row.findings if finding.code != c.SUSPECT)
    answer = c.FindingsAccepted(accepted=accepted, left=left)
    if not accepted:
        return Change((), answer)
    evidence = [finding.evidence for finding in accepted]
    row = _reseal(replace(row, version=row.version + 1, findings=left, accepted=(*row.accepted, *evidence)))
    record = c.RepairRecord(at=tx.now, actor=tx.actor, findings=tuple(map(summarize, accepted)), reason=reason)
    return Change((WriteAudit(row), WriteRepair(row.head, record)), answer)


def _reseal(row: AuditRow) -> AuditRow:
    """If a changed log was accepted, seal it as it was last read, so that the next change is found again."""
    changed, progress = format_changed(row.seal), row.progress
    if progress is None or changed not in row.accepted:
        return row
    return replace(
        row,
        seal=Seal(progress.fold.last_seq, progress.digest),
        progress=replace(progress, faults=tuple(fault for fault in progress.faults if fault != changed)),
        accepted=tuple(evidence for evidence in row.accepted if evidence != changed),
    )


def overwrite(view: AuditView, execution: ExecutionRef, head: Mapping[str, Any], edges: Mapping[str, Any]) -> Change:
    """Set fields of a head and of the edges to its parents, as manual SQL would. For tests."""
    before = require_live(view.head_named(execution.namespace, execution.execution_id), execution.incarnation)
    written = (WriteEdge(replace(edge, **edges)) for edge in view.edges_of_child(execution))
    return Change((WriteHead(replace(before, **head)), *written), None)
