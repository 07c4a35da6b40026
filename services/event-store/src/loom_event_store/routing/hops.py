"""Requests to another shard, and their responses or streams on the way back."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager

import aiohttp
from starlette.responses import Response, StreamingResponse

from loom.client.http import pool, transport
from loom.client.http.connection import SWEEP_MS, error_of
from loom.errors import Busy, Invalid, StoreUnavailable
from loom.stores.event_store import IN_DOUBT, add_doubt
from loom.wire.codec import SHARD_HEADER, VIA_HEADER
from loom_servicekit.api.routes import Request
from loom_servicekit.http.hang_ups import wait_for_hang_up
from loom_servicekit.http.headers import Headers, read_header
from loom_servicekit.http.long_responses import PiecewiseResponse
from loom_servicekit.http.memory_budget import MemoryBudget
from loom_servicekit.http.origins import is_own_origin
from loom_servicekit.http.problems import problem_response

ROOM_BYTES = 128 << 20
"""For the requests to one shard that may wait, and again for the others. Neither takes room from this shard's calls."""
REQUEST_BYTES = 8 << 10  # what a request counts besides its body
SILENCE_S = 30.0  # a stream ends if its shard sends nothing for this long, or if its reader takes nothing

VIA = VIA_HEADER.lower().encode()
KEYS = frozenset({b"authorization", b"cookie"})

_OF_CONNECTION = frozenset(
    b"connection keep-alive te trailer transfer-encoding upgrade expect content-length accept-encoding".split()
)
_NOT_SENT = _OF_CONNECTION | {b"host", b"origin", b"sec-fetch-site", b"proxy-authorization"}
_NOT_RETURNED = _OF_CONNECTION | {b"content-encoding", b"server", b"date", b"loom-version"}
_STREAMS = ("text/event-stream", "application/x-ndjson")


class Peer:
    """The connections to the event store of another shard."""

    def __init__(self, name: str, url: str) -> None:
        self.name = name
        self.url = url.rstrip("/")
        self._connections = pool.Connections()
        self._rooms = {may_wait: MemoryBudget(ROOM_BYTES) for may_wait in (False, True)}
        self._is_stopping = False

    async def stop(self) -> None:
        """Close the connections whenever no request is under way. A process that stops still gets a few."""
        self._is_stopping = True
        if not any(room.used_bytes for room in self._rooms.values()):
            idle, self._connections = self._connections, pool.Connections()
            await idle.close()

    @asynccontextmanager
    async def open(
        self,
        method: str,
        target: str,
        headers: Mapping[str, str],
        body: bytes | None,
        *,
        timeout_s: float,
        may_wait: bool = False,
    ) -> AsyncIterator[aiohttp.ClientResponse]:
        """Send a request once, and yield its response. Raises Busy, Invalid, or StoreUnavailable with its cause."""
        room, size = self._rooms[may_wait], REQUEST_BYTES + len(body or b"")
        if not room.take_if_free(size):
            raise Busy(f"too many requests wait for the shard {self.name}: try again, or use its own URL")
        headers = {**headers, SHARD_HEADER.lower(): self.name}
        request = transport.Request(  # `stays_open`, because the room limits the connections
            method=method, url=self.url + target, headers=headers, body=body, timeout_s=timeout_s, stays_open=True
        )
        try:
            async with self._connections.open(request) as response:
                yield response
        except transport.NoResponse as error:
            raise StoreUnavailable(f"the shard {self.name} doesn't respond: {error}", shard=self.name) from error
        except ValueError as error:
            raise Invalid(f"the request can't be forwarded to the shard {self.name}: {error}") from error
        finally:
            room.free(size)
            if self._is_stopping:
                await self.stop()

    async def fetch(
        self, method: str, target: str, headers: Mapping[str, str], body: bytes | None, timeout_s: float
    ) -> bytes:
        """Return the body of a successful response, or raise the error."""
        async with self.open(method, target, headers, body, timeout_s=timeout_s) as response:
            if response.status >= 300:
                raise error_of(response.status, await response.read())
            return await response.read()


class Hop:
    """One forwarded request. Its connection closes when the caller hangs up, so that no claim outlives its worker.

    `task` ends with the response, or with the end of its stream. Cancel it to end either early.
    """

    def __init__(self, peer: Peer, request: Request, headers: Mapping[str, str], *, may_wait: bool) -> None:
        self._peer = peer
        self._request = request
        self._response: asyncio.Future[Response] = asyncio.get_running_loop().create_future()
        self._chunks: asyncio.Queue[bytes] = asyncio.Queue()  # an empty one is the end
        self._hang_up = asyncio.create_task(wait_for_hang_up(request.receive))
        self.task = asyncio.create_task(self._travel({**_copy_headers(request.headers), **headers}, may_wait))
        self._hang_up.add_done_callback(lambda _: self.task.cancel())
        self.task.add_done_callback(self._end)

    async def respond(self) -> Response:
        """Return the other shard's response. Raises the errors of `Peer.open`."""
        try:
            return await self._response
        except asyncio.CancelledError:
            self.task.cancel()
            raise
        except StoreUnavailable as error:
            is_unsent = isinstance(error.__cause__, transport.Unreachable)
            if self.task.cancelled() or is_unsent or self._request.method == "GET":
                raise
            if read_header(self._request.headers, b"idempotency-key") is not None:
                raise add_doubt(error) from error.__cause__
            return respond_in_doubt(error, self._request, 500)  # after a 503, clients would send it again

    async def _travel(self, headers: Mapping[str, str], may_wait: bool) -> None:
        request = self._request
        target = (request.raw_path + b"?" + request.query if request.query else request.raw_path).decode("latin-1")
        async with self._peer.open(  # the caller's own timeout ends it sooner
            request.method, target, headers, request.body or None, timeout_s=SWEEP_MS / 1000, may_wait=may_wait
        ) as found:
            kept = [(name.lower(), text) for name, text in found.raw_headers if name.lower() not in _NOT_RETURNED]
            if found.content_type in _STREAMS:
                response: Response = StreamingResponse(self._take_chunks(), found.status)
                response.raw_headers = kept
                self._response.set_result(response)
                await self._pass_chunks(found.content)
            else:
                self._response.set_result(PiecewiseResponse(await found.read(), found.status, kept))

    async def _pass_chunks(self, content: aiohttp.StreamReader) -> None:
        """Read no faster than the caller does."""
        while not content.at_eof():
            async with asyncio.timeout(SILENCE_S):
                if chunk := await content.readany():
                    self._chunks.put_nowait(chunk)
                    await self._chunks.join()

    async def _take_chunks(self) -> AsyncIterator[bytes]:
        while chunk := await self._chunks.get():
            yield chunk
            self._chunks.task_done()

    def _end(self, task: asyncio.Task[None]) -> None:
        """A stream that breaks off just ends. Its reader connects again, and gets the error then."""
        self._hang_up.cancel()
        self._chunks.put_nowait(b"")
        error = StoreUnavailable("the event store is stopping: connect again") if task.cancelled() else task.exception()
        if error is not None and not self._response.done():
            self._response.set_exception(error)


def respond_in_doubt(error: StoreUnavailable, request: Request, status: int) -> Response:
    """Return the response to a write whose outcome is unknown."""
    lost = StoreUnavailable(f"{error.detail}; the request {IN_DOUBT}", **error.extensions | {"in_doubt": True})
    return problem_response(lost, request.path, status)


def _copy_headers(headers: Headers) -> dict[str, str]:
    """The other shard has another host name, so it is told whether the request came from another origin."""
    copied: dict[str, str] = {} if is_own_origin(headers) else {"sec-fetch-site": "cross-site"}
    for name, value in headers:
        if name not in _NOT_SENT:
            copied.setdefault(name.decode("latin-1"), value.decode(errors="backslashreplace"))
    return copied
