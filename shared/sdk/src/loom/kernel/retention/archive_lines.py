"""The rows of an execution as the JSON lines of the archive. Payloads are strings there, and never parsed (I47)."""

from __future__ import annotations

import json
from collections.abc import Iterable
from dataclasses import fields

from loom.ids import lenient_dataclass
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head, InboxMessage
from loom.kernel.model.parks import Edge
from loom.kernel.model.raw_json import Encoders, RawJson
from loom.kernel.model.records import Meta, NewTranscript


@lenient_dataclass
class LargeValue:
    """A large value to which an event, a message or an outcome refers."""

    digest: str
    data: bytes


@lenient_dataclass
class Trailer:
    """The last line of an execution, with the hash chain over its events. Without it, lines are missing."""

    log_digest: str


Row = Head | Event | Edge | InboxMessage | Meta | NewTranscript | LargeValue | Trailer

KINDS: dict[type[Row], str] = {
    Head: "head",
    Event: "event",
    Edge: "edge",
    InboxMessage: "message",
    Meta: "meta",
    NewTranscript: "transcript",
    LargeValue: "value",
    Trailer: "seal",
}
"""The only member of each line, in the order of the lines."""

_FIELDS = Encoders(lambda cls: {field.name: () for field in fields(cls) if not field.metadata.get("hidden")})
_FIELDS[RawJson] = json.encoder.encode_basestring


def encode_lines(rows: Iterable[Row]) -> str:
    """Return a line for each row, such as `{"event":{"seq":1,…}}`."""
    return "".join([f'{{"{KINDS[type(row)]}":{_FIELDS[type(row)](row)}}}\n' for row in rows])
