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
    """Work that waits for the owner of a running execution.

    `messages`: there are unread messages. `outcomes`: children have ended. `cancel_seq`: the event of an open cancel
    request.
    """

    messages: bool = False
    outcomes: bool = False
    cancel_seq: Sequence | None = None


@lenient_dataclass
class Appended:
    """The result of an append.

    `log`: its events, as in a claim, if all are short messages or short outcomes. If one short message follows ordinary
    events, the log only has that message.
    """

    first_seq: Sequence
    last_seq: Sequence
    pending: PendingWork
    log: str | None = None


@strict_dataclass
class Append(Call[Appended]):
    """Append events, all or nothing. `ignore_outcomes`: keys of children whose outcome is not needed any more.

    `set_meta`, `transcripts` and `delete_transcripts`, which has names, take effect in the same transaction. So does
    `end_reports`, the steps whose reports nobody needs any more, because their results are in the log.
    `settlements` settles the reservations of the attempts whose ends are among the events.
    `ttl_ms` also renews the lease of a running execution. `quiet`: the caller also runs the parent, which needs no hint
    about the end of this child. Older stores reject both, so wait for the gate `replay-8`.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    batch_id: str
    events: tuple[NewEvent, ...]
    expected_seq: Sequence | None = None
    ignore_outcomes: tuple[str, ...] = ()
    set_meta: NewMeta | None = None
    transcripts: tuple[NewTranscript, ...] = ()
    delete_transcripts: tuple[str, ...] = ()
    end_reports: tuple[str, ...] = ()
    settlements: tuple[Settlement, ...] = ()
    ttl_ms: int | None = None
    quiet: bool = False


@strict_dataclass
class AppendItem:
    """One execution's part of a batch."""

    execution_id: ExecutionId
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    events: tuple[NewEvent, ...]
    expected_seq: Sequence | None = None
    set_meta: NewMeta | None = None
    transcripts: tuple[NewTranscript, ...] = ()


@lenient_dataclass
class BatchAppended:
    items: tuple[Appended, ...]


@strict_dataclass
class AppendBatch(Call[BatchAppended]):
    """Append to several executions in one transaction, all or nothing (I2). Each execution may occur once."""

    namespace: Namespace
    batch_id: str
    items: tuple[AppendItem, ...]


@lenient_dataclass
class AuditAppended:
    seq: Sequence


@strict_dataclass
class AppendIfUnchanged(Call[AuditAppended]):
    """Append one event of an audit kind, without a credential.

    If you send a `token` or `last_seq`, the call fails with `unchanged-mismatch` unless it is still current.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation
    kind: str
    payload: RawJson = NULL
    token: Token | None = None
    last_seq: Sequence | None = None
    batch_id: str | None = None
