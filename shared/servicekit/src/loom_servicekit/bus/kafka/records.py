"""Hints as Kafka records: CloudEvents 1.0 in binary mode, with the ids of the executions in JSON."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from loom.errors import LoomError
from loom.ids import Instant
from loom.kernel.model.hints import ChildDone, Envelope, ExecutionParked, Hint, NotifyResume
from loom.kernel.model.raw_json import encode
from loom.wire.codec import decode_answer
from loom_servicekit.bus.key_queues import ContractViolation

Headers = Sequence[tuple[str, bytes | None]]

SPEC_VERSION = "1.0"
CONTENT_TYPE = "application/json"
QUOTED_MAX = 100
"""How many characters of a header an error repeats: it may have a megabyte, and would fill the log."""

MESSAGES: Mapping[str, type[Hint]] = {
    f"dev.{message.TOPIC}": message for message in (ChildDone, ExecutionParked, NotifyResume)
}
"""Messages by their `ce_type`: `dev.` and the topic's name, which ends in the major version."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Record:
    """A record to write to a topic. `headers` is a list because aiokafka takes nothing else."""

    topic: str
    key: bytes | None
    value: bytes | None
    headers: list[tuple[str, bytes]]


def record_of(envelope: Envelope, *, cluster: str, prefix: str = "") -> Record:
    """Return the record of a hint from the event store of `cluster`, with the hint's trace context."""
    hint = envelope.hint
    attributes = {
        "ce_specversion": SPEC_VERSION,
        "ce_id": id_of(hint),
        "ce_source": f"/loom/event-store/{cluster}",
        "ce_type": type_of(hint),
        "ce_subject": "/".join(_subject(hint)),
        "ce_time": _format_time(envelope.created_at),
        "ce_dataschema": schema_of(type(hint)),
        "content-type": CONTENT_TYPE,
    }
    if envelope.traceparent is not None:
        attributes["traceparent"] = envelope.traceparent
    return Record(
        topic=prefix + hint.TOPIC,
        key=hint.key.encode(),
        value=encode(hint).encode(),
        headers=[(name, value.encode()) for name, value in attributes.items()],
    )


def envelope_of(value: bytes | None, headers: Headers, *, timestamp: int) -> Envelope:
    """Return the hint in a record. `timestamp` is the record's, used if the message has none.

    Raises ContractViolation if the message isn't one of Loom's, has a version that is unknown here, or doesn't match
    its type.
    """
    attributes = _attributes(headers)
    if attributes.get("ce_specversion") != SPEC_VERSION:
        raise ContractViolation(f"ce_specversion is {_quote(attributes.get('ce_specversion'))}, not {SPEC_VERSION}")
    message = MESSAGES.get(attributes.get("ce_type", ""))
    if message is None:
        raise ContractViolation(f"ce_type {_quote(attributes.get('ce_type'))} is not one of {', '.join(MESSAGES)}")
    try:
        hint = decode_answer(message, value or b"")
    except LoomError as error:
        raise ContractViolation(f"not a valid {attributes['ce_type']}: {error.detail}") from None
    created_at = _parse_time(attributes["ce_time"]) if "ce_time" in attributes else Instant(timestamp)
    return Envelope(hint=hint, created_at=created_at, traceparent=attributes.get("traceparent"))


def type_of(hint: Hint) -> str:
    """Return the hint's `ce_type`."""
    return f"dev.{hint.TOPIC}"


def schema_of(message: type[Hint]) -> str:
    """Return the message's `ce_dataschema`, the name of a schema in docs/asyncapi.yaml."""
    return f"urn:loom:{message.TOPIC.removeprefix('loom.')}"


def id_of(hint: Hint) -> str:
    """Return the `ce_id`. It depends only on the hint, so a record that is published again has the same one.

    It contains the incarnation, because an id can be started again. For a child it also contains the edge, because each
    of its parents gets a hint.
    """
    edge = f":{hint.parent}/{hint.child_key}" if isinstance(hint, ChildDone) else ""
    sequence = hint.park_seq if isinstance(hint, ExecutionParked) else hint.sequence
    incarnation = hint.child_incarnation if isinstance(hint, ChildDone) else hint.incarnation
    return f"{'/'.join(_subject(hint))}:{incarnation:d}:{sequence}:{type_of(hint)}{edge}"


def _subject(hint: Hint) -> tuple[str, str]:
    """Return namespace and id of the execution that the hint reports on."""
    return hint.namespace, hint.child if isinstance(hint, ChildDone) else hint.execution


def _attributes(headers: Headers) -> dict[str, str]:
    try:
        return {name: value.decode() for name, value in reversed(list(headers)) if value is not None}
    except UnicodeDecodeError:
        raise ContractViolation("a header is not UTF-8") from None


def _quote(text: str | None) -> str:
    return repr(text) if text is None or len(text) <= QUOTED_MAX else f"{text[:QUOTED_MAX]!r}.."


def _format_time(instant: Instant) -> str:
    at = datetime.fromtimestamp(instant / 1000, UTC)
    return at.isoformat(timespec="milliseconds").replace("+00:00", "Z")


def _parse_time(text: str) -> Instant:
    try:
        return Instant(round(datetime.fromisoformat(text).timestamp() * 1000))
    except (ValueError, OverflowError):
        raise ContractViolation(f"ce_time {_quote(text)} is not a timestamp") from None
