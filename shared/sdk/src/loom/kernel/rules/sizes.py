"""Size limits for payloads from callers. Payloads that the store copies are not checked again (I17)."""

from __future__ import annotations

from collections.abc import Iterable

from loom.errors import Invalid, TooLarge
from loom.kernel.model.events import TERMINAL_KINDS, NewEvent
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.records import NewMeta, NewTranscript
from loom.kernel.model.store_limits import Limits


def check_sizes(events: tuple[NewEvent, ...], limits: Limits, transcripts: tuple[NewTranscript, ...] = ()) -> None:
    """Raise Invalid if there are no events, TooLarge if they and the transcripts exceed a limit."""
    if not events:
        raise Invalid("an append needs at least one event")
    if len(events) > limits.append_events:
        raise TooLarge(f"{len(events)} events, at most {limits.append_events} per append: split them")
    for event in events:
        check_payload_size(event.payload, "an event", limits, event.types)
        if event.kind in TERMINAL_KINDS:
            check_result(event.payload, limits, event.types)
    sizes = (size_of(event.payload, event.types) for event in events)
    check_batch_size([*sizes, *(len(each.data) for each in transcripts)], limits)


def size_of(payload: RawJson, types: RawJson | None = None) -> int:
    """Return the size of the text in bytes, together with that of its types."""
    size = len(payload) if payload.isascii() else len(payload.encode("utf-8", "surrogatepass"))
    return size if types is None else size + size_of(types)


def check_payload_size(payload: RawJson, what: str, limits: Limits, types: RawJson | None = None) -> None:
    """Raise TooLarge for a payload, an input or a message over the limit. `what` names it in the error."""
    _check(size_of(payload, types), what, limits.event_bytes, "store it elsewhere and pass a reference")


def check_result(payload: RawJson, limits: Limits, types: RawJson | None = None) -> None:
    """Raise TooLarge for a result or a failure over the limit, which is lower, because parents' logs get copies."""
    _check(size_of(payload, types), "a result", limits.result_bytes, "store it elsewhere and return a reference")


def check_batch_size(sizes: Iterable[int], limits: Limits) -> None:
    """Raise TooLarge if the parts of one append are together over the limit."""
    _check(sum(sizes), "an append", limits.append_bytes, "split it")


def check_meta_size(meta: NewMeta, limits: Limits) -> None:
    """Raise TooLarge for a meta over the limit, or one with too many tags."""
    _check(0 if meta.meta is None else size_of(meta.meta), "a meta", limits.meta_bytes, "store it as a transcript")
    if meta.tags is not None and len(meta.tags) > limits.meta_tags:
        raise TooLarge(f"{len(meta.tags)} tags, at most {limits.meta_tags}: put the others into the meta itself")


def check_transcript_size(data: bytes, limits: Limits) -> None:
    """Raise TooLarge for a transcript over the limit."""
    _check(len(data), "a transcript", limits.transcript_bytes, "split it, or store it elsewhere")


def check_value_size(data: bytes, limits: Limits) -> None:
    """Raise TooLarge for a large value over its own limit."""
    _check(len(data), "a value", limits.value_bytes, "split it, or store it elsewhere and pass a reference")


def _check(size: int, what: str, greatest: int, remedy: str) -> None:
    if size > greatest:
        raise TooLarge(f"{what} of {size} bytes, at most {greatest}: {remedy}")
