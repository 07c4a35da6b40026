"""The parts of an exchange of jobs. It only ends a job that nothing has touched, and only begins a new one (ADR 33)."""

from __future__ import annotations

from dataclasses import replace

from loom.errors import Superseded
from loom.ids import Chain, Instant, Sequence
from loom.kernel import calls as c
from loom.kernel.model import debts
from loom.kernel.model.events import EventKind, NewEvent
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.large_values import has_references
from loom.kernel.model.store_limits import Limits
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.rules.end import close_log
from loom.kernel.rules.fence import authorize, check_own
from loom.kernel.rules.idempotency import is_link_of
from loom.kernel.rules.leases import check_together
from loom.kernel.rules.sizes import check_sizes, size_of
from loom.kernel.store.change import Change, TxContext
from loom.kernel.store.validation import GREATEST
from loom.kernel.store.view import View

STEP_SEQ = Sequence(2)
"""The sequence of a begun job's STEP_STARTED."""

VALUE_BYTES = 16 << 10
"""The largest start that an exchange returns, and the largest result that a worker sends with one."""


def check_exchange(call: c.ExchangeJobs, limits: Limits) -> None:
    """Raise Invalid if a job ends twice, ForeignCredential for another namespace's job, or TooLarge."""
    if call.ends:
        check_together([end.credential.execution_id for end in call.ends])
    for end in call.ends:
        check_own(end.credential, call.namespace, end.credential.execution_id)
    check_starts(call.starts, limits)


def check_starts(starts: tuple[c.JobStart, ...], limits: Limits) -> None:
    """Raise TooLarge if the event of a start is over the limit."""
    for start in starts:
        check_sizes((NewEvent(kind=EventKind.STEP_STARTED, payload=start.payload),), limits, ())


def make_poll(call: c.ExchangeJobs, most: int) -> c.ClaimRunnable:
    """Return the poll that makes the claims of an exchange."""
    return c.ClaimRunnable(
        namespace=call.namespace,
        queue=call.queue,
        workflows=call.workflows,
        max=most,
        grant_secret=call.grant_secret,
        owner=call.owner,
        ttl_ms=call.ttl_ms,
        replay=call.replay,
        tails_from=call.tails_from,
        spares_expired=call.spares_expired,
    )


def make_exchange(poll: c.ClaimRunnable) -> c.ExchangeJobs | None:
    """Return the exchange without ends that makes the claims of a poll, or None if the poll can't begin a job."""
    if not poll.starts or poll.replay is None or poll.quarantined or poll.cancelled or poll.backlog:
        return None
    return c.ExchangeJobs(
        namespace=poll.namespace,
        queue=poll.queue,
        workflows=poll.workflows,
        starts=poll.starts,
        room=poll.max,
        grant_secret=poll.grant_secret,
        owner=poll.owner,
        ttl_ms=poll.ttl_ms,
        replay=poll.replay,
        tails_from=poll.tails_from,
        spares_expired=poll.spares_expired,
    )


def make_claims(answer: c.Exchanged) -> c.Claims:
    """Return the response to a poll, given the response to its exchange."""
    return c.Claims(items=answer.claimed, begun=answer.begun)


def is_plain_end(end: c.JobEnd, limits: Limits) -> bool:
    """Return whether an end is within the limits, changes no debt and refers to no large value."""
    own = end.credential
    if max(own.incarnation, own.token) > GREATEST or limits.log_events - limits.log_reserved <= STEP_SEQ:
        return False
    step_bytes = size_of(end.payload, end.types)
    result_bytes = size_of(end.result, end.types)
    if max(step_bytes, result_bytes) > limits.event_bytes or result_bytes > limits.result_bytes:
        return False
    if step_bytes + result_bytes > limits.append_bytes or end.payload.startswith(debts.PREFIX):
        return False
    return not has_references(end.payload, end.types) and not has_references(end.result)


def end_job(view: View, end: c.JobEnd, tx: TxContext) -> Change:
    """Complete a job, and answer whether its end is stored. `exchange_v2.sql` has the same rule."""
    own = end.credential
    head = view.head_of(own.incarnation) if is_plain_end(end, tx.limits) else None
    if head is None or not is_link_of(head, own):
        return Change((), False)
    if head.ended:
        # This may be a retry. Only the owner of a token can complete an execution under it.
        return Change((), head.final_status is Status.COMPLETED and head.token == own.token)
    try:
        authorize(head, own, tx)
    except Superseded:  # the worker's own append meets the same error, and the store then records the refusal
        return Change((), False)
    if not _is_untouched(view, head):
        return Change((), False)

    changes = ChangeBuilder(view, replace(tx, traceparent=end.traceparent), head)
    changes.add(EventKind.STEP_COMPLETED, end.payload, types=end.types)
    close_log(changes, EventKind.EXECUTION_COMPLETED, end.result, types=end.types)
    return changes.change(True)


def _is_untouched(view: View, head: Head) -> bool:
    """Return whether nothing has happened since the start of the job's step, and its end changes no other row."""
    if head.status is not Status.RUNNING or head.last_seq != STEP_SEQ or head.link != 1:
        return False
    if head.is_serial or head.debts:
        # The end may start a successor, or list a debt.
        return False
    step = view.event(head.row_id, STEP_SEQ)
    if step is None or step.kind != EventKind.STEP_STARTED:
        return False
    # A parent would wait for the outcome for ever, and only a run warns of a message that the job hasn't read.
    return not view.edges_of_child(head.ref) and not view.waiting_messages(head.row_id)


def can_begin(head: Head, replay: int, tx: TxContext) -> bool:
    """Return whether a head that was just claimed is that of a new job, which nothing keeps from beginning at once.

    `exchange_v2.sql` has the same rule.
    """
    is_new = head.last_seq == 1 and head.link == 1 and head.token.counter == 1
    # A worker of the previous release would give the rerun of such a job another idempotency key.
    has_own_rules = head.replay == replay and head.rules is None
    is_tied = head.parent_key is not None or head.cancel_seq is not None or bool(head.budgets) or head.is_serial
    has_time = head.deadline_at is None or head.deadline_at > tx.now
    return is_new and has_own_rules and not is_tied and has_time and head.log_bytes <= VALUE_BYTES


def begin_job(view: View, call: c.ExchangeJobs, claimed: c.Claimed, tx: TxContext) -> Change:
    """Record the start of a claimed job's step, and answer with the BegunJob. Any other claim is its own answer."""
    head = claimed.head
    step = next((each for each in call.starts if each.workflow_key == head.workflow_key), None)
    has_messages = claimed.pending is not None and claimed.pending.messages
    if step is None or has_messages or not can_begin(head, call.replay, tx):
        return Change((), claimed)
    start = view.event(head.row_id, Sequence(1))
    if start is None or has_references(start.payload, start.types):
        return Change((), claimed)
    if '"schedule":' in start.payload:
        # A worker drops a scheduled job that is too late, which it only can before the job's second event.
        return Change((), claimed)
    changes = ChangeBuilder(view, replace(tx, traceparent=head.traceparent), head)
    changes.add(EventKind.STEP_STARTED, step.payload)
    if step.ttl_ms is not None:
        changes.update_head(lease_until=Instant(tx.now + step.ttl_ms), lease_ms=step.ttl_ms)
    begun = c.BegunJob(
        execution_id=head.execution_id,
        incarnation=head.incarnation,
        token=head.token,
        workflow_key=head.workflow_key,
        payload=start.payload,
        types=start.types,
        created_at=head.created_at,
        claimed_at=head.status_at,
        deadline_at=head.deadline_at,
        group=head.group,
        priority=head.priority,
        has_total=head.has_total,
        subject=head.subject,
        traceparent=head.traceparent,
    )
    return changes.change(begun)


def build_head(call: c.ExchangeJobs, job: c.BegunJob, step: c.JobStart) -> Head:
    """Return the head of a begun job, without its note. Most fields follow from `can_begin`, and so aren't sent."""
    workflow, _, version = job.workflow_key.partition("@")
    return Head(
        namespace=call.namespace,
        execution_id=job.execution_id,
        incarnation=job.incarnation,
        chain=Chain(job.incarnation),
        root=job.incarnation,
        unfenced=False,
        token=job.token,
        owner=call.owner,
        lease_until=Instant(job.claimed_at + (step.ttl_ms or call.ttl_ms)),
        status=Status.RUNNING,
        last_seq=STEP_SEQ,
        workflow=workflow,
        code_version=version,
        queue=call.queue,
        deadline_at=job.deadline_at,
        claims_without_progress=1,
        log_bytes=size_of(job.payload, job.types) + size_of(step.payload),
        created_at=job.created_at,
        status_at=job.claimed_at,
        traceparent=job.traceparent,
        replay=call.replay,
        subject=job.subject,
        group=job.group,
        priority=job.priority,
        has_total=job.has_total,
    )
