"""The event store forwards retention's calls, with the key of their caller."""

import asyncio

import httpx
import pytest

from loom.client.event_store import HttpEventStore
from loom.errors import Invalid, StoreUnavailable
from loom.retention.policies import OwnPolicy, ReadPolicies, WritePolicy
from loom_retention.app import build_service
from loom_retention.settings import RetentionSettings
from loom_servicekit.access.gate import open_gate
from loom_servicekit.access.settings import AccessSettings
from loom_servicekit.process.app import create_app
from tests.fixtures.postgres import free_port
from tests.fixtures.served_store import serve_event_store, write_key
from tests.fixtures.serving import serve_app


@pytest.fixture
def served(store, catalogue, tmp_path):
    """Yield the URL of an event store and a key. Only retention checks keys, so it must get the caller's."""
    key = write_key(tmp_path / "keys", "read,admin")
    retention = build_service(RetentionSettings(dev=True), store=store, catalogue=catalogue, owner="one")
    app = create_app([retention], gate=open_gate(AccessSettings(keys=tmp_path / "keys")))
    with serve_app(app) as retention_url, serve_event_store(store, retention_url) as url:
        yield url, key


async def test_calls_reach_retention_alone_and_in_a_batch(served):
    """Calls at the same time share a request, whose key counts for each. Refusals come back as they are."""
    url, key = served
    async with HttpEventStore(url, key=key) as client:
        await asyncio.gather(*(client.ask(WritePolicy(namespace=n, keep=OwnPolicy(failed="2d"))) for n in "abc"))

        assert (await client.ask(ReadPolicies())).namespaces.keys() == set("abc")
        with pytest.raises(Invalid, match=r"keep\.failed"):
            await client.ask(WritePolicy(namespace="a", keep=OwnPolicy(failed="soon")))


def test_the_event_store_lends_no_access_of_its_own(served):
    """A caller without a key gets retention's refusal."""
    url, _ = served

    response = httpx.get(f"{url}/v1/sweeps", trust_env=False)

    assert (response.status_code, response.headers["www-authenticate"]) == (401, "Bearer")


@pytest.mark.parametrize("is_set", [False, True])
async def test_the_error_names_the_setting_if_retention_is_missing(store, is_set):
    """Users can't see which service is behind the address."""
    with serve_event_store(store, f"http://127.0.0.1:{free_port()}" if is_set else None) as url:
        async with HttpEventStore(url, attempts=1) as client:
            with pytest.raises(StoreUnavailable, match="LOOM_RETENTION_URL"):
                await client.ask(ReadPolicies())
