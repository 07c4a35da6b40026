"""Reading an execution's event log, and its timeline with one line for each event."""

from __future__ import annotations

from collections.abc import Iterable

from loom.ids import Instant, Sequence
from loom.kernel import calls as c
from loom.kernel.events import Event
from loom.kernel.heads import Head
from loom.kernel.kinds import TERMINAL_KINDS
from loom.kernel.prose.events import format_events, shorten
from loom.kernel.prose.times import show_duration
from loom.stores.event_store import EventStore
from loom_cli.output import TableBlock

_PAGE = 500


async def read_ending(store: EventStore, head: Head) -> Event | None:
    """Return the terminal event, or None if the execution has not ended.

    Reads the log backwards, because audit events may follow the terminal one.
    """
    last = int(head.last_seq) if head.ended else 0
    while last > 0:
        first = max(1, last - _PAGE + 1)
        for event in reversed(await read_slice(store, head, first, last)):
            if event.kind in TERMINAL_KINDS:
                return event
        last = first - 1
    return None


async def read_slice(store: EventStore, head: Head, first: int, last: int) -> tuple[Event, ...]:
    """Return the events `first` to `last` of this incarnation. Fewer if the log is shorter or has gaps."""
    events: list[Event] = []
    while first <= last:
        call = c.ReadEvents(
            namespace=head.namespace,
            execution_id=head.execution_id,
            incarnation=head.incarnation,
            from_seq=Sequence(first),
            limit=min(_PAGE, last - first + 1),
        )
        page = (await store.ask(call)).events
        if not page:
            break
        events.extend(event for event in page if event.seq <= last)
        first = page[-1].seq + 1
    return tuple(events)


def events_table(events: Iterable[Event], began_at: Instant) -> TableBlock:
    """Return the timeline as a table. `when` counts from `began_at`; `token` is the one that wrote the event."""
    events = tuple(events)
    rows = tuple(
        (
            str(event.seq),
            "+" + show_duration(max(0, event.recorded_at - began_at)),
            event.fence.display,
            event.kind,
            shorten(text, 160),
        )
        for event, text in zip(events, format_events(events), strict=True)
    )
    return TableBlock(("seq", "when", "token", "kind", "what"), rows)
