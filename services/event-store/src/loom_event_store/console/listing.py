"""The filters of the list of executions, as they stand in its address, and the search for their matches."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, dataclass, fields
from functools import partial

from loom.client.inputs import search_inputs
from loom.client.lists import read_page, split_workflow
from loom.errors import Invalid
from loom.ids import ExecutionId, Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.records import Meta
from loom.kernel.model.times import read_moment
from loom.stores.event_store import EventStore, iterate_pages

PAGE = 50
READS_MAX = 5  # calls to fill one page; then it stays short, and leads on
SHOWN = {"runnable": Status.RUNNING, "blocked": Status.PARKED}
STATUSES = (*SHOWN, *(status.value for status in Status))
CURRENT = tuple(status for status in Status if status not in (Status.CONTINUED, Status.DELETED))


@dataclass(frozen=True, slots=True, kw_only=True)
class Filter:
    """The filters that the reader chose. An empty text matches everything.

    `since` and `until` limit the time of the start. `parent` is an execution's id, `cause` that of a group of
    failures. `scope` is `roots`, or `all` with children and earlier runs. `text` is searched for in the inputs. It
    may be personal, so no address has it.
    """

    status: str = ""
    workflow: str = ""
    group: str = ""
    tag: str = ""
    prefix: str = ""
    since: str = ""
    until: str = ""
    parent: str = ""
    cause: str = ""
    scope: str = ""
    cursor: str = ""
    text: str = ""

    @classmethod
    def of(cls, query: Mapping[str, str], text: str = "") -> Filter:
        """Read the query of the address, or the fields of a search. Raises Invalid for an unknown status or scope."""
        given = {field.name: query.get(field.name, "").strip() for field in fields(cls)}
        asked = cls(**given | {"text": text})
        for name, known in (("status", STATUSES), ("scope", ("roots", "all"))):
            if getattr(asked, name) not in ("", *known):
                raise Invalid(f"the {name} in the address is unknown: use one of {', '.join(known)}")
        return asked

    @property
    def query(self) -> dict[str, str]:
        """The filters that are set, without the cursor and the text."""
        return {name: value for name, value in asdict(self).items() if value and name not in ("cursor", "text")}

    @property
    def is_roots(self) -> bool:
        """Whether only roots are listed. A search also finds children, unless `scope` says otherwise."""
        if self.scope == "roots":
            return True
        return not self.text and self.query.keys() <= {"since", "until"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Listing:
    """A page of the list, with some `children` of its executions. `cursor` leads to the next page, if there is one.

    `search` says how far a search of the inputs has looked.
    """

    namespace: Namespace
    asked: Filter
    now: Instant
    found: tuple[tuple[Head, Meta | None], ...]
    children: tuple[Head, ...]
    cursor: str | None
    search: c.InputSearch | None = None


async def read_listing(store: EventStore, namespace: Namespace, asked: Filter) -> Listing:
    """Return the newest executions that match. Raises Invalid if a filter is malformed, NotFound for its `parent`."""
    now = Instant((await store.ask(c.ReadStore())).now or 0)
    call = await _make_call(store, namespace, asked, now)
    found: list[tuple[Head, Meta | None]] = []
    if asked.text:
        search = await search_inputs(store, call, asked.text, cause=asked.cause or None, calls_max=READS_MAX)
        found += (item for item in zip(search.items, search.metas, strict=True) if _has_status(item[0], asked.status))
        return Listing(
            namespace=namespace,
            asked=asked,
            now=now,
            found=tuple(found),
            children=(),
            cursor=search.cursor,
            search=search,
        )
    children: list[Head] = []
    async for page in iterate_pages(partial(read_page, store, cause=asked.cause or None), call, READS_MAX):
        found += (item for item in zip(page.items, page.metas, strict=True) if _has_status(item[0], asked.status))
        children += page.children
        if len(found) >= PAGE:
            break
    return Listing(
        namespace=namespace, asked=asked, now=now, found=tuple(found), children=tuple(children), cursor=page.cursor
    )


async def _make_call(store: EventStore, namespace: Namespace, asked: Filter, now: Instant) -> c.ListExecutions:
    statuses: tuple[Status, ...] | None
    if asked.status:
        statuses = (SHOWN.get(asked.status) or Status(asked.status),)
    elif asked.scope == "all":
        statuses = None
    else:
        # Otherwise the earlier runs of one long chain would fill the page.
        statuses = CURRENT
    workflow = split_workflow(asked.workflow or None)
    since = read_moment(asked.since, now) if asked.since else None
    until = read_moment(asked.until, now) if asked.until else None
    parent = None
    if asked.parent:
        head = await store.ask(c.ReadHead(namespace=namespace, execution_id=ExecutionId(asked.parent)))
        parent = head.incarnation
    return c.ListExecutions(
        namespace=namespace,
        statuses=statuses,
        blocked=asked.status == "blocked",
        **workflow,
        group=asked.group or None,
        tags=(asked.tag,) if asked.tag else (),
        id_prefix=asked.prefix or None,
        started_since=since,
        started_before=until,
        parent=parent,
        roots=asked.is_roots,
        with_children=asked.is_roots or bool(asked.parent),
        cursor=asked.cursor or None,
        limit=PAGE,
    )


def _has_status(head: Head, status: str) -> bool:
    return not status or (head.rerun_as is None and status in (head.status, head.display_status))
