"""The runs of an execution that continues as new or is rerun, read in order as if they had one log."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import suppress
from dataclasses import dataclass, replace

from loom.client.event_logs import INTERVAL_CAP_S, INTERVAL_S, PAGE, POLL_WAIT_MS, read_next_run, read_other_run
from loom.errors import Contended, ExecutionGone, Gone, NotFound
from loom.ids import Chain, ExecutionId, ExecutionRef, Incarnation, Namespace, Sequence
from loom.kernel import calls as c
from loom.kernel.model import payloads
from loom.kernel.model.events import Event, EventKind, read_next, read_start
from loom.kernel.model.heads import ENDED, Head, Status
from loom.kernel.store.digests import ended_link_id
from loom.stores.event_store import EventStore, iterate_pages

_MAY_BE_KEPT = (EventKind.STEP_STARTED, EventKind.STEP_COMPLETED, EventKind.CHILD_STARTED)


@dataclass(frozen=True, slots=True, kw_only=True)
class Cursor:
    """The cursor of a reader in a chain. It has the events of this run up to `seq`, and its reports up to `report`."""

    chain: Chain
    run: int  # from 1; the head calls it `link`
    incarnation: Incarnation
    seq: int = 0
    report: int = 0
    has_original: bool = False  # this run is a rerun, and the reader has all events of the run that it replaced

    @classmethod
    def before(cls, head: Head) -> Cursor:
        """Return the cursor before the first event of this run."""
        return cls(chain=head.chain, run=head.link, incarnation=head.incarnation)

    @classmethod
    def before_chain(cls, head: Head) -> Cursor:
        """Return the cursor before the first run of the chain. An ended run, named by its own id, stands alone."""
        if head.status is Status.CONTINUED or head.rerun_as is not None:
            return cls.before(head)
        return cls(chain=head.chain, run=1, incarnation=Incarnation(head.chain))


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    """A part of one run's log, which follows `cursor`. `is_newest`: no later run of its chain exists.

    `repeated`: the sequences of the events that the reader already has from the run before a rerun.
    `skipped`: the runs before this one that were deleted before the reader had them.
    """

    cursor: Cursor
    log: c.Log
    is_newest: bool
    repeated: frozenset[int] = frozenset()
    skipped: range = range(0)

    @property
    def news(self) -> list[Event]:
        """The events that the reader doesn't have yet."""
        return [event for event in self.log.events if event.seq not in self.repeated]

    @property
    def is_present(self) -> bool:
        """Whether the page reaches the last event that the execution has so far."""
        return self.is_newest and self._is_whole

    @property
    def is_last(self) -> bool:
        """Whether the execution has ended, and no page follows."""
        return self.is_present and self.log.status in ENDED

    @property
    def end(self) -> Cursor:
        """The cursor that the next page follows."""
        for event in self.log.events if self._is_whole and not self.is_newest else ():
            if event.kind == EventKind.EXECUTION_CONTINUED:
                incarnation = read_next(event).incarnation
                return Cursor(chain=self.cursor.chain, run=self.cursor.run + 1, incarnation=incarnation)
        report = self.log.reports[-1].number if self.log.reports else self.cursor.report
        return replace(self.cursor, seq=self._last_seq, report=report)

    @property
    def _is_whole(self) -> bool:
        return self._last_seq >= self.log.last_seq

    @property
    def _last_seq(self) -> int:
        return self.log.events[-1].seq if self.log.events else self.cursor.seq


class Runs:
    """Reads the runs under one id. With `skips`, a reader leaves a run as soon as a newer one exists.

    Reads raise NotFound or Deleted if the id has no execution any more, and Gone if it was deleted and
    belongs to another chain.
    """

    def __init__(
        self, store: EventStore, namespace: Namespace, execution_id: ExecutionId, *, skips: bool = False
    ) -> None:
        self._store = store
        self._namespace = namespace
        self._id = execution_id
        self._skips = skips
        self._origin: tuple[Incarnation, payloads.Origin | None] | None = None

    async def await_start(self) -> None:
        """Wait until an execution has the id."""
        call = c.ReadEvents(namespace=self._namespace, execution_id=self._id, limit=1, wait_ms=POLL_WAIT_MS)
        while True:
            with suppress(Contended):
                if (await self._store.ask(call)).status is not None:
                    return
            await asyncio.sleep(INTERVAL_CAP_S)

    async def follow(self, cursor: Cursor) -> AsyncIterator[Page]:
        """Yield each page after `cursor` as soon as there is one, until the execution has ended."""
        while True:
            try:
                page = await self.read(cursor, wait_ms=POLL_WAIT_MS)
            except Contended:
                await asyncio.sleep(INTERVAL_CAP_S)
                continue
            yield page
            if page.is_last:
                return
            if page.end == cursor:
                await asyncio.sleep(INTERVAL_S)
            cursor = page.end

    async def read_up_to(self, head: Head) -> AsyncIterator[Page]:
        """Yield the pages of the head's chain, from its first run to the head's last event."""
        cursor = Cursor.before_chain(head)
        while (cursor.run, cursor.seq) < (head.link, head.last_seq):
            page = await self.read(cursor)
            yield page
            cursor = page.end

    async def read(self, cursor: Cursor, *, limit: int = PAGE, wait_ms: int = 0) -> Page:
        """Return the page after `cursor`. If that run was deleted, begin the next one that is kept."""
        skipped = range(0)
        while True:
            with suppress(Gone):
                return await self._make_page(self._id, cursor, limit, wait_ms, skipped)
            if not self._skips:
                with suppress(ExecutionGone, NotFound):
                    # The id names a later run by now. The reader must first get the rest of this one.
                    page = await self._make_page(ended_link_id(self._ref(cursor)), cursor, limit, 0, skipped)
                    if page.log.events:
                        return page
                    if rerun := await self._locate_rerun(cursor):
                        cursor = rerun
                        continue
            try:
                after = await self._locate_run_after(cursor)
            except Gone:
                # Another chain has taken the id, and its events are not those that the reader follows.
                last = await read_other_run(self._store, self._ref(cursor))
                if last.incarnation == cursor.incarnation:
                    return replace(await self._make_page(last.execution_id, cursor, limit, 0, skipped), is_newest=True)
                after = Cursor.before(last)
            cursor, skipped = after, range(skipped.start or cursor.run, after.run)

    async def _make_page(self, run_id: ExecutionId, cursor: Cursor, limit: int, wait_ms: int, skipped: range) -> Page:
        log = await self._read_log(run_id, cursor, limit, wait_ms)
        origin = await self._read_origin(run_id, cursor) if cursor.has_original and log.events else None
        repeated = frozenset(event.seq for event in log.events if origin and _is_repeated(event, origin))
        return Page(cursor=cursor, log=log, is_newest=run_id == self._id, repeated=repeated, skipped=skipped)

    async def _read_origin(self, run_id: ExecutionId, cursor: Cursor) -> payloads.Origin | None:
        if self._origin is None or self._origin[0] != cursor.incarnation:
            first = (await self._read_log(run_id, replace(cursor, seq=0), 1)).events[0]
            self._origin = cursor.incarnation, read_start(first).get("rerun")
        return self._origin[1]

    async def _locate_rerun(self, cursor: Cursor) -> Cursor | None:
        """Return the cursor before the run that has replaced this one, or None if this one has continued."""
        head = await self._store.ask(
            c.ReadHead(namespace=self._namespace, execution_id=ended_link_id(self._ref(cursor)))
        )
        if head.rerun_as is None:
            return None
        return Cursor(chain=cursor.chain, run=cursor.run + 1, incarnation=head.rerun_as, has_original=True)

    async def _read_log(self, execution_id: ExecutionId, cursor: Cursor, limit: int, wait_ms: int = 0) -> c.Log:
        call = c.ReadEvents(
            namespace=self._namespace,
            execution_id=execution_id,
            incarnation=cursor.incarnation,
            from_seq=Sequence(cursor.seq + 1),
            after_report=cursor.report,
            limit=limit,
            wait_ms=wait_ms,
        )
        log = await self._store.ask(call)
        if log.status is None:
            raise NotFound(f"no execution has the id {execution_id} any more", execution_id=execution_id)
        return log

    async def _locate_run_after(self, cursor: Cursor) -> Cursor:
        """Search for the next run. Only the log of a run names the next one, and it may have been deleted."""
        found = await read_next_run(self._store, self._ref(cursor), cursor.chain)
        if not self._skips:
            async for head in self._list_runs():
                if head.ended and head.chain == cursor.chain and cursor.run < head.link < found.link:
                    found = head
        return Cursor.before(found)

    async def _list_runs(self) -> AsyncIterator[Head]:
        """Yield all runs whose ids begin with this one. A filter by status would hide those that were rerun."""
        call = c.ListExecutions(namespace=self._namespace, id_prefix=f"{self._id}~", limit=PAGE)
        async for page in iterate_pages(self._store.ask, call):
            for head in page.items:
                yield head

    def _ref(self, cursor: Cursor) -> ExecutionRef:
        return ExecutionRef(namespace=self._namespace, execution_id=self._id, incarnation=cursor.incarnation)


def _is_repeated(event: Event, origin: payloads.Origin) -> bool:
    """Return whether a rerun has the event from the old run: in its copy of the log, or as an outcome that it kept."""
    if event.seq <= origin["copied"]:
        return event.seq not in origin.get("news", ())
    if event.kind in _MAY_BE_KEPT and '"kept":' in event.payload:
        form: payloads.StepCompleted | payloads.ChildStarted | None = event.payload.parse()
        return isinstance(form, dict) and form.get("kept") is not None
    return event.kind == EventKind.EXECUTION_KEPT
