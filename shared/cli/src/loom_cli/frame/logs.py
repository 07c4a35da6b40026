"""Reading an execution's event log, and printing it as a timeline or with one line for each event."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from loom.ids import Instant, Sequence
from loom.kernel import calls as c
from loom.kernel.explain.timeline.layout import RowGroup
from loom.kernel.explain.timeline.rows import Row, format_lasted, format_remarks, format_task
from loom.kernel.model.events import TERMINAL_KINDS, Event
from loom.kernel.model.heads import Head
from loom.kernel.text.events import format_events, shorten
from loom.kernel.text.labels import label_event
from loom.kernel.text.times import show_duration
from loom.stores.event_store import EventStore
from loom_cli.frame.output import TableBlock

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
        events += (event for event in page if event.seq <= last)
        first = page[-1].seq + 1
    return tuple(events)


def timeline_table(lines: Iterable[Row | RowGroup], began_at: int, now: int) -> TableBlock:
    """Return a table with a line for each row, and for each group with its notable rows below it."""
    rows = tuple(cells for line in lines for cells in _list_cells(line, began_at, now))
    return TableBlock(("event", "began", "lasted", "type", "name", "state", "detail"), rows)


def _list_cells(line: Row | RowGroup, began_at: int, now: int, indent: str = "") -> Iterator[tuple[str, ...]]:
    began = "+" + show_duration(max(0, line.began_at - began_at))
    if isinstance(line, RowGroup):
        lasted = show_duration(max(0, (line.ended_at or now) - line.began_at))
        yield "-", began, lasted, line.kind, f"{line.name} ({len(line.rows):,})", "-", line.summary
        for row in line.notable:
            yield from _list_cells(row, began_at, now, "  ")
        return
    remarks = ", ".join(filter(None, (format_task(line.branch), format_remarks(line, now))))
    detail = " ".join(filter(None, (remarks and f"({remarks})", shorten(line.text, 100))))
    state = "-" if line.kind == "event" and line.state == "completed" else line.state
    name = indent + shorten(line.title, 60)
    yield str(line.seq or "-"), began, format_lasted(line, now) or "-", line.part or line.kind, name, state, detail


def events_table(events: Iterable[Event], began_at: Instant, labels: Mapping[str, str] | None = None) -> TableBlock:
    """Return the events as a table. `when` counts from `began_at`; `token` is the one that wrote the event.

    `labels`: those of the steps, by their ids.
    """
    events = tuple(events)
    rows = tuple(
        (
            str(event.seq),
            "+" + show_duration(max(0, event.recorded_at - began_at)),
            event.fence.display,
            event.kind,
            shorten(label_event(event, text, labels or {}), 160),
        )
        for event, text in zip(events, format_events(events), strict=True)
    )
    return TableBlock(("seq", "when", "token", "kind", "what"), rows)
