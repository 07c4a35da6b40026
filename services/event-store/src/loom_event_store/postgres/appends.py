"""Appends of ordinary events. One SQL function makes all that wait together."""

from __future__ import annotations

from collections.abc import Sequence
from operator import attrgetter
from typing import Any, NamedTuple

from loom.kernel import calls as c
from loom.kernel.decisions.appending import is_next_position
from loom.kernel.decisions.sizes import size_of
from loom.kernel.digests import digest_of, digest_of_text
from loom.kernel.events import NewEvent
from loom.kernel.heads import Status
from loom.kernel.kinds import EventKind, is_progress, kind_of
from loom.kernel.legality import LEGAL
from loom.kernel.limits import Limits
from loom.kernel.values import has_references
from loom.tracing import current
from loom_event_store.postgres.calls import fits, identify_writer, read_pending_work
from loom_event_store.postgres.statements import Statements, return_row
from loom_event_store.rows import Row
from loom_servicekit.postgres import Connection

_EVENT_COLUMNS = ("item", "number", "kind", "payload", "position", "kernel")
_CONTENT = attrgetter("kind", "payload", "position")
_NOT_WORK = frozenset(kind for kind in EventKind if LEGAL[kind] != LEGAL[None])
"""An owner may write all other kinds while running, and late while parked."""
_ENDS = {EventKind.EXECUTION_COMPLETED: Status.COMPLETED, EventKind.EXECUTION_FAILED: Status.FAILED}


class PlainAppend(NamedTuple):
    """An append that `append_v2` can make."""

    parameters: dict[str, Any]
    events: tuple[NewEvent, ...]


def plain_append(call: c.Append, limits: Limits) -> PlainAppend | None:
    """Return the append for `append_all`, or None if only the kernel can decide it.

    It must have nothing but events that are ordinary work, perhaps with an end after them, within the limits.
    """
    if not _has_only_events(call):
        return None
    kinds, payloads, all_positions = zip(*map(_CONTENT, call.events), strict=True)
    sizes, positions = [*map(size_of, payloads)], [position for position in all_positions if position is not None]
    final_status = _ENDS.get(kinds[-1])
    is_work = _NOT_WORK.isdisjoint(kinds[:-1] if final_status else kinds) and not any(map(has_references, payloads))
    is_in_order = all(map(is_next_position, positions, positions[1:]))
    if not (is_work and is_in_order and _are_within(limits, sizes, ends=final_status is not None)):
        return None
    parameters = {
        "namespace": call.namespace,
        "execution_id": call.execution_id,
        "batch_id": call.batch_id,
        "digest": digest_of(call),
        "expected_seq": call.expected_seq,
        "first_position": positions[0] if positions else None,
        "last_position": positions[-1] if positions else None,
        "completes": any(map(is_progress, kinds)),
        "final_status": final_status,
        "result_digest": digest_of_text(payloads[-1]) if final_status else None,
        "events": len(kinds),
        "bytes": sum(sizes),
        "traceparent": current(),
        **identify_writer(call),
    }
    return PlainAppend(parameters, call.events)


def _has_only_events(call: c.Append) -> bool:
    if not call.events or not fits(call) or (call.credential is None and call.incarnation is None):
        return False
    return not (
        call.ignore_outcomes or call.set_meta or call.transcripts or call.delete_transcripts or call.end_reports
    )


def _are_within(limits: Limits, sizes: list[int], *, ends: bool) -> bool:
    if len(sizes) > limits.append_events or max(sizes) > limits.event_bytes or sum(sizes) > limits.append_bytes:
        return False
    return not ends or sizes[-1] <= limits.result_bytes


async def append_all(connection: Connection, appends: Sequence[PlainAppend], limits: Limits) -> list[c.Appended | None]:
    """Make appends to different executions in one transaction. Return None for each that the kernel must decide."""
    events = [
        (item, number, *_CONTENT(event), kind_of(event.kind) is not None)
        for item, append in enumerate(appends, 1)
        for number, event in enumerate(append.events, 1)
    ]
    rows = await Statements(connection).call(
        "append_v2",
        return_row,
        **{name: [append.parameters[name] for append in appends] for name in appends[0].parameters},
        **dict(zip(_EVENT_COLUMNS, map(list, zip(*events, strict=True)), strict=True)),
        room=limits.log_events - limits.log_reserved,
    )
    made = {row["item"]: _appended_from(row) for row in rows}
    return [made.get(item) for item in range(1, len(appends) + 1)]


def _appended_from(row: Row) -> c.Appended:
    return c.Appended(first_seq=row["first_seq"], last_seq=row["last_seq"], pending=read_pending_work(row))
