"""The tail of a log: its events from the last answered park on. A worker that has the rest needs no more (ADR 17)."""

from __future__ import annotations

from collections.abc import Iterable

from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head
from loom.kernel.model.pages import size_of_event
from loom.kernel.store.view import View

TAIL_EVENTS = 64
"""A longer tail doesn't come with a claim."""

TAILS_BYTES = 256 << 10
"""The most bytes of payloads in the tails of one response. Each tail has the same share."""


def wants_tail(call: c.ClaimRunnable, head: Head) -> bool:
    """Return whether the poll gets the tail of this log instead of all of it."""
    return call.replay is not None and call.tails_from is not None and head.last_seq >= call.tails_from


def choose_tails(call: c.ClaimRunnable, claimed: Iterable[c.Claimed]) -> tuple[tuple[Head, ...], int]:
    """Return the claimed heads whose tails the poll wants, and the most bytes of each."""
    heads = tuple(item.head for item in claimed if wants_tail(call, item.head))
    return heads, TAILS_BYTES // max(1, len(heads))


def read_tail(view: View, head: Head, bytes_max: int) -> tuple[Event, ...]:
    """Return the tail. Empty if it is too large, or if no park was answered yet. `tails_v1` has the same rule."""
    events = view.last_events(head.row_id, TAIL_EVENTS)
    park_seq = max((event.answers_park or 0 for event in events), default=0)
    tail = tuple(event for event in events if event.seq >= park_seq)
    return tail if tail and tail[0].seq == park_seq and sum(map(size_of_event, tail)) <= bytes_max else ()
