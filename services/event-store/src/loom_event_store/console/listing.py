"""The list of executions, with filters and pages."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass

from htpy import (
    Element,
    a,
    button,
    form,
    h1,
    input,
    label,
    option,
    p,
    select,
    table,
    tbody,
    td,
    th,
    thead,
    time,
    tr,
)

from loom.ids import Namespace
from loom.kernel import calls as c
from loom.kernel.heads import Head, Status
from loom.kernel.prose.times import show_duration, show_second
from loom.kernel.records import Meta
from loom.stores.event_store import EventStore
from loom_event_store.console.links import EXECUTIONS, link_to, listing_of, show_status
from loom_servicekit.pages.frame import Page

PAGE = 50
READS_MAX = 20  # pages read to fill one, if the filter is a status that is displayed but not stored
SHOWN = {"runnable": Status.RUNNING, "blocked": Status.PARKED}
STATUSES = (*SHOWN, *(status.value for status in Status))


@dataclass(frozen=True, slots=True, kw_only=True)
class Filter:
    """The filters that the reader chose. An empty text matches everything."""

    status: str = ""
    workflow: str = ""
    tag: str = ""
    prefix: str = ""
    cursor: str = ""

    @classmethod
    def of(cls, query: Mapping[str, str]) -> Filter:
        """Read the query of the address, and ignore an unknown status."""
        status = query.get("status", "")
        return cls(
            status=status if status in STATUSES else "",
            workflow=query.get("workflow", "").strip(),
            tag=query.get("tag", "").strip(),
            prefix=query.get("prefix", "").strip(),
            cursor=query.get("cursor", ""),
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Listing:
    """A page of the list. `cursor` leads to the next page, None if this is the last."""

    namespace: Namespace
    asked: Filter
    found: tuple[tuple[Head, Meta | None], ...]
    cursor: str | None


async def read_listing(store: EventStore, namespace: Namespace, asked: Filter) -> Listing:
    """Return the newest executions that match the filter. Raises Invalid if its cursor or a text is malformed."""
    stored = SHOWN.get(asked.status) or (Status(asked.status) if asked.status else None)
    found: list[tuple[Head, Meta | None]] = []
    cursor = asked.cursor or None
    for _ in range(READS_MAX):
        call = c.ListExecutions(
            namespace=namespace,
            statuses=(stored,) if stored else None,
            workflow=asked.workflow or None,
            id_prefix=asked.prefix or None,
            tags=(asked.tag,) if asked.tag else (),
            cursor=cursor,
            limit=PAGE,
        )
        page = await store.ask(call)
        found += [
            (head, meta)
            for head, meta in zip(page.items, page.metas, strict=True)
            if asked.status in ("", head.status, head.display_status)
        ]
        cursor = page.cursor
        if cursor is None or len(found) >= PAGE:
            break
    return Listing(namespace=namespace, asked=asked, found=tuple(found), cursor=cursor)


def show_listing(listing: Listing) -> Page:
    """Return the page."""
    asked = listing.asked
    older = {**asdict(asked), "cursor": listing.cursor}
    main = (
        h1["Executions in ", listing.namespace],
        _form(listing),
        _table(listing.found) if listing.found else p(".quiet")["No matching executions."],
        listing.cursor and p[a(href=listing_of(listing.namespace, **older))["Older executions"]],
    )
    return Page(title="Executions", main=main, here=EXECUTIONS, live=True)


def _form(listing: Listing) -> Element:
    asked = listing.asked
    return form(".filters", action=listing_of(listing.namespace))[
        label["Status ", select(name="status")[[_option(word, asked.status) for word in ("", *STATUSES)]]],
        label["Workflow ", input(name="workflow", value=asked.workflow)],
        label["Tag ", input(name="tag", value=asked.tag)],
        label["Id begins with ", input(name="prefix", value=asked.prefix)],
        button["Show"],
    ]


def _option(word: str, chosen: str) -> Element:
    return option(value=word, selected=word == chosen)[word or "any"]


def _table(found: Iterable[tuple[Head, Meta | None]]) -> Element:
    columns = ("Execution", "Status", "Workflow", "Started", "Duration", "Own status", "Note")
    return table[
        thead[tr[[th[name] for name in columns]]],
        tbody[[_row(head, meta) for head, meta in found]],
    ]


def _row(head: Head, meta: Meta | None) -> Element:
    return tr[
        td[link_to(head)],
        td[show_status(head.display_status)],
        td[head.workflow_key],
        td[time[show_second(head.created_at)]],
        td[show_duration(head.ended_at - head.created_at) if head.ended_at else ""],
        td[meta.state if meta else ""],
        td(".note")[head.note],
    ]
