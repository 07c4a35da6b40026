"""The owner's records beside the log: its meta, and transcripts of any bytes."""

from __future__ import annotations

from dataclasses import field

from loom.ids import Instant, Token, lenient_dataclass, strict_dataclass
from loom.kernel.model.raw_json import RawJson


@strict_dataclass
class NewMeta:
    """A new meta, with `name`, `tags` and `state` as texts by which you can list executions.

    Members that you leave out keep their value. An empty text removes the old one.
    """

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


@lenient_dataclass
class Meta:
    """An owner's record of its execution, readable without the log. Lists leave out `meta` itself.

    `version` counts the changes. It is 0 if nothing was stored.
    """

    version: int = 0
    """The number of changes. It is 0 if nothing was stored."""
    meta: RawJson | None = None
    """The owner's record of its execution, any JSON value."""
    name: str | None = None
    """A name by which you can list the execution."""
    tags: tuple[str, ...] = ()
    """Tags by which you can list the execution."""
    state: str | None = None
    """A state by which you can list the execution."""
    fence: Token | None = None
    """The token of the last writer."""


@strict_dataclass
class NewTranscript:
    """A small transcript to store together with events. `data` is base64 in JSON."""

    ref: str
    """The name of the transcript, such as `turns/12`."""
    data: bytes
    """The bytes, in base64."""


@lenient_dataclass
class StepReport:
    """Values that a running step has reported, such as the words of an answer. `values` is a JSON array.

    `number` grows with every report of the execution.
    """

    number: int
    """A number that grows with every report of the execution. Send the last one as `after_report`."""
    step: str
    """The id of the step."""
    start: int
    """The position of the first one among the values of this step.

    Drop those that you have from this position on, then add the new ones. So a new attempt replaces the values of the
    last one.
    """
    values: RawJson
    """The values, as a list."""
    fence: Token
    """The fence token under which this was written."""
    reported_at: Instant | None = field(default=None, compare=False, metadata={"hidden": True})


@lenient_dataclass
class Transcript:
    """A stored transcript, without its bytes. `digest` is their SHA-256 in hexadecimal."""

    ref: str
    """The name of the transcript, such as `turns/12`."""
    size: int
    """The length in bytes."""
    digest: str
    """The SHA-256 of the bytes, in hexadecimal."""
    fence: Token
    """The token of the last writer."""
