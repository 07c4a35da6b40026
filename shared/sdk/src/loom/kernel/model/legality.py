"""The table of legal writes: which kind of event, by which writer, in which status (I7).

All stores and the conformance tests use it.
"""

from __future__ import annotations

from enum import StrEnum

from loom.errors import IllegalTransition
from loom.kernel.model.events import AUDIT_KINDS, EventKind, kind_of
from loom.kernel.model.heads import ENDED, LIVE, Head, Status


class Writer(StrEnum):
    """The role of the caller that writes an event."""

    OWNER = "owner"  # a live grant, running
    PARKER = "parker"  # the grant that parked, until its lease ends
    ACQUIRER = "acquirer"  # an acquire-if-parked grant
    UNFENCED = "unfenced"  # no grant: started without a queue, never claimed
    AUDITOR = "auditor"  # the audit call
    STORE = "store"  # part of another call: start, park, resume, send, cancel, claim
    OPERATOR = "operator"  # terminate, fail


_RUNNING = frozenset({Status.RUNNING})
_PARKED = frozenset({Status.PARKED})
_STARTED = frozenset({Status.PENDING, Status.RUNNING})
_ANY = LIVE | ENDED

_WORK = {Writer.OWNER: _RUNNING, Writer.PARKER: _PARKED, Writer.UNFENCED: LIVE}
_OWN = {Writer.OWNER: _RUNNING, Writer.UNFENCED: _STARTED}
_CONSUMING = {**_OWN, Writer.STORE: _PARKED}

LEGAL: dict[EventKind | None, dict[Writer, frozenset[Status]]] = {
    None: _WORK,  # application events, and unknown kinds without a stamp
    EventKind.EXECUTION_STARTED: {},  # sequence 1 of start only
    EventKind.EXECUTION_DEBOUNCED: {Writer.STORE: frozenset({Status.PENDING})},
    EventKind.EXECUTION_RERUN: {Writer.STORE: _STARTED},  # after the copied events
    EventKind.EXECUTION_KEPT: {Writer.STORE: _STARTED},  # right before that
    EventKind.EXECUTION_SUSPENDED: {**_OWN, Writer.STORE: _STARTED},
    EventKind.EXECUTION_RESUMED: {Writer.ACQUIRER: _PARKED, Writer.STORE: _PARKED},
    EventKind.EXECUTION_COMPLETED: _OWN,
    EventKind.EXECUTION_FAILED: {**_OWN, Writer.OPERATOR: LIVE},
    EventKind.EXECUTION_CANCELLED: {**_OWN, Writer.OPERATOR: LIVE, Writer.STORE: frozenset({Status.PENDING})},
    EventKind.EXECUTION_CONTINUED: _OWN,
    EventKind.EXECUTION_CANCEL_REQUESTED: {Writer.STORE: LIVE},
    EventKind.EXECUTION_DENIED: {Writer.AUDITOR: _ANY},
    EventKind.EXECUTION_MIGRATED: {Writer.AUDITOR: _ANY},
    EventKind.ANNOTATED: {Writer.AUDITOR: _ANY},
    EventKind.OUTCOME_RECORDED: {Writer.AUDITOR: ENDED},
    EventKind.STEP_STARTED: _WORK,
    EventKind.STEP_COMPLETED: _WORK,
    EventKind.STEP_FAILED: _WORK,
    EventKind.STEP_RETRIED: _WORK,
    EventKind.EFFECT_INTENT: _WORK,
    EventKind.EFFECT_DONE: _WORK,
    EventKind.EFFECT_FAILED: _WORK,
    EventKind.CANCEL_HEARD: _OWN,
    EventKind.MESSAGE_CONSUMED: _CONSUMING,
    EventKind.MESSAGE_SET_ASIDE: _OWN,
    EventKind.CHILD_STARTED: _OWN,
    EventKind.EXECUTION_CHILD_RERUN: {Writer.STORE: _STARTED},  # with the rerun of a child in a copied log
    EventKind.CHILD_OUTCOME: _CONSUMING,
    EventKind.EXECUTION_MESSAGE_REPLIED: _OWN,
    EventKind.EXECUTION_MESSAGE_REJECTED: _OWN,
    EventKind.EXECUTION_APPROVAL_REQUESTED: _OWN,
    EventKind.EXECUTION_APPROVAL_CLOSED: {**_OWN, Writer.STORE: LIVE},
    EventKind.EXECUTION_PATCHED: _OWN,
    EventKind.EXECUTION_STEP_DELAYED: _OWN,
    EventKind.EXECUTION_STEP_BEGUN: _OWN,
    EventKind.EXECUTION_ITEMS_COUNTED: _OWN,
    EventKind.EXECUTION_DEBTS_CHANGED: {**_OWN, Writer.STORE: _ANY},
    EventKind.EXECUTION_UNWINDING: _OWN,
}

CALL_OF: dict[EventKind, str] = {
    EventKind.EXECUTION_STARTED: "start",
    EventKind.EXECUTION_DEBOUNCED: "start",
    EventKind.EXECUTION_SUSPENDED: "park",
    EventKind.EXECUTION_RESUMED: "resume",
    EventKind.EXECUTION_CONTINUED: "continue_as_new",
    EventKind.EXECUTION_RERUN: "rerun",
    EventKind.EXECUTION_KEPT: "rerun",
    EventKind.EXECUTION_CHILD_RERUN: "start_child",
    EventKind.EXECUTION_CANCEL_REQUESTED: "cancel",
    EventKind.CHILD_STARTED: "start_child` or `attach",
    **dict.fromkeys(sorted(AUDIT_KINDS), "append_if_unchanged"),
}
"""Kinds that `append` does not take, and the call that writes them."""


def is_legal(kind: str, writer: Writer, status: Status) -> bool:
    """Return whether `writer` may write this kind of event in this status."""
    return status in LEGAL[kind_of(kind)].get(writer, frozenset())


def check_legal(kind: str, writer: Writer, head: Head) -> None:
    """Raise IllegalTransition if `writer` may not write this kind of event now."""
    if not is_legal(kind, writer, head.status):
        raise IllegalTransition(
            f"the {writer} can't write {kind} while the execution is {head.display_status}",
            kind=kind,
            writer=str(writer),
            state=head.display_status,
        )


def check_appendable(kind: str) -> None:
    """Raise IllegalTransition for a kind that only another call writes."""
    known = kind_of(kind)
    if known in CALL_OF:
        raise IllegalTransition(f"{kind} can't be appended: use `{CALL_OF[known]}`", kind=kind)


missing = set(EventKind) - LEGAL.keys()
if missing:
    raise TypeError(f"LEGAL has no row for these kinds: {sorted(missing)}")
