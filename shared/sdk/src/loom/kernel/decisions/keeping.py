"""Decisions about pins, notes, archiving and leader leases."""

from __future__ import annotations

from dataclasses import replace

from loom.errors import IllegalTransition, Invalid, LeaseHeld, UnchangedMismatch
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.change import Change, RemovePinRow, TxContext, WriteHead, WriteLeaderLease, WritePin
from loom.kernel.guards import require_live
from loom.kernel.heads import Head, LeaderLease, Pin
from loom.kernel.terms import limit_to_length
from loom.kernel.view import View


def set_pin(view: View, call: c.SetPin, tx: TxContext) -> Change:
    """Set the pin of `owner`, and replace an earlier one."""
    head = require_live(view.head_named(call.namespace, call.execution_id), call.incarnation, of=call.execution_id)
    expiry = None if call.ttl_ms is None else Instant(tx.now + call.ttl_ms)
    pin = Pin(owner=call.owner, reason=call.reason, expiry=expiry)
    others = tuple(other for other in view.pins(head.row_id) if other.owner != call.owner)
    return Change((WritePin(head.row_id, pin), *end_postponement(head)), c.Pins(items=_sort_pins((*others, pin))))


def remove_pin(view: View, call: c.RemovePin, tx: TxContext) -> Change:
    """Remove the pin of `owner`. Do nothing if there is none."""
    head = require_live(view.head_named(call.namespace, call.execution_id), call.incarnation, of=call.execution_id)
    left = tuple(pin for pin in view.pins(head.row_id) if pin.owner != call.owner)
    return Change((RemovePinRow(head.row_id, call.owner), *end_postponement(head)), c.Pins(items=_sort_pins(left)))


def end_postponement(head: Head) -> tuple[WriteHead, ...]:
    """Return the write that lets the next sweep look at the execution again, if it is postponed."""
    return () if head.postponed_until is None else (WriteHead(replace(head, postponed_until=None)),)


def _sort_pins(pins: tuple[Pin, ...]) -> tuple[Pin, ...]:
    return tuple(sorted(pins, key=lambda pin: pin.owner))


def set_note(view: View, call: c.SetNote, tx: TxContext) -> Change:
    """Write the note on the head. The execution's owner doesn't matter."""
    head = require_live(view.head_named(call.namespace, call.execution_id), call.incarnation, of=call.execution_id)
    noted = replace(head, note=call.note)
    return Change((WriteHead(noted),), noted)


def mark_archived(view: View, call: c.MarkArchived, tx: TxContext) -> Change:
    """Record that the log is archived up to `seq`. The number never decreases.

    Raises IllegalTransition if the execution has not ended, Invalid if its log is shorter.
    """
    head = require_live(view.head_named(call.namespace, call.execution_id), call.incarnation, of=call.execution_id)
    if not head.ended:
        raise IllegalTransition(f"{head.execution_id} is {head.display_status}: only ended executions are archived")
    if call.seq > head.last_seq:
        raise Invalid(f"the log of {head.execution_id} ends at {head.last_seq}")
    marked = replace(head, archived_seq=max(call.seq, head.archived_seq or call.seq))
    return Change((WriteHead(marked),), c.Archived(archived_seq=marked.archived_seq or call.seq))


def acquire_leadership(view: View, call: c.AcquireLeadership, tx: TxContext) -> Change:
    """Acquire or renew a leader lease that is free, expired or the caller's own (I54).

    Raises LeaseHeld if another owner has it, UnchangedMismatch if `term` is not current.

    Owner names are unique. So if the caller already holds the next term, this call is a retry.
    """
    lease = view.leader_lease(call.name) or LeaderLease(name=call.name)
    if lease.owner == call.owner and lease.term == call.term + 1 and is_live(lease, tx):
        return Change((), lease)
    if is_taken(lease, call.owner, tx):
        kept = replace(lease, until=lease.until and limit_to_length(lease.until, lease.ttl_ms, tx.now))
        held = LeaseHeld(f"{lease.owner} holds the leader lease {call.name}", owner=lease.owner, term=lease.term)
        return Change(() if kept == lease else (WriteLeaderLease(kept),), held)
    if lease.term != call.term:
        raise UnchangedMismatch(f"term {call.term} seen, {lease.term} is current", term=lease.term)
    last_run = tx.now if call.ran else lease.last_run
    taken = LeaderLease(
        name=call.name,
        owner=call.owner,
        term=lease.term + 1,
        until=Instant(tx.now + call.ttl_ms),
        last_run=last_run,
        ttl_ms=call.ttl_ms,
    )
    return Change((WriteLeaderLease(taken),), taken)


def is_taken(lease: LeaderLease, by_other_than: str, tx: TxContext) -> bool:
    """Return whether another owner holds the lease and it has not expired."""
    return is_live(lease, tx) and lease.owner is not None and lease.owner != by_other_than


def is_live(lease: LeaderLease, tx: TxContext) -> bool:
    """Return whether the lease has not expired."""
    return lease.until is not None and lease.until > tx.now


def resign_leadership(view: View, call: c.ResignLeadership, tx: TxContext) -> Change:
    """Give up the caller's leader lease, so that another replica can acquire it at once.

    Do nothing if this is a retry. Raises UnchangedMismatch if the caller does not hold the lease at this term.
    """
    lease = view.leader_lease(call.name) or LeaderLease(name=call.name)
    if lease.owner is None and lease.term == call.term + 1:
        return Change((), lease)
    if lease.owner != call.owner or lease.term != call.term:
        raise UnchangedMismatch(
            f"{call.owner} does not hold the leader lease {call.name} at term {call.term}", term=lease.term
        )
    free = replace(lease, owner=None, until=None, term=lease.term + 1)
    return Change((WriteLeaderLease(free),), free)
