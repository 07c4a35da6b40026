"""Calls for the data beside a log: meta, transcripts, reports of steps and large values."""

from __future__ import annotations

from loom.ids import (
    Credential,
    ExecutionId,
    Namespace,
    SeenIncarnation,
    Token,
    lenient_dataclass,
    strict_dataclass,
)
from loom.kernel.calls.call import Call, Query
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.records import Meta, Transcript


@lenient_dataclass
class ValueStored:
    """`payload` is the JSON that stands for the value in inputs, results, events and messages."""

    payload: RawJson


@strict_dataclass
class PutValue(Call[ValueStored]):
    """Store a value that is too large for an event, under the SHA-256 of its bytes. Nobody can change it afterwards.

    Then send the `payload` returned in its place. The value is deleted with the last execution that refers to it, or
    after a day if none does.
    """

    namespace: Namespace
    digest: str
    data: bytes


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

    If the execution is a child with the key `~step:COMMAND#RUN.N@QUEUE`, which the SDK gives that of a step with a
    queue, its open parent gets the values too, as those of the step `COMMAND`.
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


@strict_dataclass
class ReadMeta(Query[Meta]):
    """Read the owner's record of its execution. If there is none, the `version` is 0."""

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation = "*"


@lenient_dataclass
class StoredBytes:
    """Stored bytes. REST sends them as they are."""

    data: bytes


@strict_dataclass
class ReadValue(Query[StoredBytes]):
    """Read a large value that an input, a result, an event or a message refers to."""

    namespace: Namespace
    digest: str


@strict_dataclass
class ReadTranscript(Query[StoredBytes]):
    namespace: Namespace
    execution_id: ExecutionId
    ref: str
    incarnation: SeenIncarnation = "*"


@lenient_dataclass
class Transcripts:
    items: tuple[Transcript, ...]


@strict_dataclass
class ListTranscripts(Query[Transcripts]):
    """List transcripts with their sizes and digests, sorted by the bytes of their names.

    `prefix`: list only names that begin with it. `after`: the name of the last transcript that you have.
    """

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation = "*"
    prefix: str | None = None
    after: str | None = None
    limit: int = 1000
