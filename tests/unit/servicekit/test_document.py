"""The OpenAPI document is made at its first use, beside the other requests."""

import asyncio
import json
import threading

import httpx
import pytest

from loom.wire.paths import SECTIONS
from loom_servicekit.pages.reference import divide_operations
from loom_servicekit.process.app import create_app
from loom_servicekit.service import Service
from tests.fixtures.paths import ROOT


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


def test_the_page_has_each_operation_in_one_section_and_those_of_callers_first():
    """The sections divide one tag, which must stay as it is."""
    document = json.loads((ROOT / "docs" / "openapi.json").read_text("utf-8"))

    sections = divide_operations(document)

    shown = {title: [each["operationId"] for _, _, each in operations] for title, operations in sections.items()}
    described = [each["operationId"] for methods in document["paths"].values() for each in methods.values()]
    assert list(shown) == ["Clients", "Webhooks", *SECTIONS, "Further calls", "Retention", "Batches", "Health"]
    assert sorted(name for names in shown.values() for name in names) == sorted(described)
    assert "claim" in shown["Claims and leases of workers"]
