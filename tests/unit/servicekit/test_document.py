"""The OpenAPI document is made at its first use, beside the other requests."""

import asyncio
import threading

import httpx
import pytest

from loom_servicekit.process.app import create_app
from loom_servicekit.service import Service


@pytest.mark.parametrize("path", ["/openapi.json", "/docs"])
async def test_requests_go_on_while_the_document_is_made_once(path):
    """The schemas take seconds, in which an event store must still renew leases."""
    began, answered, made = threading.Event(), threading.Event(), []

    def build_schemas():
        began.set()
        made.append(answered.wait(10))
        return {}

    app = create_app([Service(name="timers", build_schemas=build_schemas)])
    async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://localhost") as client:
        readers = asyncio.gather(client.get(path), client.get(path))
        await asyncio.to_thread(began.wait, 10)
        await client.get("/healthz/live")
        answered.set()

        assert [response.status_code for response in await readers] == [200, 200]
    assert made == [True]
