from __future__ import annotations

import json
import time

import httpx

from tests.fixtures.console_server import ConsoleServer
from tests.fixtures.kernel.drivers import StoreHarness, message

EVENT_STREAM = {"Accept": "text/event-stream"}
STOPPED_S = 5.0  # limit for a stop; uvicorn alone would wait ten seconds for an open stream


async def test_console_pages_stream_their_changes(harness: StoreHarness, console_server: ConsoleServer) -> None:
    """The main part is sent at once and after each change. An open stream does not delay the service's shutdown."""
    driver = harness.start_parked(message("paid"))

    async with (
        httpx.AsyncClient(base_url=console_server.url, trust_env=False) as client,
        client.stream("GET", f"/console/executions/shop/{driver.ref.execution_id}", headers=EVENT_STREAM) as answer,
    ):
        lines = (line async for line in answer.aiter_lines() if line.startswith("data: "))
        first = json.loads((await anext(lines)).removeprefix("data: "))
        driver.send("paid")
        second = json.loads((await anext(lines)).removeprefix("data: "))

        began_at = time.monotonic()
        await console_server.stop()
        stopped_s = time.monotonic() - began_at

    assert first.startswith("<main")
    assert ("waited" in first, "has no worker" in first) == (True, False)
    assert "for a worker" in second
    assert stopped_s < STOPPED_S
