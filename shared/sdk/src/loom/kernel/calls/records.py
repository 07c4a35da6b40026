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
    """The reference that stands for the value in inputs, results, events and messages."""


@strict_dataclass
class PutValue(Call[ValueStored]):
    """Store a value that is too large for an event, under the SHA-256 of its bytes. Nobody can change it afterwards.

    Then send the `payload` returned in its stead. The value is deleted with the last execution that refers to it, or
    after a day if none does.
    """

    namespace: Namespace
    digest: str
    """The SHA-256 of the body, in lowercase hexadecimal."""
    data: bytes


@lenient_dataclass
class MetaSet:
    """The new version of the meta."""

    version: int
    """The version that the meta has now."""


@strict_dataclass
class SetMeta(Call[MetaSet]):
    """Replace the owner's record of its execution. You can read it without the log, and list executions by its texts.

    `meta` is any JSON value up to 256 KiB, kept as received. `name`, `tags` and `state` are texts to list by. Members
    that you leave out keep their value. An empty text removes the old one.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    meta: RawJson | None = None
    """The owner's record of its execution, any JSON value."""
    name: str | None = None
    """A name by which you can list the execution. An empty text removes it."""
    tags: tuple[str, ...] | None = None
    """Tags by which you can list the execution. They replace the earlier ones."""
    state: str | None = None
    """A state by which you can list the execution. An empty text removes it."""
    version: int | None = None
    """Write only if this is still the current version. It is 0 if there is no meta yet."""
    progress: bool | None = None
    """Count the write as progress, like an event. Claims without progress are delayed longer and longer."""


@strict_dataclass
class PutTranscript(Call[Transcript]):
    """Store bytes under a name of your own, such as `turns/12`. They replace those of an earlier call.

    Send the bytes as the body, and the credential as JSON in the header Loom-Credential.
    """

    namespace: Namespace
    execution_id: ExecutionId
    ref: str
    """The name of the transcript, such as `turns/12`."""
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    progress: bool | None = None
    """Count the write as progress, as with `set_meta`."""
    data: bytes


@lenient_dataclass
class ReportAdded:
    """The token under which the values were stored."""

    fence: Token
    """The fence token under which this was written."""


@strict_dataclass
class AddReport(Call[ReportAdded]):
    """Report values of a running step, such as the words of an answer, to everybody who reads the log.

    `values` is a JSON array.

    If the execution is a child with the key `~step:COMMAND#RUN.N@QUEUE`, which the SDK gives that of a step with a
    queue, its open parent gets the values too, as those of the step `COMMAND`.
    """

    namespace: Namespace
    execution_id: ExecutionId
    credential: Credential | None = None
    incarnation: SeenIncarnation | None = None
    step: str
    """The id of the step, which you choose."""
    start: int
    """The position of its first item among the values of this `step`.

    It replaces those from this position on, so a new attempt begins with 0.
    """
    values: RawJson
    """The values, as a list."""


@lenient_dataclass
class TranscriptDeleted:
    """There is no such transcript any more, and perhaps never was."""

    ref: str
    """The name of the transcript, such as `turns/12`."""


@strict_dataclass
class DeleteTranscript(Call[TranscriptDeleted]):
    """Delete a transcript. Send the credential as JSON in the header Loom-Credential."""

    namespace: Namespace
    execution_id: ExecutionId
    ref: str
    """The name of the transcript, such as `turns/12`."""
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
    """The SHA-256 of the value, from the reference to it."""


@strict_dataclass
class ReadTranscript(Query[StoredBytes]):
    namespace: Namespace
    execution_id: ExecutionId
    ref: str
    """The name of the transcript, such as `turns/12`."""
    incarnation: SeenIncarnation = "*"


@lenient_dataclass
class Transcripts:
    items: tuple[Transcript, ...]
    """The transcripts, sorted by name."""


@strict_dataclass
class ListTranscripts(Query[Transcripts]):
    """List transcripts with their sizes and digests, sorted by the bytes of their names."""

    namespace: Namespace
    execution_id: ExecutionId
    incarnation: SeenIncarnation = "*"
    prefix: str | None = None
    """List only names that begin with this text."""
    after: str | None = None
    """The name of the last transcript that you have."""
    limit: int = 1000
