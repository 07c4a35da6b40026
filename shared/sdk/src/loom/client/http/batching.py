"""Requests that are made at the same time travel as one, because a request costs more than the call in it."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Sequence
from dataclasses import dataclass
from functools import partial
from weakref import WeakKeyDictionary

import aiohttp
from pydantic import TypeAdapter, ValidationError

from loom.client.http.pool import Connections, read_response
from loom.client.http.transport import HungUp, NoResponse, Request, Response
from loom.kernel.model.raw_json import encode
from loom.wire.batches import BATCH_CALLS, BATCH_PATH, BatchedCall, BatchedResponse, CallBatch
from loom.wire.codec import FAIL_FAST_HEADER, RELAYED_HEADER, SHARD_HEADER, VERSION_HEADER, VIA_HEADER

IN_FLIGHT_MAX = 4
"""While this many requests are without a response, others wait for one, to travel together."""
PATIENCE_S = 0.005
"""The longest time that they wait."""
BYTES_MAX = 24 << 10
"""The longest body, and the sum of those that travel together. Encoding may double it, and services let requests of up
to 64 KiB pass larger ones."""
ALONE_S = 60.0
"""Requests travel alone for this long after a batch has met no route. A proxy may only pass on other paths."""

_COMMON_HEADERS = frozenset(
    {"Authorization", "Content-Type", VERSION_HEADER, VIA_HEADER, SHARD_HEADER, RELAYED_HEADER, FAIL_FAST_HEADER}
)
_RESPONSE = TypeAdapter(BatchedResponse)


class BatchingTransport:
    """A `Transport` that combines requests to the server at `url`, if they may share.

    A request leaves at once, together with all others that are made in the same pass of the event loop. Only while
    `IN_FLIGHT_MAX` requests are without a response does it wait, `PATIENCE_S` at most. So the busier the client, the
    more requests travel together.
    """

    def __init__(self, url: str, connections: Connections) -> None:
        self._connections = connections
        self._open_group = partial(_Batcher, url, connections)
        self._batchers: WeakKeyDictionary[asyncio.AbstractEventLoop, defaultdict[object, _Batcher]] = (
            WeakKeyDictionary()
        )

    async def send(self, request: Request) -> Response:
        if not request.may_share or len(request.body or b"") > BYTES_MAX:
            return await self._connections.send(request)
        loop = asyncio.get_running_loop()
        groups = self._batchers.get(loop) or self._batchers.setdefault(loop, defaultdict(self._open_group))
        return await groups[request.timeout_s, RELAYED_HEADER in request.headers].send(request)

    async def close(self) -> None:
        await self._connections.close()


@dataclass(slots=True)
class _Passenger:
    """A request that travels with others, and its response."""

    request: Request
    response: asyncio.Future[Response]

    def arrive(self, response: Response) -> None:
        if not self.response.done():  # its caller may have been cancelled
            self.response.set_result(response)

    def fail(self, error: Exception) -> None:
        """Raise the error for the caller, unless the response has arrived."""
        if not self.response.done():
            self.response.set_exception(error)


class _Batcher:
    """Requests that can travel together: they have the same timeout, and all or none are relayed."""

    def __init__(self, url: str, connections: Connections) -> None:
        self._url = url
        self._connections = connections
        self._waiting: list[_Passenger] = []
        self._departure: asyncio.Handle | None = None
        self._batches: dict[asyncio.Task[None], Sequence[_Passenger]] = {}  # those under way
        self._in_flight: set[asyncio.Task[None]] = set()  # those without a response
        self._alone_until = 0.0

    async def send(self, request: Request) -> Response:
        loop = asyncio.get_running_loop()
        if loop.time() < self._alone_until:
            return await self._connections.send(request)
        passenger = _Passenger(request, loop.create_future())
        self._waiting.append(passenger)
        if self._departure is None:
            is_free = len(self._in_flight) < IN_FLIGHT_MAX
            self._departure = loop.call_soon(self._depart) if is_free else loop.call_later(PATIENCE_S, self._depart)
        try:
            return await passenger.response
        except asyncio.CancelledError:
            self._hang_up()
            raise

    def _hang_up(self) -> None:
        """Close the connections on which nobody waits for a response any more. The service then ends open polls."""
        for task, batch in self._batches.items():
            if all(passenger.response.done() for passenger in batch):
                task.cancel()

    def _depart(self) -> None:
        """Send all that wait."""
        if self._departure is not None:
            self._departure.cancel()
            self._departure = None
        while self._waiting:
            self._send_off(self._take_batch())

    def _take_batch(self) -> Sequence[_Passenger]:
        """Return the next requests with the same API key, which may have changed."""
        size = count = 0
        key = self._waiting[0].request.headers.get("Authorization")
        for passenger in self._waiting[:BATCH_CALLS]:
            size += len(passenger.request.body or b"")
            if count and (size > BYTES_MAX or passenger.request.headers.get("Authorization") != key):
                break
            count += 1
        batch, self._waiting = self._waiting[:count], self._waiting[count:]
        return batch

    def _send_off(self, batch: Sequence[_Passenger]) -> None:
        task = asyncio.create_task(self._travel(batch))
        self._batches[task] = batch
        self._in_flight.add(task)
        task.add_done_callback(self._batches.pop)
        task.add_done_callback(self._track_response)

    def _track_response(self, task: asyncio.Task[None] | None) -> None:
        if task in self._in_flight:
            self._in_flight.discard(task)
            self._depart()

    async def _travel(self, batch: Sequence[_Passenger]) -> None:
        try:
            if len(batch) > 1:
                await self._travel_together(batch)
            else:
                batch[0].arrive(await self._connections.send(batch[0].request))
        except Exception as error:  # whatever it is, nobody may wait for ever
            for passenger in batch:
                passenger.fail(error)

    async def _travel_together(self, batch: Sequence[_Passenger]) -> None:
        """Pass on each response when it arrives.

        A status of 4xx refuses the batch as such, so each request is sent alone. Any other, such as 503, each caller
        gets as its own response: it knows whether its request may be sent again, and when.
        """
        async with self._connections.open(self._combine([passenger.request for passenger in batch])) as response:
            if response.status == 200:
                await self._receive(batch, response.content.iter_any())
                return
            refusal = await read_response(response)
        if refusal.status == 429 or not 400 <= refusal.status < 500:
            for passenger in batch:
                passenger.arrive(refusal)
            return
        if refusal.status in (404, 405):
            self._alone_until = asyncio.get_running_loop().time() + ALONE_S
        for passenger in batch:
            self._send_off([passenger])

    async def _receive(self, batch: Sequence[_Passenger], chunks: AsyncIterator[bytes]) -> None:
        task = asyncio.current_task()

        def pass_on(line: BatchedResponse) -> None:
            batch[line.call].arrive(Response(line.status, line.body.encode()))
            self._track_response(task)

        await read_lines(chunks, pass_on)
        if not all(passenger.response.done() for passenger in batch):
            raise HungUp("the server closed the connection without a response")

    def _combine(self, requests: Sequence[Request]) -> Request:
        """Return the batch of these requests."""
        calls = tuple(
            BatchedCall(
                method=request.method,
                path=request.url.removeprefix(self._url),
                headers={name: value for name, value in request.headers.items() if name not in _COMMON_HEADERS},
                body=(request.body or b"").decode(),
            )
            for request in requests
        )
        first = requests[0]
        headers = {name: value for name, value in first.headers.items() if name in _COMMON_HEADERS}
        return Request(
            method="POST",
            url=self._url + BATCH_PATH,
            headers={**headers, "Content-Type": "application/json"},
            body=encode(CallBatch(calls=calls)).encode(),
            timeout_s=first.timeout_s,
            stays_open=first.stays_open,
        )


async def read_lines(chunks: AsyncIterator[bytes], on_line: Callable[[BatchedResponse], None]) -> None:
    """Pass on each line of a response to several calls, until it ends or breaks off.

    Raises NoResponse if a line is invalid, or if `on_line` raises IndexError because there is no such call.
    """
    rest = b""
    try:
        async for chunk in chunks:
            *lines, rest = (rest + chunk).split(b"\n")
            for line in map(_RESPONSE.validator.validate_json, lines):
                on_line(line)
    except (ValidationError, IndexError) as error:
        raise NoResponse("the response is not one to a batch of calls") from error
    except aiohttp.ClientPayloadError:
        pass  # the server was killed
