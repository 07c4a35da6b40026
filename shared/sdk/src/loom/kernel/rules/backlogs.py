"""Polls of full workers, which leave work that is like their backlog to other workers, but no cancel (ADR 29)."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from operator import attrgetter

from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.rules.cancelled_parents import can_hear
from loom.kernel.rules.polls import claim_runnable, position_in_queue
from loom.kernel.store.change import Change, TxContext
from loom.kernel.store.turns import cut_in_turns
from loom.kernel.store.view import View

CANCELS_READ = 100  # a poll in SQL only reads so many of a queue's newest cancel requests that wait for a worker
CANCELS_TRIED = 10  # of different groups if possible, because a group may be at its limit


def covers(backlog: c.WorkerBacklog, workflow_key: str, group: str | None, priority: int) -> bool:
    """Return whether the worker leaves such an execution to other workers."""
    if priority != backlog.priority:
        return priority < backlog.priority
    return c.KindOfWork(workflow_key=workflow_key, group=group) in backlog.kinds


def list_plain_workflows(call: c.ClaimRunnable) -> tuple[str, ...]:
    """Return the workflows of which the poll takes executions without a group and a priority."""
    if (backlog := call.backlog) is None:
        return call.workflows
    return tuple(each for each in call.workflows if not covers(backlog, each, None, 0))


def may_take_cancelled(call: c.ClaimRunnable, found: c.Claims) -> bool:
    """Return whether a poll with a backlog goes on to look for cancel requests, after it has got these claims."""
    return not found.items and not call.quarantined


def choose_cancelled(call: c.ClaimRunnable, queued: Iterable[Head], now: Instant) -> tuple[Head, ...]:
    """Return the oldest executions with a cancel request that the poll can run."""
    cancelled = (head for head in queued if head.cancel_seq is not None and can_hear(head, call, now))
    return cut_in_turns(sorted(cancelled, key=position_in_queue), attrgetter("group"), CANCELS_TRIED)


def claim_cancelled(view: View, call: c.ClaimRunnable, chosen: Sequence[Head], tx: TxContext) -> Change:
    """Claim the first of these that is unchanged and within its limits. Two wouldn't count each other's slot."""
    same = (head for head in chosen if view.head_named(head.namespace, head.execution_id) == head)
    return claim_runnable(view, replace(call, max=1), same, tx)
