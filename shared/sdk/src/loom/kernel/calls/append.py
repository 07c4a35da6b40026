"""Calls that append events to a log."""

from __future__ import annotations

from loom.ids import (
    Credential,
    ExecutionId,
    Namespace,
    SeenIncarnation,
    Sequence,
    Token,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.budgets import Settlement
from loom.kernel.calls.call import Call
from loom.kernel.model.events import NewEvent
from loom.kernel.model.raw_json import NULL, RawJson
from loom.kernel.model.records import NewMeta, NewTranscript


@lenient_dataclass
class PendingWork:
    """Work that waits for the owner of a running execution."""

    messages: bool = False
    """True if the execution has unread messages."""
    outcomes: bool = False
    """Children have ended."""
    cancel_seq: Sequence | None = None
    """The event of an open cancel request."""


@lenient_dataclass
class Appended:
    """The result of an append."""

    first_seq: Sequence
    """The sequence of the first appended event."""
    last_seq: Sequence
    """The sequence of the last appended event."""
    pending: PendingWork
    """Work that waits for the owner: messages, ended children or a cancel request."""
    log: str | None = None
    """The events of the pending work, as in a claim, if all are short messages or short outcomes.

    If one short message follows ordinary events, the log only has that message. An append with `seen_at` has none.
    """


@strict_dataclass
class Append(Call[Appended]):
    """Append events, all or nothing."""

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    batch_id: str
    events: tuple[NewEvent, ...]
    """The events to append, in order."""
    expected_seq: Sequence | None = None
    """Append only if this is the sequence of the newest event."""
    ignore_outcomes: tuple[str, ...] = ()
    """Keys of children whose outcome is not needed any more."""
    set_meta: NewMeta | None = None
    """A new meta, which is stored in the same transaction."""
    transcripts: tuple[NewTranscript, ...] = ()
    """Small transcripts to store in the same transaction."""
    delete_transcripts: tuple[str, ...] = ()
    """The names of transcripts to delete in the same transaction."""
    end_reports: tuple[str, ...] = ()
    """The steps whose reports to delete in the same transaction, because their results are in the log."""
    settlements: tuple[Settlement, ...] = ()
    """The reservations of the attempts whose ends are among the events, with the amounts that these have used."""
    ttl_ms: int | None = None
    """Also renew the lease of a running execution, for so many milliseconds from now."""
    quiet: bool = False
    """The caller also runs the parent, which needs no hint about the end of this child."""


@strict_dataclass
class AppendItem:
    """One execution's part of a batch."""

    execution_id: ExecutionId
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    events: tuple[NewEvent, ...]
    """The events to append, in order."""
    expected_seq: Sequence | None = None
    """Append only if this is the sequence of the newest event."""
    set_meta: NewMeta | None = None
    """A new meta, which is stored in the same transaction."""
    transcripts: tuple[NewTranscript, ...] = ()
    """Small transcripts to store in the same transaction."""


@lenient_dataclass
class BatchAppended:
    items: tuple[Appended, ...]
    """One item for each execution, in the same order."""


@strict_dataclass
class AppendBatch(Call[BatchAppended]):
    """Append to several executions in one transaction, all or nothing (I2). Each execution may occur once."""

    namespace: Namespace
    batch_id: str
    items: tuple[AppendItem, ...]
    """The events for each execution."""


@lenient_dataclass
class AuditAppended:
    seq: Sequence
    """The sequence of the event, which is its position in the log, from 1."""


@strict_dataclass
class AppendIfUnchanged(Call[AuditAppended]):
    """Append one event of an audit kind, without a credential.

    If you send a `token` or `last_seq`, the call fails with `unchanged-mismatch` unless it is still current.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    kind: str
    """The kind of the audit event, such as `ANNOTATED`."""
    payload: RawJson = NULL
    """The data, any JSON value. It is stored as received."""
    token: Token | None = None
    """Append only if this is still the fence token."""
    last_seq: Sequence | None = None
    """Append only if this is still the sequence of the newest event."""
    batch_id: str | None = None
