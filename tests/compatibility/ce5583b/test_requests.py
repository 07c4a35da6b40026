"""Requests and settings in the spelling of ce5583b."""

import httpx
import pytest

from loom.stores.memory import MemoryEventStore
from loom.wire.scopes import Scope
from loom_event_store.app import build_service
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.access.gate import Gate
from loom_servicekit.access.judge import Allowance, Caller
from loom_servicekit.access.keys import KeyFile, new_key
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.process.app import create_app
from loom_servicekit.settings import SettingsError, read_settings

NAMESPACE = "/v1/namespaces/shop"
ORDER = f"{NAMESPACE}/executions/order"
GRANT = {"nonce": "n" * 32, "owner": "by-hand", "ttl_ms": 60_000}
DUTY = {"owner": "me", "term": 0, "ttl_ms": 60_000}


def connect(gate=None):
    """Return a client of an event store in memory."""
    service = build_service(EventStoreSettings(dev=True), store=MemoryEventStore(), bus=InProcessBus())
    transport = httpx.ASGITransport(create_app([service], gate=gate))
    return httpx.AsyncClient(transport=transport, base_url="http://127.0.0.1")


@pytest.fixture
async def http():
    """Yield a client that needs no key."""
    async with connect() as client:
        yield client


async def post(http, path, key="key", **body):
    """Return the body of a successful response."""
    response = await http.post(path, json=body, headers={"Idempotency-Key": key})
    assert response.is_success, response.text
    return response.json()


@pytest.fixture
async def credential(http):
    """Start and claim the order. Return its credential as an old program sends it."""
    await post(http, f"{NAMESPACE}/executions", execution_id="order", workflow="w", code_version="0", queue="q")
    (claimed,) = (await post(http, f"{NAMESPACE}/claims", queue="q", workflows=["w@0"], max=1, **GRANT))["items"]
    credential = claimed["credential"]
    credential["nonce"] = credential.pop("grant_secret")
    return credential


async def test_old_members_have_their_effect(http, credential):
    """A parent's requests, from its children to its park. The response has today's names."""
    await post(http, f"{ORDER}/children", "a", credential=credential, child_key="a", workflow="w", close="abandon")
    await post(http, f"{ORDER}/events", "b", credential=credential, events=[{"kind": "noted"}], release=["a"])
    item = {"execution_id": "order", "credential": credential, "events": [{"kind": "noted"}]}
    await post(http, f"{NAMESPACE}/events:batch", "c", items=[item])
    await post(http, f"{ORDER}/messages", chain="*", message_id="m", name="other", sender=credential)
    heard = (await post(http, f"{ORDER}/cancel", "d", chain="*"))["cancel_seq"]
    waits = [{"id": "w", "timer": {"wake_at": 1}}]
    parked = await post(http, f"{ORDER}/park", "e", credential=credential, waits=waits, heard=heard)

    (child,) = (await http.get(f"{ORDER}/children")).json()["items"]
    due = (await http.get("/v1/parks?about=overdue")).json()["items"]
    assert (child["on_parent_close"], child["ignored"]) == ("abandon", True)
    assert parked["answered_seq"] is None
    assert [each["execution"]["execution_id"] for each in due] == ["order"]


async def test_payloads_keep_their_text(http, credential):
    """Old names inside a payload are the user's own, and so are its spaces and numbers."""
    payload = '{"nonce" : 1.50, "credential": {"nonce": "\\u00e9é", "grant_secret": 1e400}, "release": [ ]}'
    body = httpx.Request("POST", "/", json={"credential": credential, "events": [{"kind": "k", "payload": "HERE"}]})
    headers = {"Idempotency-Key": "append", "Content-Type": "application/json"}

    response = await http.post(
        f"{ORDER}/events", content=body.read().decode().replace('"HERE"', payload), headers=headers
    )

    assert response.status_code == 201
    assert payload in (await http.get(f"{ORDER}/events")).text


async def test_retry_in_the_new_spelling_is_recognised(http, credential):
    """Both spellings are the same call."""
    child = {"credential": credential, "child_key": "a", "workflow": "w"}

    first = await post(http, f"{ORDER}/children", "a", **child, close="abandon")
    again = await post(http, f"{ORDER}/children", "a", **child, on_parent_close="abandon")

    assert (again["child"], again["seq"]) == (first["child"], first["seq"])


async def test_wrong_uses_of_old_members_are_refused(http, credential):
    """Both spellings at once, and an old name in a call that never had it."""
    responses = [
        await http.get("/v1/parks?about=overdue&kind=overdue"),
        await http.post(f"{ORDER}/renew", json={"credential": {**credential, "grant_secret": "g"}, "ttl_ms": 1000}),
        await http.post(f"{NAMESPACE}/claims", json={**GRANT, "grant_secret": "g"}),
        await http.post(f"{ORDER}/release", json={"credential": credential, "close": "cancel"}),
    ]

    assert [(response.status_code, response.json()["detail"]) for response in responses] == [
        (400, "about is the old spelling of kind, and both are given: remove about"),
        (400, "nonce is the old spelling of grant_secret, and both are given: remove nonce"),
        (400, "nonce is the old spelling of grant_secret, and both are given: remove nonce"),
        (400, "close is not known here"),
    ]


async def test_duties_are_leader_leases(http):
    """All three methods reach the same lease. The document of the API only has the new route."""
    taken = await post(http, "/v1/duties/a%2Fb", **DUTY)
    reads = [(await http.get(f"/v1/{route}/a%2Fb")).json() for route in ("duties", "leader-leases")]
    resigned = await http.delete("/v1/duties/a%2Fb", params={"owner": "me", "term": taken["term"]})

    assert (taken["name"], reads) == ("a/b", [taken, taken])
    assert resigned.raise_for_status().json()["owner"] is None
    assert "/duties" not in (await http.get("/openapi.json")).raise_for_status().text


@pytest.mark.parametrize("route", ["duties", "leader-leases"])
async def test_duties_need_the_scopes_of_leader_leases(tmp_path, route):
    """Only services may acquire or resign a lease."""
    made = [new_key(Caller(str(scope), (Allowance(scope, "*"),))) for scope in (Scope.READ, Scope.SERVE)]
    (tmp_path / "keys").write_text("".join(f"{line}\n" for _, line in made))
    path, statuses = f"/v1/{route}/relay", []

    async with connect(Gate(KeyFile(tmp_path / "keys"), None, rate=100)) as http:
        for headers in ({}, *({"Authorization": f"Bearer {key}"} for key, _ in made)):
            statuses.append((await http.post(path, json=DUTY, headers=headers)).status_code)
            statuses.append((await http.delete(f"{path}?owner=me&term=1", headers=headers)).status_code)

    assert statuses == [401, 401, 403, 403, 200, 200]


def test_old_setting_is_read(caplog):
    """The log names the new one. Both at once are an error."""
    old, new = "LOOM_LIMITS_FRUITLESS_CLAIMS", "LOOM_LIMITS_CLAIMS_WITHOUT_PROGRESS"

    settings = read_settings(EventStoreSettings, {"LOOM_DEV": "1", old: "5", new: ""})

    assert settings.limits.claims_without_progress == 5
    assert f"write {new}" in caplog.text
    with pytest.raises(SettingsError, match="both are given"):
        read_settings(EventStoreSettings, {old: "5", new: "6"})
