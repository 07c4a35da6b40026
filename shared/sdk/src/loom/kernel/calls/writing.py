"""Calls with which an owner writes events, meta, transcripts and reports."""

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
from loom.kernel.calls.call import Call
from loom.kernel.events import NewEvent
from loom.kernel.raw_json import RawJson
from loom.kernel.records import NewMeta, NewTranscript, Transcript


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
    first_seq: Sequence
    last_seq: Sequence
    pending: PendingWork


@strict_dataclass
class Append(Call[Appended]):
    """Append events, all or nothing. `ignore_outcomes`: keys of children whose outcome is not needed any more.

    `set_meta`, `transcripts` and `delete_transcripts`, which has names, take effect in the same transaction. So does
    `end_reports`, the steps whose reports nobody needs any more, because their results are in the log.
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
class MetaSet:
    """The new version of the meta."""

    version: int


@strict_dataclass
class SetMeta(Call[MetaSet]):
    """Replace the owner's record of its execution. You can read it without the log, and list executions by its texts.

    `meta` is any JSON value up to 256 KiB, kept as received. `name`, `tags` and `state` are texts to list by. Members
    that you leave out keep their value. An empty text removes the old one.

    `version`: write only if this is still the current version. It is 0 if there is no meta yet.

    `progress`: count the write as progress, like an event. Claims without progress are delayed longer and longer.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    meta: RawJson | None = None
    name: str | None = None
    tags: tuple[str, ...] | None = None
    state: str | None = None
    version: int | None = None
    progress: bool | None = None


@strict_dataclass
class PutTranscript(Call[Transcript]):
    """Store bytes under a name of your own, such as `turns/12`. They replace those of an earlier call.

    Send the bytes as the body, and the credential as JSON in the header Loom-Credential. `progress`: count the write
    as progress, as with `set_meta`.
    """

    namespace: Namespace
    execution_id: ExecutionId
    ref: str
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    progress: bool | None = None
    data: bytes


@lenient_dataclass
class ReportAdded:
    """The token under which the values were stored."""

    fence: Token


@strict_dataclass
class AddReport(Call[ReportAdded]):
    """Report values of a running step, such as the words of an answer, to everybody who reads the log.

    `values` is a JSON array. `start`: the place of its first item among the values of this `step`. It replaces those
    from this place on, so a new attempt begins with 0.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    step: str
    start: int
    values: RawJson


@lenient_dataclass
class TranscriptDeleted:
    """There is no such transcript any more, and perhaps never was."""

    ref: str


@strict_dataclass
class DeleteTranscript(Call[TranscriptDeleted]):
    """Delete a transcript. Send the credential as JSON in the header Loom-Credential."""

    namespace: Namespace
    execution_id: ExecutionId
    ref: str
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
