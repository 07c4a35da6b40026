from __future__ import annotations

import asyncio
import ssl
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from loom.client.http.batching import BatchingTransport
from loom.client.http.connection import HttpClient
from loom.client.http.pool import Connections
from loom.client.http.transport import HungUp, NoResponse, Request, Response, Unreachable
from loom.errors import Invalid, StoreUnavailable
from tests.fixtures.certificates import write_self_signed_certificate
from tests.fixtures.ports import keepable_ports

OK = b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\n{}"

Talk = Callable[[asyncio.StreamReader, asyncio.StreamWriter], Awaitable[None]]


@asynccontextmanager
async def listen(talk: Talk) -> AsyncIterator[str]:
    """Start a server that runs `talk` on every connection; yield its URL."""

    async def until_closed(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            await talk(reader, writer)
        finally:
            writer.close()

    server = await asyncio.start_server(until_closed, "127.0.0.1", 0)
    async with server:
        yield f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"


async def test_transport_reuses_a_connection_until_the_server_closes_it() -> None:
    """The next request opens another one, instead of being lost on the closed one."""
    heads: list[list[bytes]] = []
    closed = asyncio.Event()

    async def two_answers(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        heads.append([])
        for _ in range(2):
            heads[-1].append(await reader.readuntil(b"\r\n\r\n"))
            writer.write(OK)
        writer.close()
        await writer.wait_closed()
        closed.set()

    async with listen(two_answers) as url, Connections() as connections:
        post = Request(method="POST", url=f"{url}/a%2Fb?c=%20", timeout_s=10, headers={"X-Key": "1"})
        answers = [await connections.send(post) for _ in range(2)]
        await closed.wait()
        await asyncio.sleep(0)  # lets the client, on the same loop, see the close
        answers.append(await connections.send(post))

    assert answers == [Response(200, b"{}")] * 3
    assert [len(on_one) for on_one in heads] == [2, 1]
    assert heads[0][0].startswith(b"POST /a%2Fb?c=%20 HTTP/1.1\r\n")


async def test_transport_reports_a_server_that_hung_up() -> None:
    """The server may have read the request. Only a request with a key may be sent again."""

    async def hang_up(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")

    async with listen(hang_up) as url, Connections() as connections:
        with pytest.raises(HungUp):
            await connections.send(Request(method="POST", url=url, timeout_s=10))


async def test_calls_in_a_batch_learn_that_the_server_hung_up() -> None:
    """It has already sent the beginning of its response. But a call with a key may be sent again, as if sent alone."""

    async def hang_up(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n")

    async with listen(hang_up) as url, Connections() as connections:
        post = Request(method="POST", url=url, timeout_s=10, may_share=True)
        transport = BatchingTransport(url, connections)
        errors = await asyncio.gather(transport.send(post), transport.send(post), return_exceptions=True)

    assert [type(error) for error in errors] == [HungUp, HungUp]


async def test_connection_errors_name_host_and_port() -> None:
    """The message lets the reader see a mistyped port."""
    (port,) = keepable_ports(1)

    async with Connections() as connections:
        with pytest.raises(Unreachable):
            await connections.send(Request(method="GET", url=f"http://127.0.0.1:{port}/", timeout_s=10))
    async with HttpClient(f"http://me:secret@127.0.0.1:{port}", key="", attempts=1) as client:
        with pytest.raises(StoreUnavailable, match=f"^127.0.0.1:{port} can't be reached: Connect call failed"):
            await client.call("GET", "/")


async def test_missing_slow_and_incomplete_responses_raise_no_response() -> None:
    """The time limit covers everything up to the last byte, however slowly the bytes come."""

    async def drip(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(b"HTTP/1.1 200 OK\r\ncontent-length: 1000\r\n\r\n")
        while not writer.is_closing():
            writer.write(b"x")
            await asyncio.sleep(0.02)

    async def break_off(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(b"HTTP/1.1 200 OK\r\ncontent-length: 1000\r\n\r\nx")

    for talk in (drip, break_off):
        async with listen(talk) as url, Connections() as connections:
            with pytest.raises(NoResponse) as lost:
                await connections.send(Request(method="POST", url=url, timeout_s=0.2))
            assert not isinstance(lost.value, HungUp | Unreachable)


async def test_transport_does_not_follow_redirects() -> None:
    """An API key must not reach another host."""

    async def redirect(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(b"HTTP/1.1 307 Elsewhere\r\nlocation: http://127.0.0.1:1/\r\ncontent-length: 0\r\n\r\n")

    async with listen(redirect) as url, HttpClient(url, key="k", attempts=1) as client:
        with pytest.raises(StoreUnavailable, match="responded with status 307"):
            await client.call("GET", "/")


async def test_transport_ignores_proxy_environment_variables(monkeypatch: pytest.MonkeyPatch) -> None:
    """Workers talk to a server nearby. A proxy set for the internet would only be in the way."""

    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(OK)

    monkeypatch.setenv("http_proxy", "http://127.0.0.1:1")
    async with listen(answer) as url, Connections() as connections:
        assert await connections.send(Request(method="GET", url=url, timeout_s=10)) == Response(200, b"{}")


@pytest.mark.parametrize("url", ["loom:7300", "http://", "ftp://loom"])
async def test_transport_refuses_invalid_server_urls(url: str) -> None:
    """The error is Invalid, since a retry would not help."""
    async with HttpClient(url, key="") as client:
        with pytest.raises(Invalid, match="HTTP can't carry"):
            await client.call("GET", "/")


async def test_transport_sends_nothing_to_a_server_with_an_untrusted_certificate(tmp_path: Path) -> None:
    """Otherwise anybody in between could read the API key."""
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    context.load_cert_chain(write_self_signed_certificate(tmp_path / "server.pem"))
    server = await asyncio.start_server(lambda reader, writer: None, "127.0.0.1", 0, ssl=context)

    async with server, Connections() as connections:
        url = f"https://127.0.0.1:{server.sockets[0].getsockname()[1]}/"
        with pytest.raises(Unreachable, match="certificate verify failed"):
            await connections.send(Request(method="GET", url=url, timeout_s=10))
