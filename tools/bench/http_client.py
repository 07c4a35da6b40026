"""`make bench-http`: the CPU time of a call through the SDK's client, httpx and aiohttp, by idle connections.

The server runs in the same process and responds at once. Its time is included for every client.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack

import aiohttp
import httpx

from loom.client.http.connection import HttpClient

IDLE = (1, 16, 64)
CALLS = 300
ANSWER = b"HTTP/1.1 200 OK\r\ncontent-type: application/json\r\ncontent-length: 2\r\n\r\n{}"

Ask = Callable[[], Awaitable[object]]


class Server(asyncio.Protocol):
    """A server that sends the same response to every request."""

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Keep the transport."""
        assert isinstance(transport, asyncio.Transport)
        self._transport = transport

    def data_received(self, data: bytes) -> None:
        """Respond. All requests have no body, so these are the headers."""
        self._transport.write(ANSWER)


async def cost_us(ask: Ask, idle: int) -> float:
    """Open `idle` connections, then return the CPU time of one call after another."""
    await asyncio.gather(*(ask() for _ in range(idle)))
    began = time.process_time()
    for _ in range(CALLS):
        await ask()
    return (time.process_time() - began) / CALLS * 1e6


async def main() -> None:
    """Print a row for each client."""
    async with AsyncExitStack() as stack:
        server = await asyncio.get_running_loop().create_server(Server, "127.0.0.1", 0)
        url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}/"
        limits = httpx.Limits(max_connections=256, max_keepalive_connections=64)
        old = await stack.enter_async_context(httpx.AsyncClient(trust_env=False, limits=limits))
        bare = await stack.enter_async_context(aiohttp.ClientSession())
        ours = await stack.enter_async_context(HttpClient(url, key=""))

        async def ask_aiohttp() -> bytes:
            async with bare.get(url) as answer:
                return await answer.read()

        clients: dict[str, Ask] = {
            "httpx": lambda: old.get(url),
            "aiohttp": ask_aiohttp,
            "loom": lambda: ours.call("GET", "/"),
        }
        print("CPU time per call in µs, by the number of idle connections")
        print(f"{'client':20}" + "".join(f"{idle:>10}" for idle in IDLE))
        for name, ask in clients.items():
            print(f"{name:20}" + "".join([f"{await cost_us(ask, idle):>10.0f}" for idle in IDLE]), flush=True)
        server.close()


if __name__ == "__main__":
    asyncio.run(main())
