"""The page with the list of executions."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping

from htpy import (
    Element,
    Node,
    a,
    button,
    code,
    datalist,
    div,
    form,
    input,
    label,
    mark,
    option,
    p,
    select,
    span,
    td,
    tr,
)

from loom.client.lists import split_workflow
from loom.errors import Deleted, Invalid, NotFound
from loom.ids import Incarnation, Instant
from loom.kernel import calls as c
from loom.kernel.explain.origins import format_origin
from loom.kernel.inputs.comparisons import locate_span
from loom.kernel.inputs.text import format_search, index_matches
from loom.kernel.model.heads import Head
from loom.kernel.model.records import Meta
from loom.kernel.rules.lists import CHILDREN_MAX
from loom.kernel.text.events import shorten
from loom.kernel.text.pauses import format_paused
from loom.kernel.text.tallies import format_failed
from loom.kernel.text.times import show_duration
from loom_event_store.console.buttons import Buttons
from loom_event_store.console.links import (
    EXECUTIONS,
    RETRYING,
    SCHEDULED,
    address_of,
    listing_of,
    name_child,
    name_of,
    section_of,
    show_lines,
    workflow_of,
)
from loom_event_store.console.listing import STATUSES, Filter, Listing, read_listing
from loom_event_store.console.visit import Visit
from loom_servicekit.pages.frame import Page
from loom_servicekit.pages.parts import (
    show_card,
    show_command,
    show_empty,
    show_header,
    show_pager,
    show_status,
    show_table,
    show_tabs,
    show_time,
)

COLUMNS = ("Execution", "Status", "Workflow", "Details", ">Started", ">Duration")
DETAIL_MAX = 60  # characters
PAUSES_SHOWN = 3
_FIELDS = {"workflow": "Workflow", "prefix": "Id begins with", "tag": "Tag", "group": "Group"}
_TIMES = {"since": ("Started since", "2h, 7d"), "until": ("Started before", "a date")}
_NO_INPUTS = ("", "null", "[]", "{}")
_TABS = ("running", "parked", "blocked", "failed", "completed")
_SCOPES = {"": "automatic", "roots": "only roots", "all": "all runs"}


async def make_page(visit: Visit) -> Page:
    """Return the list. If the store rejects a filter, the page keeps the form and names the fault."""
    return await _make_list(visit, Filter.of(visit.query))


async def make_search_page(visit: Visit, fields: Mapping[str, str]) -> Page:
    """Return the list of the executions whose input has a text. `fields` are those of a posted form."""
    return await _make_list(visit, Filter.of(fields, fields.get("text", "").strip()), is_posted=True)


async def _make_list(visit: Visit, asked: Filter, *, is_posted: bool = False) -> Page:
    try:
        listing = await read_listing(visit.store, visit.namespace, asked)
    except (Invalid, NotFound, Deleted) as error:
        if not asked.query and not asked.text:
            raise
        refusal = show_card(None, show_empty("This filter doesn't work", error.detail, icon="wanted"))
        return Page(title="Executions", main=(show_header("Executions"), _form(visit, asked), refusal), here=EXECUTIONS)
    table = None
    if listing.found:
        table = show_table("Executions", COLUMNS, _list_rows(listing, await _read_excerpts(visit, listing)))
    card = show_card(None, table or _empty(visit, listing))
    command = show_lines("list", _format_command(visit, asked))
    main: tuple[Node, ...]
    if listing.search is None:
        header = show_header("Executions", about=_describe(asked), actions=_buttons(visit, listing))
        tabs = show_list_tabs(visit, asked.query, asked.status.capitalize() or "All")
        forms = _form(visit, asked), _search_form(visit, asked)
        main = (
            header,
            await show_pauses(visit),
            tabs,
            *forms,
            card,
            _pager(listing),
        )
    else:
        # Buttons and tabs lead to addresses, which lack the text. A button would act on executions that don't match.
        header = show_header("Executions", about=_describe(asked))
        main = (header, _form(visit, asked), card, _show_reach(visit, asked, listing.search))
    # A live page follows its address, which would replace the matches by the whole list.
    return Page(title="Executions", main=(*main, command), here=EXECUTIONS, live=not is_posted)


async def show_pauses(visit: Visit) -> Node:
    """Return a notice for each pause, because a held execution only shows as parked."""
    pauses = await visit.store.ask(c.ListPauses(namespace=visit.namespace))
    texts = [format_paused(pause) for pause in pauses.items[:PAUSES_SHOWN]]
    if len(pauses.items) > PAUSES_SHOWN:
        texts.append(f"the first page lists {len(pauses.items) - PAUSES_SHOWN} more pauses")
    return [p(".notice.tone-wanted")[text[:1].upper() + text[1:]] for text in texts]


async def _read_excerpts(visit: Visit, listing: Listing) -> dict[Incarnation, c.Excerpt]:
    found = [head.incarnation for head, _ in listing.found]
    children = [child.incarnation for child in listing.children if child.parent_incarnation in found]
    call = c.ReadExcerpts(namespace=visit.namespace, incarnations=(*found, *children))
    # A tombstone may have been forgotten since the list was read.
    empty = {run: c.Excerpt(incarnation=run) for run in call.incarnations}
    return empty | {excerpt.incarnation: excerpt for excerpt in (await visit.store.ask(call)).items}


def _describe(asked: Filter) -> str:
    if asked.is_roots:
        return "Newest first, with children below their parents."
    return "Newest first." if asked.parent else "Newest first, including children."


def _buttons(visit: Visit, listing: Listing) -> Node:
    """Return the buttons for all matches. They need a status, and all executions with one cause have the same."""
    query = listing.asked.query
    if not listing.found:
        return None
    if listing.asked.cause:
        query.setdefault("status", listing.found[0][0].display_status)
    return Buttons(visit.request).for_list(visit.namespace, query)


def _format_command(visit: Visit, asked: Filter) -> str:
    filters = {name: value for name, value in asked.query.items() if name != "scope"}
    return visit.commands.format("list", **filters, roots=asked.is_roots, search=asked.text or None)


def show_list_tabs(visit: Visit, query: Mapping[str, str], current: str) -> Element:
    """Return the links to all lists of executions. Each keeps those filters of the `query` that it has, too."""
    links = {"All": listing_of(visit.namespace, **{**query, "status": None})}
    links |= {word.capitalize(): listing_of(visit.namespace, **{**query, "status": word}) for word in _TABS}
    kept = {"workflow": split_workflow(query.get("workflow"))["workflow"], "prefix": query.get("prefix")}
    links["Scheduled"] = section_of(SCHEDULED, visit.namespace, **kept)
    links["Retrying"] = section_of(RETRYING, visit.namespace, **kept)
    return show_tabs("Statuses", links, current)


def _form(visit: Visit, asked: Filter) -> Element:
    """Return the filters. Those that only links can set are shown as chips, which remove them.

    After a search, the form also has the text, and is posted.
    """
    query = asked.query
    linked = {name: text for name, text in (("parent", "Children of"), ("cause", "Error")) if name in query}
    chips = [
        a(".button.small", href=listing_of(visit.namespace, **{**query, name: None}), title="Remove this filter")[
            span(".quiet")[text], shorten(query[name], 30), " ✕"
        ]
        for name, text in linked.items()
    ]
    fields = [label[text, input(name=name, value=query.get(name, ""))] for name, text in _FIELDS.items()]
    times = [
        label[text, input(name=name, value=query.get(name, ""), placeholder=hint, list="times", autocomplete="off")]
        for name, (text, hint) in _TIMES.items()
    ]
    statuses = {"": "any", **{word: word for word in STATUSES}}
    is_filtered = bool(query or asked.text)
    method = "post" if asked.text else None  # the text may be personal, so it stays out of the address
    return form(".filters", action=listing_of(visit.namespace), method=method, aria_label="Filters")[
        asked.text and _text_field(asked.text),
        _choice("Status", "status", statuses, asked.status),
        fields,
        times,
        datalist("#times")[[option(value=ago) for ago in ("15m", "1h", "24h", "7d")]],
        _choice("Include", "scope", _SCOPES, asked.scope),
        _hide({name: query[name] for name in linked}),
        button["Show"],
        is_filtered and a(".button", href=listing_of(visit.namespace))["Clear"],
        chips and div(".actions.chips")[chips],
    ]


def _search_form(visit: Visit, asked: Filter) -> Element:
    """Return the search within the current filters. It is posted, so that no history or proxy's log gets the text."""
    return form(".filters", action=listing_of(visit.namespace), method="post", aria_label="Search of inputs")[
        _text_field(""), _hide(asked.query), button["Search"]
    ]


def _text_field(text: str) -> Element:
    field = input(name="text", value=text, placeholder="an e-mail address, an order number", autocomplete="off")
    return label(".wide")["Input contains", field]


def _hide(fields: Mapping[str, str]) -> list[Node]:
    return [input(type="hidden", name=name, value=value) for name, value in fields.items()]


def _show_reach(visit: Visit, asked: Filter, search: c.InputSearch) -> Element:
    """Return how far the search has looked, and the button that goes on."""
    sentence = format_search(search)
    remark = f"{sentence[0].upper()}{sentence[1:]}."
    if search.coded:
        remark += " To search coded inputs, use loom list with --search and --codec."
    older: Node = None
    if search.cursor is not None:
        older = [_hide({**asked.query, "text": asked.text, "cursor": search.cursor}), button["Search older executions"]]
    return form(".pager", action=listing_of(visit.namespace), method="post")[span(".quiet")[remark], older]


def _choice(text: str, name: str, words: dict[str, str], chosen: str) -> Element:
    options = [option(value=value, selected=value == chosen)[word] for value, word in words.items()]
    return label[text, select(name=name)[options]]


def _empty(visit: Visit, listing: Listing) -> Element:
    if listing.cursor:
        return show_empty("No match so far", "The search has stopped early. Older executions may match.")
    if listing.asked.query or listing.asked.cursor or listing.search:
        return show_empty("No matching executions")
    start = show_command(visit.commands.format("start", "WORKFLOW"))
    return show_empty("No executions yet", p["Start one, and it appears here."], start, icon="Executions")


def _pager(listing: Listing) -> Node:
    namespace = listing.namespace
    query = listing.asked.query
    return show_pager(
        {
            "Newest": listing.asked.cursor and listing_of(namespace, **query),
            "Older executions": listing.cursor and listing_of(namespace, **query, cursor=listing.cursor),
        }
    )


def _list_rows(listing: Listing, excerpts: Mapping[Incarnation, c.Excerpt]) -> Iterator[Element]:
    children: dict[Incarnation | None, list[Head]] = defaultdict(list)
    for child in listing.children:
        children[child.parent_incarnation].append(child)
    matches = index_matches(listing.search) if listing.search else {}
    for head, meta in listing.found:
        match = _show_match(matches[head.incarnation], listing.asked.text) if matches else None
        yield _row(head, meta, excerpts[head.incarnation], listing.now, name_of(head), match=match)
        own = children[head.incarnation]
        for child in own[: CHILDREN_MAX - 1]:
            yield _row(
                child, None, excerpts[child.incarnation], listing.now, name_child(child.parent_key or ""), "child"
            )
        if len(own) == CHILDREN_MAX:
            everyone = a(href=listing_of(head.namespace, parent=head.execution_id))["All children"]
            yield tr(".child", id=f"more-{int(head.incarnation)}")[td(colspan=len(COLUMNS))[everyone]]


def _row(
    head: Head,
    meta: Meta | None,
    excerpt: c.Excerpt,
    now: Instant,
    name: str,
    look: str | None = None,
    match: Node = None,
) -> Element:
    until = head.ended_at if head.ended_at is not None else now
    return tr(id=f"row-{int(head.incarnation)}", class_=look)[
        td[a(".name", href=address_of(head), title=head.execution_id)[name]],
        td[show_status("replaced" if head.rerun_as else head.display_status)],
        td(".nowrap")[
            a(".plain", href=workflow_of(head.namespace, head.workflow))[shorten(head.workflow, DETAIL_MAX)],
            head.code_version != "0" and span(".quiet")["@", head.code_version],
        ],
        td(".about")[
            _show_error(excerpt),
            div(".details")[_list_details(head, meta), match or show_input(excerpt)],
        ],
        td(".number.quiet")[show_time(head.created_at, now)],
        td(class_=["number", {"quiet": not head.ended}])[show_duration(max(0, until - head.created_at))],
    ]


def _list_details(head: Head, meta: Meta | None) -> Iterator[Node]:
    """Yield the failed items, the group, the tags, the status that the workflow has set, and the operators' note."""
    if head.tally and head.tally.failed and not head.rerun_as:
        yield show_status(format_failed(head.tally), "stopped" if head.tally.is_dismissed else "bad")
    if head.group:
        yield a(".tag", href=listing_of(head.namespace, group=head.group))["group ", shorten(head.group, DETAIL_MAX)]
    for tag in meta.tags[:3] if meta else ():
        yield a(".tag", href=listing_of(head.namespace, tag=tag))[shorten(tag, DETAIL_MAX)]
    if meta and meta.state:
        yield span(".quiet")[shorten(meta.state, DETAIL_MAX)]
    if head.note:
        yield span(".note")["Note: ", shorten(head.note, DETAIL_MAX)]


def _show_error(excerpt: c.Excerpt) -> Node:
    origin = excerpt.origin
    if origin is None:
        return None
    error = ": ".join(filter(None, (origin.error, origin.message)))
    return div(".error", title=format_origin(origin))[error]


def _show_match(match: str, text: str) -> Element:
    start, end = locate_span(match, text)
    return code(".match")[match[:start], mark[match[start:end]], match[end:]]


def show_input(excerpt: c.Excerpt) -> Node:
    """Return the beginning of the input, or None if the execution has no arguments."""
    if excerpt.is_coded:
        return span(".quiet")["coded input"]
    if excerpt.is_large:
        return span(".quiet")["large input"]
    if excerpt.beginning in _NO_INPUTS:
        return None
    return code(".input", title=excerpt.beginning)[excerpt.beginning]
