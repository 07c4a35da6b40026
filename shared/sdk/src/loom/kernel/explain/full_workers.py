"""The work that keeps full workers from an execution: steps in all their processes, or another workflow's backlog."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace

from loom.ids import Incarnation, Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.explain.text import format_reason
from loom.kernel.model.heads import Head
from loom.kernel.rules.pauses import list_lineage
from loom.kernel.rules.polls import position_in_queue
from loom.kernel.store import busy_processes
from loom.kernel.store.pauses import PAUSES_MAX, name_paused_workflows
from loom.kernel.store.view import View

NOTICES_READ = 100
FRONT_READ = 100  # executions at the front of a queue
BACKLOG_MIN = 20  # of these; fewer executions of a workflow aren't worth a pause


def add_cause(view: View, head: Head, reason: c.Reason, now: Instant) -> c.Reason:
    """Return the reason `workers-full` with its cause, if the store can find one. Return other reasons unchanged."""
    if reason.code != "workers-full" or head.queue is None:
        return reason
    if (head.not_before or 0) > now:
        # The execution waits for its own delay, and whatever fills the workers now may be gone by then.
        return reason
    explained = _add_processes(view, head, head.queue, reason, now)
    if explained is None:
        explained = replace(reason, key=_locate_backlog(view, head, head.queue, now))
    return replace(explained, text=format_reason(head, explained, now))


def _add_processes(view: View, head: Head, queue: str, reason: c.Reason, now: Instant) -> c.Reason | None:
    """Return the reason with a worker that doesn't claim the workflow for lack of a process, or None."""
    for owner, notice in view.notices_of_owners(head.namespace, queue, busy_processes.REF, now, NOTICES_READ):
        if step := busy_processes.locate_step(notice, head.workflow_key):
            return replace(reason, owner=owner, detail=step)
    return None


def _locate_backlog(view: View, head: Head, queue: str, now: Instant) -> str | None:
    """Return the first workflow in the queue whose pause would let this execution pass, or None."""
    for incarnation in view.once(_list_backlogs, head.namespace, queue, now):
        first = view.head_of(incarnation)
        if first is None or not _goes_before(first, head):
            continue
        if any(each.workflow == first.workflow for each in list_lineage(view, head)):
            # A pause of its own workflow, or of an ancestor's, would hold this execution, too.
            continue
        if not view.busy(first, now):
            # Executions without a worker gather at the front, but delay nobody.
            continue
        if first.workflow in name_paused_workflows(view.pauses_in_force(head.namespace, now, PAUSES_MAX)):
            # Every second poll already leaves this workflow out.
            continue
        return first.workflow
    return None


def _list_backlogs(view: View, namespace: Namespace, queue: str, now: Instant) -> list[Incarnation]:
    """Return the first execution of each workflow that has many at the front of the queue, in the queue's order."""
    by_workflow: defaultdict[str, list[Incarnation]] = defaultdict(list)
    for each in view.list_unclaimed(namespace, queue, now, FRONT_READ):
        if each.quarantined_at is None:
            by_workflow[each.workflow].append(each.incarnation)
    return [alike[0] for alike in by_workflow.values() if len(alike) >= BACKLOG_MIN]


def _goes_before(other: Head, head: Head) -> bool:
    """Return whether polls take `other` and the executions like it before `head`."""
    if (other.priority or 0) != (head.priority or 0):
        return (other.priority or 0) > (head.priority or 0)
    if other.group != head.group:
        # Groups take turns, so the length of another group's backlog doesn't matter.
        return False
    return position_in_queue(other) < position_in_queue(head)
