"""The kinds of event, and events as callers write them and as the store returns them."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import field
from enum import StrEnum
from typing import cast

from loom.ids import ExecutionRef, Instant, Sequence, Token, lenient_dataclass, strict_dataclass
from loom.kernel.model import payloads
from loom.kernel.model.raw_json import NULL, RawJson, split_members


@strict_dataclass
class NewEvent:
    """An event to append. The store assigns its sequence and time.

    The payload of a terminal event is the result, the failure, or details about the cancellation. MESSAGE_CONSUMED
    needs a `message_id` and CHILD_OUTCOME a `child_key`. They take no payload, because the store copies it (I17), and
    may name the `wait` that they are for. Only with `seen_at` do they bring their payload.
    """

    kind: str
    """The kind of the event, such as `STEP_COMPLETED`, or one of your own."""
    payload: RawJson = NULL
    """The data, any JSON value. It is stored as received."""
    types: RawJson | None = None
    """Notes on the types of the values in the payload. The store only keeps them, and copies them with it."""
    position: int | None = None
    """A number of your engine's own, which must be greater than the last one in this log (I1)."""
    wait: str | None = None
    """The id of the wait that this MESSAGE_CONSUMED or CHILD_OUTCOME answers."""
    message_id: str | None = None
    """The message whose payload the store copies into this MESSAGE_CONSUMED."""
    child_key: str | None = None
    """The child whose outcome the store copies into this CHILD_OUTCOME."""
    seen_at: Instant | None = None
    """The time at which the workflow has got this message or outcome, if that was before this append.

    The payload and the types must then be the bytes that the store would copy, with this time as a last member `at`.
    The append needs `expected_seq`.
    """


@lenient_dataclass
class TraceLength:
    """The length of a trace, along the executions that started each other."""

    events: int
    """The total number of events in the logs of the trace's executions."""
    since: Instant
    """The time when the first event was recorded."""


@lenient_dataclass
class Event:
    """An event in a log."""

    seq: Sequence
    """The sequence of the event, which is its position in the log, from 1."""
    kind: str
    """The kind of the event, such as `STEP_COMPLETED`, or one of your own."""
    payload: RawJson
    """The data, any JSON value. It is stored as received."""
    types: RawJson | None = None
    """The notes that came with the payload, or with the input, message or outcome in it."""
    fence: Token
    """The fence token under which the event was written."""
    kernel: bool
    """The kind is one of Loom's own, not an application's."""
    recorded_at: Instant
    """When the store recorded the event, in milliseconds since 1970."""
    position: int | None = None
    """The number that the writer's engine has given the event."""
    actor: str | None = None
    """The operator who caused the event."""
    answers_park: Sequence | None = None
    """The sequence of the park that the event answers."""
    traceparent: str | None = None
    """The W3C trace context in which this was written."""
    batch_id: str | None = field(default=None, metadata={"hidden": True})
    batch_digest: str | None = field(default=None, metadata={"hidden": True})


class EventKind(StrEnum):
    """A kind of event that Loom knows. Each must state whether it is answering, or the import fails."""

    answering: bool
    """The newest event of such a kind decides whether the execution is parked (I15)."""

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
    EXECUTION_DEBOUNCED = "EXECUTION_DEBOUNCED", False
    EXECUTION_KEPT = "EXECUTION_KEPT", False
    EXECUTION_CHILD_RERUN = "EXECUTION_CHILD_RERUN", False
    EXECUTION_PATCHED = "EXECUTION_PATCHED", False
    EXECUTION_STEP_DELAYED = "EXECUTION_STEP_DELAYED", False
    EXECUTION_STEP_BEGUN = "EXECUTION_STEP_BEGUN", False
    EXECUTION_DEBTS_CHANGED = "EXECUTION_DEBTS_CHANGED", False
    EXECUTION_UNWINDING = "EXECUTION_UNWINDING", False
    EXECUTION_ITEMS_COUNTED = "EXECUTION_ITEMS_COUNTED", False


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
    {
        EventKind.STEP_STARTED,
        EventKind.STEP_RETRIED,
        EventKind.EXECUTION_STEP_DELAYED,
        EventKind.EXECUTION_STEP_BEGUN,
        EventKind.EFFECT_INTENT,
    }
)
"""A worker writes these before work that may kill it, so they don't count as progress (I27)."""


kind_of: Callable[[str], EventKind | None] = {kind.value: kind for kind in EventKind}.get
"""Return the kind with this name, or None for a kind of an application or of a newer server."""


def is_progress(kind: str) -> bool:
    """Return whether an owner's event of this kind counts as progress. Unknown kinds do."""
    return kind_of(kind) not in BEGINNING_KINDS


def is_answering(kind: str, kernel: bool) -> bool:
    """Return whether an event of this kind answers a park.

    An unknown kind does only if `kernel` is set: then it is of a newer server, not of an application (I15).
    """
    known = kind_of(kind)
    return known.answering if known else kernel is True


def request_in(event: Event) -> payloads.ExecutionCancelRequested | None:
    """Return the cancel request in this event, or None if it has none."""
    if event.kind == EventKind.EXECUTION_CANCEL_REQUESTED:
        request: payloads.ExecutionCancelRequested = event.payload.parse()
        return request
    if event.kind == EventKind.EXECUTION_STARTED:
        return read_start(event).get("cancel") or None
    return None


def read_start(first: Event | None) -> payloads.ExecutionStarted:
    """Return the payload of a log's first event. Without the event or its payload, all members are missing."""
    form = first and first.payload.parse()
    return cast("payloads.ExecutionStarted", form if isinstance(form, dict) else {})


def read_next(continued: Event) -> ExecutionRef:
    """Return the run that an EXECUTION_CONTINUED names."""
    form: payloads.ExecutionContinued = continued.payload.parse()
    return ExecutionRef.decode(form["next"])


def split_payload(event: Event) -> payloads.Texts:
    """Return the members of a payload as they were written. Missing members are null."""
    return cast("payloads.Texts", split_members(event.payload))


INPUT_KINDS = frozenset({EventKind.MESSAGE_CONSUMED, EventKind.CHILD_OUTCOME})
"""Kinds whose payload the store copies, from the inbox or from an edge."""

PARSED_KINDS = frozenset(
    {
        EventKind.EXECUTION_STARTED,
        EventKind.ANNOTATED,
        EventKind.STEP_STARTED,
        EventKind.STEP_RETRIED,
        EventKind.EXECUTION_STEP_DELAYED,
        EventKind.EXECUTION_STEP_BEGUN,
        EventKind.STEP_COMPLETED,
        EventKind.STEP_FAILED,
        EventKind.CANCEL_HEARD,
        EventKind.MESSAGE_CONSUMED,
        EventKind.MESSAGE_SET_ASIDE,
        EventKind.CHILD_STARTED,
        EventKind.CHILD_OUTCOME,
        EventKind.EXECUTION_SUSPENDED,
        EventKind.EXECUTION_RESUMED,
        EventKind.EXECUTION_RERUN,
        EventKind.EXECUTION_DEBTS_CHANGED,
        EventKind.EXECUTION_UNWINDING,
    }
)
"""Kinds whose payload a replay parses. The worker or the store wrote it, unlike that of an application's event."""
