"""One stream: when the store is read, and what is sent."""

from __future__ import annotations

import asyncio
from collections.abc import Collection
from dataclasses import dataclass
from random import uniform

from loom.client.runs import Cursor, Page
from loom.errors import LoomError, NotFound
from loom.kernel.model.heads import Status
from loom_event_store.api.streams import STREAM_S
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.capacity import SMALL_BYTES, Share
from loom_event_store.clients.client_request import ClientRequest
from loom_event_store.clients.results import describe_end
from loom_event_store.clients.updates import messages as m
from loom_event_store.clients.updates.connection import Connection
from loom_event_store.clients.updates.pages import list_messages, size_of_page
from loom_event_store.clients.updates.reader import Reader, may_have_more
from loom_event_store.polls.long_polls import LOOK_AGAIN_S
from loom_servicekit.http.problems import problem_of

GAP_S = 0.05  # between two reads, so that a step that reports all the time costs each stream 20 reads a second
IDLE_S = 30.0  # between the reads of an execution that is parked or doesn't exist, because a hint announces its work


@dataclass(frozen=True, slots=True, kw_only=True)
class Options:
    """The options of a stream. `after`: the cursor that its reader has reached. `unwanted`: the types to leave out."""

    after: Cursor | None
    all_runs: bool
    wait_for_start: bool
    unwanted: Collection[str]
    wait_s: float


class Feed:
    """Sends the updates of one execution over one connection.

    It keeps one page at a time, and reads the next when that one is sent. So a slow reader needs no queue.
    """

    def __init__(self, backend: Backend, request: ClientRequest, options: Options) -> None:
        self._backend = backend
        self._request = request
        self._options = options
        self._reader = Reader(backend, request.namespace, request.execution_id)
        self._cursor: Cursor | None = None  # until the execution is found
        self._sent_cursor = options.after
        self._sent_status: m.StatusMessage | None = None
        self._changed = asyncio.Event()

    async def locate(self) -> None:
        """Find the execution. Raises NotFound unless the stream may wait for it, and Deleted or Gone."""
        try:
            self._cursor = await self._reader.locate(self._options.after, all_runs=self._options.all_runs)
        except NotFound:
            if self._options.after or not self._options.wait_for_start:
                raise

    async def fill(self, connection: Connection) -> None:
        """Send messages until the execution ends, the time is over or the service stops. An error ends them, too."""
        name = self._request.namespace, self._request.execution_id
        try:
            with Share(self._backend.capacity.streams) as share:
                share.take(1)
                with self._backend.polls.watch_changes(*name, lambda _: self._changed.set()):
                    await self._follow(connection)
        except LoomError as error:
            await connection.add(m.format_message("problem", problem_of(error, self._request.http.path)))

    async def _follow(self, connection: Connection) -> None:
        """Read after each hint, after each write in this process, and from time to time.

        A running execution may write to other replicas, which send no hint. So it is read again soon after a change,
        and then less and less often.
        """
        clock = asyncio.get_running_loop().time
        latest = clock() + STREAM_S * uniform(0.8, 1)  # so that streams which began together don't end together
        deadline, interval_s = min(latest, clock() + self._options.wait_s), GAP_S
        while not self._backend.polls.stopping and clock() < latest:
            self._changed.clear()
            before, page = self._cursor, await self._send_next_page(connection)
            if page and page.is_last:
                return
            if page and may_have_more(page):
                continue
            if clock() >= deadline:
                return
            interval_s = min(2 * (interval_s if self._cursor == before else GAP_S), LOOK_AGAIN_S)
            is_idle = page is None or (page.log.status is Status.PARKED and not self._reader.awaits_steps)
            until, page = min(deadline, clock() + (IDLE_S if is_idle else interval_s)), None  # free it during the wait
            await asyncio.sleep(GAP_S)
            await connection.wait_for(self._changed, until)

    async def _send_next_page(self, connection: Connection) -> Page | None:
        """Return the page that was sent, or None if the execution doesn't exist yet."""
        if self._cursor is None:
            await self.locate()
        if self._cursor is None:
            await connection.flush()
            return None
        page = await self._reader.read_page(self._cursor)
        with Share(self._backend.capacity.memory) as share:
            if (size := size_of_page(page)) > SMALL_BYTES:
                share.take(size)
            status = await self._reader.read_status(page)
            for message, cursor in list_messages(page):
                await self._send(connection, message, cursor)
            if status is not None and status != self._sent_status:
                await self._send(connection, status, page.end)
            await (self._send_end if page.is_last else self._send_cursor)(connection, page.end)
            await connection.flush()
        self._cursor, self._sent_status = page.end, status or self._sent_status
        return page

    async def _send(self, connection: Connection, message: m.Message, cursor: Cursor) -> None:
        if (name := m.type_of(type(message))) not in self._options.unwanted:
            with Share(self._backend.capacity.memory) as share:
                message = await self._reader.resolve(message, share)
                await connection.add(m.format_message(name, message, m.format_id(cursor)))
            self._sent_cursor = cursor

    async def _send_cursor(self, connection: Connection, cursor: Cursor) -> None:
        """Send an id without a message, so that the next connection doesn't read the same events again."""
        if cursor != self._sent_cursor:
            await connection.add(f"id: {m.format_id(cursor)}\n\n".encode())
            self._sent_cursor = cursor

    async def _send_end(self, connection: Connection, cursor: Cursor) -> None:
        end = await self._reader.read_end(cursor)
        document = await describe_end(self._backend, self._request, self._request.execution_id, end)
        await connection.add(m.format_message("end", document, m.LAST_ID))
