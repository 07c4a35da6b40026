"""List the executions that need action. It reads a limited number of rows, however many executions there are."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import replace

from loom.ids import Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.audits.examination import read_row
from loom.kernel.decisions.explaining import POLL_SEEN_MS, count_outdated
from loom.kernel.decisions.failing import OLDEST_SHOWN, add_sorted, make_need, read_failures
from loom.kernel.decisions.showing_schedules import list_schedule_needs
from loom.kernel.heads import Head, Status
from loom.kernel.lanes import Place
from loom.kernel.limits import Limits
from loom.kernel.parks import TimerWait
from loom.kernel.prose.needs import format_holds, format_need, format_others, format_paused
from loom.kernel.rates import list_holds
from loom.kernel.troubles import InProgress, Sorted, is_troubled
from loom.kernel.view import View
from loom.kernel.why import explain_approval

LOOKED_MAX = 500
"""How many heads are read for each kind of need, and for each queue."""

QUEUES_MAX = 50
PAUSED_SEARCHED = 1_000  # in all namespaces
GROUPS_MAX = 50  # of failures, and of all other needs
GRACE_MS = 10_000  # a timer that should have fired longer ago than this is overdue
FAILURE_NEEDS_MS = 3 * 24 * 3600 * 1000
"""A group of failures is a need for this long after its latest one, which covers a weekend. Blocks don't expire."""

Needing = tuple[Head, c.Reason]


def list_needs(view: View, call: c.ListNeeds | c.ListNamespaceNeeds, limits: Limits) -> c.Needs | Sorted[c.Needs]:
    """Group the executions by the action that they need. Findings of the audit come first, then blocks and failures."""
    now, namespace = view.now(), call.namespace if isinstance(call, c.ListNamespaceNeeds) else None
    failures = read_failures(view, namespace, None, GROUPS_MAX)
    kinds = (
        list(_find_audited(view, namespace)),
        list(_find_without_worker(view, namespace, now)),
        list(_find_overdue(view, namespace, now)),
        list(_find_without_decision(view, namespace, now)),
    )
    seen: set[int] = set()
    findings, *waits = [list(_group(kind, seen)) for kind in kinds]
    troubles = [make_need(group) for group in failures.items if _is_need(group, now)]
    troubles += list_schedule_needs(view, namespace, now)
    troubles += _list_paused(view, namespace, now)
    items = (*findings[:GROUPS_MAX], *troubles, *(need for kind in waits for need in kind[:GROUPS_MAX]))
    holds = _describe_holds(view, namespace, now, seen)
    needs = c.Needs(
        now=now,
        items=items,
        others=" ".join((format_others(_count_others(view, namespace, now, seen, items)), *holds)),
        other_failures=tuple(group for group in failures.items if not _is_need(group, now)),
        is_partial=failures.is_partial,
    )
    return add_sorted(view, namespace, needs)


def _is_need(group: c.FailureGroup, now: Instant) -> bool:
    return group.status == "blocked" or (not group.is_child and now - group.last_at < FAILURE_NEEDS_MS)


def _list_paused(view: View, namespace: Namespace | None, now: Instant) -> Iterator[c.Need]:
    """Yield a need for each paused queue, also an empty one, because somebody has to resume it."""
    paused = [state for state in view.paused_queues(PAUSED_SEARCHED) if namespace in (None, state.namespace)]
    for state in paused[:QUEUES_MAX]:
        count = len(view.list_limited(Place(state.namespace, state.queue), now, LOOKED_MAX))
        yield c.Need(
            code="paused",
            text=format_paused(state, count=count, more=count >= LOOKED_MAX),
            namespace=state.namespace,
            queue=state.queue,
            count=count,
            more=count >= LOOKED_MAX,
            since=state.paused_at or now,
            oldest=(),
        )


def _describe_holds(view: View, namespace: Namespace | None, now: Instant, seen: set[int]) -> list[str]:
    """Return a sentence for each rate that holds executions which are in no need. They continue by themselves."""
    heads = view.held_heads(namespace, LOOKED_MAX)
    holds = [hold for head in heads if head.row_id not in seen for hold in list_holds(head.waits, None, now)]
    return format_holds(holds, more=len(heads) == LOOKED_MAX)


def _count_others(
    view: View, namespace: Namespace | None, now: Instant, seen: set[int], needs: Iterable[c.Need]
) -> dict[str, tuple[int, bool]]:
    """Count by kind the executions that are in no need, and return with each number whether there may be more."""
    namespaces = view.namespaces() if namespace is None else (namespace,)
    stuck = {(need.namespace, need.queue, need.workflow) for need in needs if need.more or need.code == "paused"}
    counts: dict[str, tuple[int, bool]] = {}
    for statuses in ((Status.PENDING, Status.RUNNING), (Status.PARKED,)):
        found = view.in_progress(namespaces, statuses, now, Instant(now - GRACE_MS), LOOKED_MAX)
        free = (each for each in found if not _is_stuck(each, stuck))
        kinds = Counter(each.kind for each in free if each.kind and each.head not in seen)
        counts |= {kind: (count, len(found) == LOOKED_MAX) for kind, count in kinds.items()}
    return counts


def _is_stuck(execution: InProgress, stuck: set[tuple[Namespace, str | None, str | None]]) -> bool:
    """Return whether it is in a queue for which a need stands as a whole, or for all executions of its workflow."""
    place = (execution.namespace, execution.queue)
    return execution.kind in ("queued", "limited") and bool({(*place, execution.workflow), (*place, None)} & stuck)


def _group(found: list[Needing], seen: set[int]) -> Iterator[c.Need]:
    """Yield a need for each namespace and reason, the largest first. Skip the heads in `seen`, and add the others."""
    groups: defaultdict[tuple[str, ...], list[Needing]] = defaultdict(list)
    for head, reason in found:
        if head.row_id not in seen:
            seen.add(head.row_id)
            groups[_need_of(head, reason)].append((head, reason))
    for group in sorted(groups.values(), key=len, reverse=True):
        yield _need(group, more=len(found) >= LOOKED_MAX)


def _need_of(head: Head, reason: c.Reason) -> tuple[str, ...]:
    """Return the key of a group: executions with the same one need the same."""
    match reason.code:
        case "approval":
            return head.namespace, head.workflow, reason.detail or ""
        case "finding":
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
        workflow=head.workflow if reason.code in ("approval", "no-worker", "quarantined") else None,
        queue=head.queue if reason.code in ("no-worker", "quarantined") else None,
        key=reason.key,
        count=len(group),
        more=more,
        since=reason.since or head.status_at,
        oldest=tuple(head.ref for head, _ in waited[:OLDEST_SHOWN]),
    )


def _find_audited(view: View, namespace: Namespace | None) -> Iterator[Needing]:
    for subject in view.subjects(view.numbers_with_findings(namespace, 0, LOOKED_MAX)):
        if subject.head is not None and (findings := read_row(subject).findings):
            yield subject.head, c.Reason(code="finding", since=findings[0].found_at, detail=findings[0].code)


def _find_without_decision(view: View, namespace: Namespace | None, now: Instant) -> Iterator[Needing]:
    """Yield each execution with an open approval once, whether it is parked or runs a step in another branch."""
    approvals = view.oldest_approvals(namespace, LOOKED_MAX, now)
    heads = view.heads_of(approval.incarnation for approval in approvals) if approvals else {}
    for approval in approvals:
        if (head := heads.pop(approval.incarnation, None)) and not is_troubled(head):
            yield head, explain_approval(approval)


def _find_overdue(view: View, namespace: Namespace | None, now: Instant) -> Iterator[Needing]:
    before = Instant(now - GRACE_MS)
    for head in view.due("overdue", 0, LOOKED_MAX, before):
        if namespace not in (None, head.namespace) or is_troubled(head):
            continue
        if head.wake_at is not None and head.wake_at <= before and any(isinstance(w, TimerWait) for w in head.waits):
            yield head, c.Reason(code="timer-overdue", since=head.wake_at)


def _is_full(view: View, head: Head, now: Instant) -> bool:
    """Return whether workers could run the execution, but have stopped polling because they have no room."""
    return head.quarantined_at is None and view.busy(head, now) > 0


def _find_without_worker(view: View, wanted: Namespace | None, now: Instant) -> Iterator[Needing]:
    """Yield executions that no worker polls for. They gather at the front of their queue, because others are claimed.

    Quarantined ones need a worker that asks for such executions, so they have another code.
    """
    reasons: dict[tuple[str, str | None, str, int, bool], c.Reason | None] = {}
    for namespace, queue in view.queues(QUEUES_MAX, wanted):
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
