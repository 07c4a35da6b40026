"""People with tokens start, send and decide in every way, and try to pass for somebody else."""

from __future__ import annotations

import json
import secrets
from collections.abc import AsyncIterator
from typing import Any

import httpx

from loom.kernel import calls as c
from loom.wire.codec import RELAYED_HEADER, body_of, url_of
from loom.wire.paths import BY_CALL
from loom_conformance.approvals import KEY, start_asking
from loom_conformance.harness import Execution, Harness
from tools.drills.access.identity import token
from tools.drills.findings import Claim

SETTINGS = {
    "LOOM_ACCESS_NAME_CLAIM": "name",
    "LOOM_ACCESS_GROUPS_CLAIM": "realm_access.roles",
    "LOOM_ACCESS_GROUP_SCOPES": json.dumps({"all-staff": "read,start,send decide"}),
}
WAYS = ("protocol", "short", "batch", "console")


def sign_in(sub: str, *groups: str, **claims: Any) -> dict[str, str]:
    """Return the header of a person whose only scopes are those of their groups."""
    own = {"name": sub.title(), "scope": None, "realm_access": {"roles": groups}}
    return {"Authorization": f"Bearer {token(sub=sub, **own | claims)}"}


async def check_people(http: httpx.AsyncClient, harness: Harness) -> list[Claim]:
    """Try a service with SETTINGS. The harness reaches the same store, with every scope."""
    checks = (_check_callers(http, harness), *(_check_deciders(http, harness, way) for way in WAYS))
    return [claim for check in checks async for claim in check]


def expect(text: str, found: object, expected: object) -> Claim:
    """Return the claim that both are equal."""
    return Claim(text, repr(found), found == expected)


async def _check_callers(http: httpx.AsyncClient, harness: Harness) -> AsyncIterator[Claim]:
    ada = sign_in("ada", "all-staff")
    for way in ("protocol", "batch"):
        for headers, caller in ((ada, "ada"), (ada | {RELAYED_HEADER: "1"}, None)):
            start, path = harness.start_call(), BY_CALL[c.Start]
            url, body = url_of(path, start), json.loads(body_of(path, start) or "")
            yield expect(
                f"{way}: a body names a caller", await _post(http, way, url, body | {"caller": "bob"}, headers), 400
            )
            await _post(http, way, url, body, headers)
            log = await harness.store.ask(c.ReadEvents(namespace=start.namespace, execution_id=start.execution_id))
            yield expect(f"{way}: the caller of a start", log.events[0].payload.parse().get("caller"), caller)
    execution, root = harness.unknown_execution(), f"/v1/namespaces/{harness.namespace}"
    id = execution.ref.execution_id
    (await http.post(f"{root}/workflows/refund?id={id}", json={"caller": "bob"}, headers=ada)).raise_for_status()
    (await http.post(f"{root}/executions/{id}/send/note", json={"caller": "bob"}, headers=ada)).raise_for_status()
    (unread,) = (await harness.store.ask(c.ReadInbox(**execution.at))).items
    yield expect("the caller of a message", (unread.caller, unread.caller_name), ("ada", "Ada"))
    page = await http.get(f"/console/executions/{harness.namespace}/{id}", headers=sign_in("bob", "all-staff"))
    yield expect("the console names the starter", "Started by</dt><dd>Ada (ada)" in page.text, True)
    yield expect("the console names its reader", "Signed in as <strong>Bob (bob)<" in page.text, True)


async def _check_deciders(http: httpx.AsyncClient, harness: Harness, way: str) -> AsyncIterator[Claim]:
    execution = await start_asking(harness, schema={"type": "boolean"}, by=["cfo"], groups=["finance"], not_by=["ada"])
    ada, eve = sign_in("ada", "all-staff", "finance", name="Bob"), sign_in("eve", "all-staff")
    barred: dict[str, tuple[dict[str, str], dict[str, Any]]] = {
        "an excluded member": (ada, {}),
        "an excluded member under another name": (ada, {"decided_by": "cfo"}),
        "a stranger": (eve, {}),
        "a stranger who claims the group": (eve, {"groups": ["finance"]}),
        "a relay that claims the group": (eve | {RELAYED_HEADER: "1"}, {"groups": ["finance"]}),
        "a listed readable name": (sign_in("eve", "all-staff", name="cfo"), {}),
        "a group in another claim": (sign_in("eve", "all-staff", groups=["finance"], roles=["finance"]), {}),
        "a member without the scope": (sign_in("bob", "finance", scope="loom:read"), {}),
    }
    for who, (headers, more) in barred.items():
        yield expect(f"{way}: {who}", await _decide(http, way, execution, headers, more), 403)
    await _decide(http, way, execution, sign_in("bob", "all-staff", "finance"), {})
    closed = (await execution.log())[-1].payload.parse()
    yield expect(f"{way}: a member decides", (closed.get("decided_by"), closed.get("decider_name")), ("bob", "Bob"))


async def _decide(
    http: httpx.AsyncClient, way: str, execution: Execution, headers: dict[str, str], more: dict[str, Any]
) -> int:
    ref, name = execution.ref, more.get("decided_by", "")
    url = f"/v1/namespaces/{ref.namespace}/executions/{ref.execution_id}"
    if way == "short":
        return await _post(http, way, f"{url}/decide/{KEY}" + (name and f"?decided_by={name}"), True, headers)
    if way != "console":
        return await _post(http, way, f"{url}/approvals/{KEY}", {"decision": True, **more}, headers)
    seen = json.dumps({"execution_id": ref.execution_id, "incarnation": str(int(ref.incarnation)), "key": KEY})
    form = {"seen": seen, "seen-schema": '{"type":"boolean"}', "decision": "true", "by": name}
    url = f"/console/actions/{ref.namespace}/decide?id={ref.execution_id}&key={KEY}"
    return (await http.post(url, data=form | {"group": more.get("groups", "")}, headers=headers)).status_code


async def _post(http: httpx.AsyncClient, way: str, url: str, body: object, headers: dict[str, str]) -> int:
    key = {"Idempotency-Key": secrets.token_hex(8)}
    if way != "batch":
        return (await http.post(url, json=body, headers=headers | key)).status_code
    batch = {"calls": [{"method": "POST", "path": url, "headers": key, "body": json.dumps(body)}]}
    return int((await http.post("/v1/calls:batch", json=batch, headers=headers)).json()["status"])
