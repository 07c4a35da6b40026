"""Requests that are made at the same time travel as one."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field, replace
from typing import Any

import pytest

from loom.client.http.batching import BYTES_MAX, IN_FLIGHT_MAX, BatchingTransport
from loom.client.http.pool import Connections
from loom.client.http.transport import HungUp, NoResponse, Request, Response, Unreachable
from loom.wire.batches import BATCH_CALLS, BATCH_PATH
from loom_servicekit.http.bodies import SMALL_BYTES

URL = "http://loom"

Respond = Callable[[int], Awaitable[bytes]]


@dataclass
class Content:
    """The body of a response, which arrives in pieces."""

    pieces: AsyncIterator[bytes]

    def iter_any(self) -> AsyncIterator[bytes]:
        """Return the pieces."""
        return self.pieces


@dataclass
class Streamed:
    """A response that is being received."""

    status: int
    content: Content
    headers: dict[str, str] = field(default_factory=dict)

    async def read(self) -> bytes:
        """Return the whole body."""
        return b"".join([piece async for piece in self.content.pieces])


@dataclass
class Server(Connections):
    """Connections to a server that answers each call with its path.

    `status`: that of responses to batches. `line`: what it sends for each call. `gates`: what a path waits for.
    """

    status: int = 200
    line: str = '{"call":%d,"status":200,"body":"%s"}'
    hangs_up_after: int = BATCH_CALLS
    gates: dict[str, asyncio.Event] = field(default_factory=dict)
    received: list[list[str]] = field(default_factory=list)
    opened: asyncio.Event = field(default_factory=asyncio.Event)
    closed: asyncio.Event = field(default_factory=asyncio.Event)
    batch_bytes: int = 0

    async def send(self, request: Request) -> Response:
        """Answer a request that travels alone."""
        path = request.url.removeprefix(URL)
        self.received.append([path])
        await self._pass(path)
        return Response(200, path.encode())

    @asynccontextmanager
    async def open(self, request: Request) -> AsyncIterator[Any]:
        """Answer a batch, call by call."""
        assert request.url == URL + BATCH_PATH
        assert request.headers["Authorization"] == "Bearer k"
        body = request.body or b""
        self.batch_bytes = len(body)
        calls = json.loads(body)["calls"]
        self.received.append([call["path"] for call in calls])
        self.opened.set()
        try:
            yield Streamed(self.status, Content(self._respond([call["path"] for call in calls])))
        finally:
            self.closed.set()

    async def _respond(self, paths: Sequence[str]) -> AsyncIterator[bytes]:
        for number, path in list(enumerate(paths))[::-1][: self.hangs_up_after]:
            await self._pass(path)
            line = (self.line.replace("%d", str(number)).replace("%s", path) + "\n").encode()
            yield line[:9]
            yield line[9:]

    async def _pass(self, path: str) -> None:
        if path in self.gates:
            await self.gates[path].wait()


def request(path: str, **members: Any) -> Request:
    """Return a request that may share."""
    headers = {"Authorization": "Bearer k", "Idempotency-Key": path}
    sharing = Request(method="POST", url=URL + path, timeout_s=10, headers=headers, may_share=True)
    return replace(sharing, **members)


async def send(transport: BatchingTransport, *paths: str) -> list[str]:
    """Send all requests at once, and return the bodies of their responses."""
    return [answer.body.decode() for answer in await asyncio.gather(*(transport.send(request(path)) for path in paths))]


async def test_requests_of_one_moment_travel_together() -> None:
    """Each caller gets its own response, in whatever order and pieces they arrive."""
    server = Server()
    transport = BatchingTransport(URL, server)

    assert await send(transport, "/a", "/b", "/c") == ["/a", "/b", "/c"]
    assert await send(transport, "/d") == ["/d"]

    assert server.received == [["/a", "/b", "/c"], ["/d"]]


async def test_only_requests_that_may_share_do() -> None:
    """Others are long, or must end when their caller hangs up. A long wait needs a connection of its own."""
    server = Server()
    transport = BatchingTransport(URL, server)
    others = (request("/b", may_share=False), request("/c", body=b"x" * (BYTES_MAX + 1)), request("/d", timeout_s=40))

    await asyncio.gather(*(transport.send(each) for each in (request("/a"), *others, request("/e"))))

    assert sorted(server.received) == [["/a", "/e"], ["/b"], ["/c"], ["/d"]]


async def test_requests_with_another_key_travel_in_another_batch() -> None:
    """A batch has only one key, and a key may be replaced at any time."""
    server = Server()
    transport = BatchingTransport(URL, server)
    other = request("/c", headers={"Authorization": "Bearer new"})

    await asyncio.gather(*(transport.send(each) for each in (request("/a"), request("/b"), other)))

    assert server.received == [["/a", "/b"], ["/c"]]


async def test_a_batch_has_no_more_calls_than_the_server_takes() -> None:
    """The others leave at the same time, in a request of their own."""
    server = Server()

    await send(BatchingTransport(URL, server), *(f"/{number}" for number in range(BATCH_CALLS + 1)))

    assert [len(paths) for paths in server.received] == [BATCH_CALLS, 1]


async def test_a_batch_counts_as_a_small_request() -> None:
    """Services let those pass while large ones wait for memory. Quotes take twice the space in a batch."""
    server = Server()
    transport = BatchingTransport(URL, server)
    half = b'"' * (BYTES_MAX // 2)

    await asyncio.gather(*(transport.send(request(path, body=half)) for path in ("/a", "/b")))

    assert BYTES_MAX < server.batch_bytes <= SMALL_BYTES


async def test_requests_wait_for_a_response_only_for_a_moment() -> None:
    """While the server is busy they gather. But one that answers nobody must not stop the others."""
    server = Server(gates={f"/slow-{number}": asyncio.Event() for number in range(IN_FLIGHT_MAX)})
    transport = BatchingTransport(URL, server)
    slow = []
    for path in server.gates:
        slow.append(asyncio.create_task(send(transport, path)))
        await asyncio.sleep(0.001)
    late = [asyncio.create_task(send(transport, "/a"))]
    await asyncio.sleep(0)
    late.append(asyncio.create_task(send(transport, "/b")))

    assert await asyncio.wait_for(asyncio.gather(*late), 5) == [["/a"], ["/b"]]
    assert server.received[IN_FLIGHT_MAX:] == [["/a", "/b"]]

    for gate in server.gates.values():
        gate.set()
    await asyncio.gather(*slow)


async def test_requests_travel_alone_to_a_server_that_knows_no_batches() -> None:
    """During an upgrade, workers may be newer than the event store."""
    server = Server(status=404)
    transport = BatchingTransport(URL, server)

    assert await send(transport, "/a", "/b") == ["/a", "/b"]
    assert await send(transport, "/c", "/d") == ["/c", "/d"]

    assert server.received == [["/a", "/b"], ["/a"], ["/b"], ["/c"], ["/d"]]


async def test_a_lost_connection_fails_only_the_calls_without_a_response() -> None:
    """Their callers then send them again, because each has its own key."""
    transport = BatchingTransport(URL, Server(hangs_up_after=1))

    lost, answered = await asyncio.gather(
        *(transport.send(request(path)) for path in ("/a", "/b")), return_exceptions=True
    )

    assert answered == Response(200, b"/b")
    assert isinstance(lost, HungUp)


@pytest.mark.parametrize("line", ["<html>", "[]", '{"call":%d}', '{"call":9,"status":200,"body":""}'])
async def test_an_unreadable_response_fails_the_calls(line: str) -> None:
    """It may come from a proxy. Without an error, the callers would wait for ever."""
    transport = BatchingTransport(URL, Server(line=line))

    async with asyncio.timeout(5):
        for error in await asyncio.gather(*(transport.send(request(path)) for path in "ab"), return_exceptions=True):
            assert isinstance(error, NoResponse)


@pytest.mark.parametrize("status", [429, 500, 503, 524])
async def test_a_failure_is_the_response_to_each_call(status: int) -> None:
    """If a proxy gives up, the calls may have taken effect. Only their callers know whether they may be sent again."""
    server = Server(status=status)
    transport = BatchingTransport(URL, server)

    responses = await asyncio.gather(*(transport.send(request(path)) for path in ("/a", "/b")))

    assert [response.status for response in responses] == [status, status]
    assert server.received == [["/a", "/b"]]


async def test_a_closed_transport_raises_an_error() -> None:
    """A caller that is late must not wait for ever."""
    transport = BatchingTransport("http://127.0.0.1:9", Connections())
    with pytest.raises(Unreachable):
        await transport.send(request("/a", url="http://127.0.0.1:9/a"))
    await transport.close()

    async with asyncio.timeout(5):
        with pytest.raises(RuntimeError, match="closed"):
            await transport.send(request("/a", url="http://127.0.0.1:9/a"))


async def test_a_cancelled_caller_takes_no_response_from_the_others() -> None:
    """Its own call may take effect, as if it had been sent alone."""
    transport = BatchingTransport(URL, Server())
    cancelled, other = (asyncio.create_task(transport.send(request(path))) for path in ("/a", "/b"))
    await asyncio.sleep(0)
    cancelled.cancel()

    assert (await other).body == b"/b"
    with pytest.raises(asyncio.CancelledError):
        await cancelled


async def test_a_batch_ends_when_all_its_callers_have_gone() -> None:
    """The server then ends the polls that it holds for them."""
    server = Server(gates={"/a": asyncio.Event(), "/b": asyncio.Event()})
    callers = asyncio.create_task(send(BatchingTransport(URL, server), *server.gates))
    await server.opened.wait()

    callers.cancel()

    await asyncio.wait_for(server.closed.wait(), 5)
