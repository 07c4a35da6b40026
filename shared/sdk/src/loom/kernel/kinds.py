"""The kinds of event, each stating whether it answers a park."""

from __future__ import annotations

from enum import StrEnum


class EventKind(StrEnum):
    """A kind of event that Loom knows. Each must state whether it is answering, or the import fails.

    `answering`: the newest event of such a kind decides whether the execution is parked (I15).
    """

    answering: bool

    def __new__(cls, name: str, answering: bool) -> EventKind:
        kind = str.__new__(cls, name)
        kind._value_, kind.answering = name, answering
        return kind

    EXECUTION_STARTED = "EXECUTION_STARTED", False
    EXECUTION_SUSPENDED = "EXECUTION_SUSPENDED", True
    EXECUTION_RESUMED = "EXECUTION_RESUMED", True
    EXECUTION_COMPLETED = "EXECUTION_COMPLETED", True
    EXECUTION_FAILED = "EXECUTION_FAILED", True
    EXECUTION_CANCELLED = "EXECUTION_CANCELLED", True
    EXECUTION_CONTINUED = "EXECUTION_CONTINUED", True
    EXECUTION_CANCEL_REQUESTED = "EXECUTION_CANCEL_REQUESTED", False
    EXECUTION_DENIED = "EXECUTION_DENIED", False
    EXECUTION_MIGRATED = "EXECUTION_MIGRATED", False
    ANNOTATED = "ANNOTATED", False
    OUTCOME_RECORDED = "OUTCOME_RECORDED", False
    STEP_STARTED = "STEP_STARTED", False
    STEP_COMPLETED = "STEP_COMPLETED", False
    STEP_FAILED = "STEP_FAILED", False
    STEP_RETRIED = "STEP_RETRIED", False
    EFFECT_INTENT = "EFFECT_INTENT", False
    EFFECT_DONE = "EFFECT_DONE", False
    EFFECT_FAILED = "EFFECT_FAILED", False
    CANCEL_HEARD = "CANCEL_HEARD", False
    MESSAGE_CONSUMED = "MESSAGE_CONSUMED", False
    MESSAGE_SET_ASIDE = "MESSAGE_SET_ASIDE", False
    CHILD_STARTED = "CHILD_STARTED", False
    CHILD_OUTCOME = "CHILD_OUTCOME", False
    EXECUTION_MESSAGE_REPLIED = "EXECUTION_MESSAGE_REPLIED", False
    EXECUTION_MESSAGE_REJECTED = "EXECUTION_MESSAGE_REJECTED", False
    EXECUTION_APPROVAL_REQUESTED = "EXECUTION_APPROVAL_REQUESTED", False
    EXECUTION_APPROVAL_CLOSED = "EXECUTION_APPROVAL_CLOSED", False
    EXECUTION_RERUN = "EXECUTION_RERUN", False
    EXECUTION_PATCHED = "EXECUTION_PATCHED", False
    EXECUTION_STEP_DELAYED = "EXECUTION_STEP_DELAYED", False


TERMINAL_KINDS = frozenset(
    {
        EventKind.EXECUTION_COMPLETED,
        EventKind.EXECUTION_FAILED,
        EventKind.EXECUTION_CANCELLED,
        EventKind.EXECUTION_CONTINUED,
    }
)
AUDIT_KINDS = frozenset(
    {EventKind.EXECUTION_DENIED, EventKind.OUTCOME_RECORDED, EventKind.EXECUTION_MIGRATED, EventKind.ANNOTATED}
)
REPLY_KINDS = (EventKind.EXECUTION_MESSAGE_REPLIED, EventKind.EXECUTION_MESSAGE_REJECTED)
APPROVAL_KINDS = (EventKind.EXECUTION_APPROVAL_REQUESTED, EventKind.EXECUTION_APPROVAL_CLOSED)
REPLAY_5_KINDS = frozenset({*REPLY_KINDS, *APPROVAL_KINDS, EventKind.EXECUTION_RERUN, EventKind.EXECUTION_PATCHED})
BEGINNING_KINDS = frozenset(
    {EventKind.STEP_STARTED, EventKind.STEP_RETRIED, EventKind.EXECUTION_STEP_DELAYED, EventKind.EFFECT_INTENT}
)
"""A worker writes these before work that may kill it, so they don't count as progress (I27)."""


_BY_NAME = {kind.value: kind for kind in EventKind}


def kind_of(kind: str) -> EventKind | None:
    """Return the kind with this name, or None for a kind of an application or of a newer server."""
    return _BY_NAME.get(kind)


def is_progress(kind: str) -> bool:
    """Return whether an owner's event of this kind counts as progress. Unknown kinds do."""
    return kind_of(kind) not in BEGINNING_KINDS


def is_answering(kind: str, kernel: bool) -> bool:
    """Return whether an event of this kind answers a park.

    An unknown kind does only if `kernel` is set: then it is of a newer server, not of an application (I15).
    """
    known = kind_of(kind)
    return known.answering if known else kernel is True
