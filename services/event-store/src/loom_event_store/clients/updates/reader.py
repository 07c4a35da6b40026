"""The reads of the store for one stream."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import TypeVar

from loom.client.runs import Cursor, Page, Runs
from loom.client.values.storage import Values
from loom.errors import NotFound, UnsupportedValue
from loom.ids import ANY, ExecutionId, Namespace, SeenIncarnation
from loom.kernel import calls as c
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.large_values import read_reference
from loom.kernel.model.pages import PAGE_BYTES
from loom.kernel.model.raw_json import NULL, RawJson, split_members
from loom.kernel.model.routed_steps import read_route
from loom.kernel.rules.awaited import locate_unnamed
from loom.kernel.rules.fence import of_chain
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.capacity import Share
from loom_event_store.clients.updates import messages as m
from loom_event_store.clients.updates.pages import size_of_page, trim_page
from loom_event_store.clients.values import KeptCoded

PAGE_EVENTS = 200

A = TypeVar("A")


def may_have_more(page: Page) -> bool:
    """Return whether the next page may exist already. A log doesn't say whether it has all reports."""
    return not page.is_present or len(page.log.reports) >= PAGE_EVENTS or size_of_page(page) > PAGE_BYTES // 2


def _may_await_steps(head: Head) -> bool:
    """Return whether its park is for a routed step. One for many children names none of them."""
    return bool(locate_unnamed(head.waits)) or any(read_route(wait.id) for wait in head.waits)


class Reader:
    """Reads one execution, and takes turns with the readers of other streams."""

    def __init__(self, backend: Backend, namespace: Namespace, execution_id: ExecutionId) -> None:
        self._backend = backend
        self._namespace = namespace
        self._id = execution_id
        self._runs = Runs(self, namespace, execution_id)
        self._last_status: Status | None = None
        self.awaits_steps = False  # it is parked, but routed steps may report
        self._is_parked = False  # and the last page had all that there is

    async def ask(self, call: c.Call[A], /) -> A:
        """Make a query."""
        return await self._backend.capacity.read(self._backend.store, call)

    async def locate(self, after: Cursor | None, *, all_runs: bool) -> Cursor:
        """Return the first cursor of the stream. Raises NotFound, Deleted, or Gone if `after` is in another chain."""
        head = of_chain(await self._read_head(), after.chain if after else ANY)
        return after or (Cursor.before_chain(head) if all_runs else Cursor.before(head))

    async def read_page(self, cursor: Cursor) -> Page:
        """Return the next page. Most streams watch a parked execution, so first ask cheaply whether it has moved."""
        if self._is_parked and not self.awaits_steps:
            log = await self._read_last(ANY)
            if (log.incarnation, log.last_seq, log.status) == (cursor.incarnation, cursor.seq, Status.PARKED):
                return Page(cursor=cursor, log=log, is_newest=True)
        page = trim_page(await self._runs.read(cursor, limit=PAGE_EVENTS))
        self._is_parked = page.log.status is Status.PARKED and not may_have_more(page)
        return page

    async def read_status(self, page: Page) -> m.StatusMessage | None:
        """Return the status after a page. Return None if the page is in the past, or shows that nothing has changed."""
        if not page.is_present or not self._may_have_changed(page.log):
            return None
        status = self._last_status = page.log.status
        parked = await self._read_head() if status is Status.PARKED else None
        is_blocked = parked is not None and parked.display_status == "blocked"
        self.awaits_steps = parked is not None and _may_await_steps(parked)
        meta = await self.ask(c.ReadMeta(namespace=self._namespace, execution_id=self._id))
        value = split_members(meta.meta or NULL)["status"]
        return m.StatusMessage(run=page.cursor.run, status="blocked" if is_blocked else str(status), value=value)

    async def read_end(self, cursor: Cursor) -> Event:
        """Return the terminal event of the run that has ended at this cursor."""
        end = (await self._read_last(cursor.incarnation)).end
        assert end is not None
        return end

    async def resolve(self, message: m.Message, share: Share) -> m.Message:
        """Return the message with its large value in place of the reference. `share` takes the memory for it."""
        match message:
            case m.StepMessage(result=RawJson() as result):
                return replace(message, result=await self._read_value(result, share))
            case m.EmitMessage():
                return replace(message, payload=await self._read_value(message.payload, share))
        return message

    async def _read_value(self, stored: RawJson, share: Share) -> RawJson:
        """Keep a reference to nothing, an object or binary data, because no reader could get past an error."""
        reference = read_reference(stored)
        if reference is not None and reference.size <= self._backend.limits.value_bytes:
            share.take(reference.size)
            with suppress(NotFound, UnicodeDecodeError, UnsupportedValue):
                return await Values(self.ask, self._namespace, KeptCoded()).read(stored)
        return stored

    def _may_have_changed(self, log: c.Log) -> bool:
        """Only an owner changes the status without an event. While its reports flow, a later look is enough."""
        return bool(log.events) or log.status != self._last_status or (log.status is Status.RUNNING and not log.reports)

    async def _read_last(self, incarnation: SeenIncarnation) -> c.Log:
        """Return the state of the log without its events, but with its end if it has one."""
        return await self.ask(
            c.ReadEvents(namespace=self._namespace, execution_id=self._id, incarnation=incarnation, from_seq=c.END)
        )

    async def _read_head(self) -> Head:
        return await self.ask(c.ReadHead(namespace=self._namespace, execution_id=self._id))
