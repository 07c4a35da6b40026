"""Open connections while a service shuts down."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import httpx
import pytest

from loom_servicekit.process.app import create_app
from loom_servicekit.process.server import Server, server
from loom_servicekit.service import Service


@asynccontextmanager
async def run_server() -> AsyncIterator[tuple[Server, httpx.AsyncClient]]:
    """Run a server on a free port; yield it and a client that keeps its one connection open."""
    running = server(create_app([Service(name="a")]), host="127.0.0.1", port=0)
    task = asyncio.create_task(running.serve())
    while not running.started:  # noqa: ASYNC110 - the server has no event to wait for
        await asyncio.sleep(0.01)
    port = running.servers[0].sockets[0].getsockname()[1]
    limits = httpx.Limits(max_connections=1)
    async with httpx.AsyncClient(base_url=f"http://127.0.0.1:{port}", limits=limits) as client:
        yield running, client
    await task


async def test_stopping_server_still_responds_on_idle_connections() -> None:
    """A client can't know that the server is about to close: its request may be on the way already."""
    async with run_server() as (running, client):
        before = await client.get("/healthz/live")
        running.should_exit = True
        while running.servers[0].is_serving():  # noqa: ASYNC110
            await asyncio.sleep(0.01)

        after = await client.get("/healthz/live")

        assert (before.status_code, after.status_code) == (200, 200)
        assert "connection" not in before.headers
        assert after.headers["connection"] == "close"
        with pytest.raises(httpx.ConnectError):
            await client.get("/healthz/live")
