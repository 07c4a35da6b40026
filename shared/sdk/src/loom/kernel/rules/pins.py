"""Decisions about pins, notes and the mark of the archive."""

from __future__ import annotations

from dataclasses import replace

from loom.errors import IllegalTransition, Invalid
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.heads import Head, Pin
from loom.kernel.rules.fence import require_live
from loom.kernel.store.change import Change, RemovePinRow, TxContext, WriteHead, WritePin
from loom.kernel.store.view import View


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
