"""List the executions that need action, in all namespaces. It reads a limited number of heads."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import replace

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.approvals import list_wanted
from loom.kernel.audits.examination import read_row
from loom.kernel.decisions.explaining import POLL_SEEN_MS, count_outdated
from loom.kernel.heads import Head
from loom.kernel.limits import Limits
from loom.kernel.parks import OperatorWait, TimerWait
from loom.kernel.prose.events import format_block
from loom.kernel.prose.reasons import format_messages, format_need, format_others
from loom.kernel.view import View
from loom.kernel.why import explain_approval

LOOKED_MAX = 500
"""How many heads are read for each kind of need, and for each queue."""

QUEUES_MAX = 50
GROUPS_MAX = 50
OLDEST_SHOWN = 5
COUNTED_MAX = 10_000
GRACE_MS = 10_000  # a timer that should have fired longer ago than this is overdue

Needing = tuple[Head, c.Reason]


def list_needs(view: View, call: c.ListNeeds, limits: Limits) -> c.Needs:
    """Group the executions by the action that they need. Findings of the audit come first."""
    now = view.now()
    kinds = (
        _find_audited(view),
        _find_blocked(view),
        _find_without_worker(view, now),
        _find_overdue(view, now),
        _find_without_decision(view, now),
        _find_without_message(view),
    )
    needs = [need for kind in kinds for need in _group(kind)]
    running, sleeping, parents = view.count_in_progress(now, COUNTED_MAX)
    unclaimed = sum(need.count for need in needs if need.code in ("no-worker", "quarantined"))
    others = format_others(running - unclaimed, sleeping, parents, bound=COUNTED_MAX)
    return c.Needs(now=now, items=tuple(needs[:GROUPS_MAX]), others=others)


def _group(found: Iterable[Needing]) -> Iterator[c.Need]:
    """Yield a need for each namespace and reason, the largest first."""
    groups: defaultdict[tuple[str, ...], list[Needing]] = defaultdict(list)
    looked = 0
    for head, reason in found:
        looked += 1
        groups[_need_of(head, reason)].append((head, reason))
    for group in sorted(groups.values(), key=len, reverse=True):
        yield _need(group, more=looked >= LOOKED_MAX)


def _need_of(head: Head, reason: c.Reason) -> tuple[str, ...]:
    """Return the key of a group: executions with the same one need the same."""
    match reason.code:
        case "blocked" | "approval":
            return head.namespace, head.workflow, reason.detail or ""
        case "message" | "finding":
            return head.namespace, reason.detail or ""
        case "no-worker" | "quarantined":
            return head.namespace, head.queue or "", head.workflow_key
    return (head.namespace,)


def _need(group: list[Needing], *, more: bool) -> c.Need:
    waited = sorted(group, key=lambda found: found[1].since or 0)
    head, reason = waited[0]
    return c.Need(
        code=reason.code,
        text=format_need(head, reason, count=len(group), more=more),
        namespace=head.namespace,
        workflow=head.workflow if reason.code in ("blocked", "approval", "no-worker", "quarantined") else None,
        queue=head.queue if reason.code in ("no-worker", "quarantined") else None,
        message=reason.message,
        key=reason.key,
        count=len(group),
        more=more,
        since=reason.since or head.status_at,
        oldest=tuple(head.ref for head, _ in waited[:OLDEST_SHOWN]),
    )


def _find_audited(view: View) -> Iterator[Needing]:
    for subject in view.subjects(view.numbers_with_findings(None, 0, LOOKED_MAX)):
        if subject.head is not None and (findings := read_row(subject).findings):
            yield subject.head, c.Reason(code="finding", since=findings[0].found_at, detail=findings[0].code)


def _find_blocked(view: View) -> Iterator[Needing]:
    for head in view.blocked_heads(LOOKED_MAX):
        for wait in head.waits:
            if isinstance(wait, OperatorWait):
                yield head, c.Reason(code="blocked", since=head.status_at, detail=format_block(wait.operator))
                break


def _find_without_decision(view: View, now: Instant) -> Iterator[Needing]:
    """Yield each execution with an open approval once, whether it is parked or runs a step in another branch."""
    approvals = view.oldest_approvals(LOOKED_MAX, now)
    heads = view.heads_of(approval.incarnation for approval in approvals) if approvals else {}
    for approval in approvals:
        if head := heads.pop(approval.incarnation, None):
            yield head, explain_approval(approval)


def _find_without_message(view: View) -> Iterator[Needing]:
    for head in view.without_message(LOOKED_MAX):
        if wanted := list_wanted(head.waits):
            first, names = wanted[0], format_messages((message.name, None) for message in wanted)
            yield head, c.Reason(code="message", since=head.status_at, message=first.name, key=first.key, detail=names)


def _find_overdue(view: View, now: Instant) -> Iterator[Needing]:
    before = Instant(now - GRACE_MS)
    for head in view.due("overdue", 0, LOOKED_MAX, before):
        if head.wake_at is not None and head.wake_at <= before and any(isinstance(w, TimerWait) for w in head.waits):
            yield head, c.Reason(code="timer-overdue", since=head.wake_at)


def _is_full(view: View, head: Head, now: Instant) -> bool:
    """Return whether workers could run the execution, but have stopped polling because they have no room."""
    return head.quarantined_at is None and view.busy(head, now) > 0


def _find_without_worker(view: View, now: Instant) -> Iterator[Needing]:
    """Yield executions that no worker polls for. They gather at the front of their queue, because others are claimed.

    Quarantined ones need a worker that asks for such executions, so they have another code.
    """
    reasons: dict[tuple[str, str | None, str, int, bool], c.Reason | None] = {}
    for namespace, queue in view.queues(QUEUES_MAX):
        for head in view.list_unclaimed(namespace, queue, now, LOOKED_MAX):
            key = (namespace, queue, head.workflow_key, head.replay, head.quarantined_at is not None)
            if key not in reasons:
                reasons[key] = _why_without_worker(view, head, now)
            if reason := reasons[key]:
                yield head, replace(reason, since=head.status_at)


def _why_without_worker(view: View, head: Head, now: Instant) -> c.Reason | None:
    if view.pollers(head, since=Instant(now - POLL_SEEN_MS)) > 0 or _is_full(view, head, now):
        return None
    if head.quarantined_at is not None:
        return c.Reason(code="quarantined")
    return c.Reason(code="no-worker", count=count_outdated(view, head, now) or None)
