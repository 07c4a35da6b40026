"""The pages of the event log: the whole of it with filters, and one event."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import aclosing
from urllib.parse import urlencode

from htpy import Element, Node, a, button, code, form, input, label, option, select, td, tr

from loom.errors import NotFound
from loom.kernel.explain.timeline.fold import TEXT_MAX
from loom.kernel.model.events import Event, EventKind
from loom.kernel.model.heads import Head
from loom.kernel.text.events import format_event, shorten
from loom.kernel.text.labels import label_event
from loom.kernel.text.times import show_instant
from loom_event_store.console.execution.frame import LOG, make_page, make_view, read_head, read_number, show_view
from loom_event_store.console.execution.relatives import link_to_trace
from loom_event_store.console.execution.values import show_content
from loom_event_store.console.folded_logs import read_event, read_pages, read_trace
from loom_event_store.console.links import address_of, curl, show_lines
from loom_event_store.console.visit import Visit
from loom_servicekit.pages.frame import Page
from loom_servicekit.pages.parts import show_card, show_empty, show_facts, show_pager, show_table

EVENTS_MAX = 100  # on a page
SEARCHED_CHARS = 32 << 20  # of payloads for one page; the next page goes on from there


async def make_log_page(visit: Visit) -> Page:
    """Return the first events from `from` on that match the query."""
    head = await read_head(visit)
    first = read_number(visit.query.get("from"))
    filters = {name: visit.query[name] for name in ("q", "kind") if visit.query.get(name)}
    found, last = await _search(visit, head, first, filters)
    address = f"{address_of(head)}/log"
    # A filtered page covers an unknown number of events, so no link can count backwards from it or from the end.
    others = {}
    if first > 1:
        others["First"] = 1
        if not filters:
            others["Previous"] = max(1, first - EVENTS_MAX)
    if last < head.last_seq:
        others["Next"] = last + 1
        if not filters:
            others["Last"] = max(1, head.last_seq - EVENTS_MAX + 1)
    links = {
        text: f"{address}?{urlencode(filters | {'from': str(seq)}, errors='replace')}" for text, seq in others.items()
    }
    remark = f"{'Searched events' if filters else 'Events'} {min(first, last):,} to {last:,} of {head.last_seq:,}"
    content = (
        _form(address, filters),
        show_events(found, head) if found else show_empty("No event matches"),
        show_pager(links, remark),
        show_lines("log", curl(visit.server, head, "/events")),
    )
    return make_view(head, LOG, show_view(visit, head, LOG, *content))


async def _search(visit: Visit, head: Head, first: int, filters: dict[str, str]) -> tuple[list[tuple[Event, str]], int]:
    """Return a page of matching events with their texts, and the sequence of the last event that was searched."""
    found = []
    chars = 0
    wanted = filters.get("q", "").casefold()
    labels = visit.logs.list_labels(head)
    async with aclosing(read_pages(visit.store, head, first, 500 if filters else EVENTS_MAX)) as pages:
        async for events in pages:
            for event in events:
                chars += len(event.payload)
                if filters.get("kind", event.kind) == event.kind and wanted in _list_words(event):
                    found.append((event, shorten(label_event(event, format_event(event), labels), TEXT_MAX)))
                if len(found) == EVENTS_MAX or chars > SEARCHED_CHARS:
                    return found, event.seq
    return found, head.last_seq


def _list_words(event: Event) -> str:
    return f"{event.kind} {event.actor or ''} {event.payload}".casefold()


def _form(address: str, filters: dict[str, str]) -> Element:
    return form(".filters", action=address)[
        label["Text", input(name="q", value=filters.get("q"), placeholder="in a kind or payload")],
        show_choice("Kind", "kind", sorted(EventKind), filters.get("kind")),
        label["From event", input(name="from", type="number", min="1", placeholder="1")],
        button["Filter"],
    ]


def show_choice(text: str, name: str, values: Iterable[str], chosen: str | None) -> Element:
    """Return a filter with a list of values."""
    return label[
        text, select(name=name)[option(value="")["any"], [option(selected=each == chosen)[each] for each in values]]
    ]


def show_events(events: Iterable[tuple[Event, str]], head: Head) -> Element:
    """Return a table of events with their texts."""
    rows = (
        tr(id=f"event-{event.seq}")[
            td[a(href=f"{address_of(head)}/log/{event.seq}", aria_label=f"Event {event.seq}")[str(event.seq)]],
            td(".quiet.nowrap")[show_instant(event.recorded_at)],
            td(".quiet")[event.fence.display],
            td[code[event.kind]],
            td(".what")[text, event.actor and f" (by {event.actor})"],
        ]
        for event, text in events
    )
    return show_table("Events", ["Event", "Recorded", "Token", "Kind", "What"], rows)


async def make_event_page(visit: Visit) -> Page:
    """Return the page of the event in the path. Raises NotFound."""
    head = await read_head(visit)
    event = await read_event(visit.store, head, read_number(visit.request.path_params["seq"], -1))
    if event is None:
        raise NotFound(f"{head.execution_id} has no such event: its log has the events 1 to {head.last_seq}")
    others = {"Previous": event.seq - 1, "Next": event.seq + 1}
    links = {text: f"{address_of(head)}/log/{seq}" for text, seq in others.items() if 1 <= seq <= head.last_seq}
    return make_page(head, f"Event {event.seq}", show_event(event, head, visit.trace_url), show_pager(links), under=LOG)


def show_event(event: Event, head: Head, trace_url: str | None) -> Node:
    """Return a card with the whole event."""
    trace = read_trace(event)
    facts = {
        "Event": str(event.seq),
        "Recorded": show_instant(event.recorded_at),
        "Token": event.fence.display,
        "By": event.actor,
        "Trace": trace and link_to_trace(trace, trace_url),
    }
    return show_card(code[event.kind], show_facts(facts), show_content(event, head))
