"""The route on which one request waits for the ends of many executions."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import AsyncGenerator
from contextlib import aclosing, suppress
from dataclasses import replace
from typing import Any

from starlette.responses import StreamingResponse
from starlette.types import Receive, Scope, Send

from loom.errors import Busy, Invalid, LoomError
from loom.kernel import calls as c
from loom.kernel.model.raw_json import encode
from loom.kernel.store.validation import check_wellformed
from loom.stores.event_store import EventStore, is_enough
from loom.wire.batches import BatchedResponse
from loom.wire.results import ENDS, ENDS_MAX, Awaited, ReadEnds
from loom_event_store.polls.long_polls import OPEN_S, LongPolls
from loom_servicekit.api.batches import LINE_RESPONSES, LINES
from loom_servicekit.api.routes import Request, Route, route_of
from loom_servicekit.api.schemas import LIMITS, operation, schema_of, schemas_of
from loom_servicekit.http.bodies import free_room
from loom_servicekit.http.headers import STREAM_HEADERS
from loom_servicekit.http.memory_budget import MemoryBudget
from loom_servicekit.http.problems import problem_of, problem_response

ROOM_BYTES = 64 << 20
"""The memory of all these requests. It is their own, so that they leave that for bodies to the polls of workers."""
ITEM_BYTES = 1_200  # what an awaited execution needs besides its part of the body
READS = 16  # of one request at a time, so that other calls don't wait behind a thousand


def ends_route(store: EventStore, polls: LongPolls, *, tag: str) -> Route:
    """Return the route."""
    room = MemoryBudget(ROOM_BYTES)

    async def act(call: ReadEnds, request: Request) -> StreamingResponse:
        check_wellformed(call, LIMITS)
        if not 0 < len(call.items) <= ENDS_MAX:
            raise Invalid(f"items: send 1 to {ENDS_MAX}")
        lines = _Watch(call, store, request.path).send_lines(polls)
        return _Response(lines, room, len(request.body) + ITEM_BYTES * len(call.items))

    return replace(route_of(ENDS, act, tag=tag), describe=lambda: {"tags": [tag], **operation(ENDS), **_describe()})


class _Watch:
    """The executions of one request. Each is read at first, and again whenever it may have ended."""

    def __init__(self, call: ReadEnds, store: EventStore, path: str) -> None:
        self._call = call
        self._store = store
        self._path = path
        self._numbers: defaultdict[str, list[int]] = defaultdict(list)  # of the items, by execution
        for number, item in enumerate(call.items):
            self._numbers[item.execution_id].append(number)
        self._open: dict[int, str] = dict.fromkeys(range(len(call.items)), "")  # with the line if it doesn't end
        self._due = dict.fromkeys(self._open)  # to be read, from the last to the first
        self._changed = asyncio.Event()
        self._clock = asyncio.get_running_loop().time
        self._deadline = self._clock() + min(call.wait_ms / 1000, OPEN_S)

    async def send_lines(self, polls: LongPolls) -> AsyncGenerator[str]:
        """Yield the lines of those that end. After `wait_ms`, or when the service stops, yield all others."""
        with polls.watch_ends(self._call.namespace, self._numbers, self._notify):
            while self._open and (self._due or not (self._is_over() or polls.stopping)):
                if not self._due:
                    await self._wait()
                elif lines := await self._read_some():
                    yield lines
        yield "".join(self._open.values())

    def _notify(self, execution_id: str) -> None:
        for number in self._numbers[execution_id]:  # before those that only wait for their first read
            self._due.pop(number, None)
            self._due[number] = None
        self._changed.set()

    def _is_over(self) -> bool:
        return self._clock() >= self._deadline

    async def _wait(self) -> None:
        self._changed.clear()
        with suppress(TimeoutError):
            async with asyncio.timeout_at(self._deadline):
                await self._changed.wait()

    async def _read_some(self) -> str:
        numbers = [self._due.popitem()[0] for _ in range(min(READS, len(self._due)))]
        return "".join(await asyncio.gather(*(self._read(number) for number in numbers if number in self._open)))

    async def _read(self, number: int) -> str:
        """Return the item's line if it is final, else an empty text."""
        item = self._call.items[number]
        call = c.ReadEvents(
            namespace=self._call.namespace, execution_id=item.execution_id, incarnation=item.incarnation, from_seq=c.END
        )
        try:
            log = await self._store.ask(call)
            status, body, is_final = 200, encode(log), is_enough(log) or self._is_over()
        except LoomError as error:
            status, body, is_final = error.status, problem_of(error, self._path), True
        self._open[number] = encode(BatchedResponse(call=number, status=status, body=str(body))) + "\n"
        return self._open.pop(number) if is_final else ""


class _Response(StreamingResponse):
    """The lines, if there is room for `size` bytes while they are sent. Otherwise the response is `busy`."""

    def __init__(self, lines: AsyncGenerator[str], room: MemoryBudget, size: int) -> None:
        super().__init__(lines, headers=STREAM_HEADERS, media_type=LINES)
        self._lines = lines
        self._room = room
        self._size = size

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if not self._room.take_if_free(self._size):
            refusal = Busy("callers wait for too many executions at this event store: try again, or add a replica")
            return await problem_response(refusal, scope["path"])(scope, receive, send)
        try:
            free_room(scope)
            async with aclosing(self._lines):
                await super().__call__(scope, receive, send)
        finally:
            self._room.free(self._size)


def _describe() -> dict[str, Any]:
    """Return the body and the responses for OpenAPI. The document only has components for the table of paths."""
    body = schemas_of([ENDS])[ReadEnds.__name__]
    items = {**body["properties"]["items"], "items": schema_of(Awaited), "minItems": 1, "maxItems": ENDS_MAX}
    schema = {**body, "properties": {**body["properties"], "items": items}}
    content = {"application/json": {"schema": schema}}
    return {"requestBody": {"required": True, "content": content}, "responses": LINE_RESPONSES}
