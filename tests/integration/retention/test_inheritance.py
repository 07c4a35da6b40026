"""A policy inherits what it leaves out, accepts units, and is warned about if it is very short."""

import httpx
import pytest
from pydantic import TypeAdapter

from loom.retention.policies import DAY_MS, RetentionPolicy
from loom_retention.app import build_service
from loom_retention.schema import SCHEMA
from loom_retention.settings import RetentionSettings
from loom_retention.store import SqlCatalogue
from loom_servicekit.process.app import create_app
from tests.fixtures.executions import end_execution
from tests.fixtures.own_tables import tables_of_file

YEARS_MS = 2557 * DAY_MS


@pytest.fixture
def tables(tmp_path):
    """Return retention's tables in a new file."""
    with tables_of_file(tmp_path / "retention.db", SCHEMA) as tables:
        yield tables


@pytest.fixture
def ask(store, tables):
    """Return a function that starts the service with the times in `keep`, and sends it one request."""

    async def ask(method, url, body=None, **keep):
        settings = RetentionSettings(dev=True, keep=RetentionPolicy(**keep))
        service = build_service(settings, store=store, catalogue=SqlCatalogue(tables), owner="one")
        async with httpx.AsyncClient(
            transport=httpx.ASGITransport(create_app([service])), base_url="http://r"
        ) as client:
            return (await client.request(method, url, json=body)).json()

    return ask


async def test_a_policy_follows_the_settings_for_what_it_leaves_out(ask):
    """It also does when they change later. Null still means forever."""
    keep = {"completed": "7d", "cancelled": None, "continued": "default"}

    written = await ask("PUT", "/v1/policies/shop", {"keep": keep}, failed=YEARS_MS)
    later = await ask("GET", "/v1/policies", failed=2 * YEARS_MS, completed=YEARS_MS, cancelled=YEARS_MS)

    expected = {"completed": 7 * DAY_MS, "failed": YEARS_MS, "cancelled": None, "continued": 30 * DAY_MS}
    assert written["namespaces"] == {"shop": expected}
    assert later["namespaces"] == {"shop": expected | {"failed": 2 * YEARS_MS}}
    assert (later["inherited"], later["warnings"]) == ({"shop": ["failed", "continued"]}, [])


async def test_a_sweep_keeps_what_the_policy_inherits(ask, store, clock):
    """The built-in default would delete the execution after 30 days."""
    execution = await end_execution(store, "a")
    await ask("PUT", f"/v1/policies/{execution.namespace}", {"keep": {"failed": "1d"}}, completed=YEARS_MS)

    clock.advance(YEARS_MS - 1)
    assert (await ask("POST", "/v1/sweeps", {}, completed=YEARS_MS))["counts"] == {}
    clock.advance(2)
    assert (await ask("POST", "/v1/sweeps", {}, completed=YEARS_MS))["counts"] == {"would-go": 1}


async def test_a_time_that_reaches_back_before_1970_does_not_stop_the_sweep(ask, store, clock):
    """People write a hundred years for forever."""
    await end_execution(store, "a")
    clock.advance(31 * DAY_MS)

    assert (await ask("POST", "/v1/sweeps", {}, failed=36_500 * DAY_MS))["counts"] == {"would-go": 1}


async def test_a_stored_policy_keeps_its_values(ask, tables):
    """Release e5541ca stored a time for every status."""
    keep = '{"completed":60000,"failed":7776000000,"cancelled":2592000000,"continued":null}'
    await tables.write(("write_policy", {"namespace": "shop", "keep": keep}))

    table = await ask("GET", "/v1/policies", failed=YEARS_MS)

    assert table["namespaces"] == {"shop": TypeAdapter(dict).validate_json(keep)}


async def test_generated_clients_get_the_defaults_of_the_service(ask):
    """Some fill in a schema's defaults for what their caller leaves out."""
    schemas = (await ask("GET", "/openapi.json", failed=YEARS_MS))["components"]["schemas"]

    assert schemas["RetentionPolicy"]["properties"]["failed"]["default"] == YEARS_MS
    assert schemas["OwnPolicy"]["properties"]["failed"]["default"] == "default"


@pytest.mark.parametrize("time", ["30", "6M", "1 month", "-1d", "9" * 30 + "d"])
async def test_a_wrong_duration_is_refused(ask, time):
    """A text needs a unit, and the result must fit into 63 bits."""
    problem = await ask("PUT", "/v1/policies/shop", {"keep": {"failed": time}})

    assert problem["detail"].startswith("keep.failed: must be milliseconds, null, or a duration such as")
    assert (await ask("GET", "/v1/policies"))["namespaces"] == {}


async def test_a_time_under_a_minute_is_warned_about(ask, caplog):
    """A setting is logged at the start, and a policy when it is set. Both are in the response."""
    await ask("GET", "/v1/policies", cancelled=30)
    assert [message.partition(":")[0] for message in caplog.messages] == [
        "LOOM_KEEP_CANCELLED keeps cancelled executions for only 30ms"
    ]

    table = await ask("PUT", "/v1/policies/shop", {"keep": {"completed": 30, "failed": "1m"}}, cancelled=30)

    _, of_policy = table["warnings"]
    assert of_policy.startswith("the policy of shop keeps completed executions for only 30ms")
    assert of_policy in caplog.messages
