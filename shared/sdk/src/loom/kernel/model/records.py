"""The owner's records beside the log: its meta, and transcripts of any bytes."""

from __future__ import annotations

from dataclasses import field

from loom.ids import Instant, Token, lenient_dataclass, strict_dataclass
from loom.kernel.model.raw_json import RawJson


@strict_dataclass
class NewMeta:
    """A new meta, with `name`, `tags` and `state` as texts by which you can list executions.

    Members that you leave out keep their value. An empty text removes the old one.

    `version`: write only if this is still the current version. It is 0 if there is no meta yet.
    """

    meta: RawJson | None = None
    name: str | None = None
    tags: tuple[str, ...] | None = None
    state: str | None = None
    version: int | None = None


@lenient_dataclass
class Meta:
    """An owner's record of its execution, readable without the log. Lists leave out `meta` itself.

    `version` counts the changes. It is 0 if nothing was stored. `fence`: the token of the last writer.
    """

    version: int = 0
    meta: RawJson | None = None
    name: str | None = None
    tags: tuple[str, ...] = ()
    state: str | None = None
    fence: Token | None = None


@strict_dataclass
class NewTranscript:
    """A small transcript to store together with events. `data` is base64 in JSON."""

    ref: str
    data: bytes


@lenient_dataclass
class StepReport:
    """Values that a running step has reported, such as the words of an answer. `values` is a JSON array.

    `start`: the place of the first one among the values of this step. Drop those that you have from this place on, then
    add the new ones. So a new attempt replaces the values of the last one.

    `number` grows with every report of the execution.
    """

    number: int
    step: str
    start: int
    values: RawJson
    fence: Token
    reported_at: Instant | None = field(default=None, compare=False, metadata={"hidden": True})


@lenient_dataclass
class Transcript:
    """A stored transcript, without its bytes. `digest` is their SHA-256 in hexadecimal.

    `fence`: the token of the last writer.
    """

    ref: str
    size: int
    digest: str
    fence: Token
