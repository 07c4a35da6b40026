"""The short list of REST has every filter of a selection."""

import httpx
import pytest

from loom.client.selection.filters import FILTERS
from loom_event_store.clients.lists import LIST
from tests.fixtures.kernel.drivers import StoreHarness
from tests.fixtures.served_store import serve_store


@pytest.mark.parametrize(
    ("query", "ids"),
    [
        ("state=unbegun&roots=true", ["delayed"]),
        ("state=scheduled&state=running&workflow=w@0", ["delayed", "parent"]),
        ("status=running&status=pending&group=acme&roots=true&since=0", ["parent"]),
        ("parent=parent&status=running", []),
        ("until=0", []),
    ],
)
async def test_the_filters_narrow_the_list(query, ids):
    """Statuses and states may be repeated."""
    harness = StoreHarness()
    harness.start("parent", group="acme").claim().start_child("k")
    harness.start("delayed", delay_ms=60_000)

    async with serve_store(harness.store) as server, httpx.AsyncClient(trust_env=False) as http:
        listed = await http.get(f"{server.url}/v1/namespaces/shop/executions:short?{query}")

    assert [item["id"] for item in listed.json()["items"]] == ids


async def test_a_parent_that_is_no_id_is_refused_under_its_own_name():
    """The store would name its own member, `execution_id`, which the caller has never sent."""
    async with serve_store(StoreHarness().store) as server, httpx.AsyncClient(trust_env=False) as http:
        refused = await http.get(f"{server.url}/v1/namespaces/shop/executions:short", params={"parent": "order/17"})

    assert refused.status_code == 400
    assert refused.json()["detail"].startswith("parent: must be")


def test_each_filter_is_a_parameter():
    """The others are the version, the cursor and the limit."""
    assert len(LIST.parameters) == len(FILTERS) + 3
