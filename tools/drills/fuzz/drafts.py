"""Requests that succeed, and how they are mixed with random ones."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from random import Random
from typing import Any
from urllib.parse import parse_qs, quote, urlsplit

from schemathesis import Case

from loom.kernel.reruns.undo_runs import OF_RERUNS
from loom.kernel.store.flow_control import EVERY_GROUP
from loom.retention.paths import ERASE
from loom.wire.batches import BATCH_PATH
from loom.wire.codec import body_of, headers_of, url_of
from loom.wire.paths import Path
from loom.wire.results import ENDS
from loom_conformance.harness import Harness
from loom_event_store.webhooks.route import TEMPLATE as WEBHOOK
from tests.fixtures.doubles.webhooks import sign
from tools.drills.fuzz.calls import MAKERS
from tools.drills.fuzz.clients import CLIENT_MAKERS, CLIENT_QUERIES

HELD_MS = 20
_MAKERS = {f"{path.method} {path.template}": (path, make) for path, make in MAKERS.items()}


@dataclass(frozen=True, slots=True)
class Draft:
    """The parts of a request, by the names that schemathesis gives them."""

    path_parameters: Mapping[str, Any]
    query: Mapping[str, Any]
    headers: Mapping[str, str]
    body: Mapping[str, Any] | bytes

    @classmethod
    def of(cls, path: Path, call: Any) -> Draft:
        """Return the request that makes this call."""
        return cls(
            path_parameters={name: quote(str(getattr(call, name)), safe="") for name in path.in_path},
            query=parse_qs(urlsplit(url_of(path, call)).query),
            headers=headers_of(path, call),
            body=call.data if path.has_bytes else json.loads(body_of(path, call) or "{}"),
        )


async def draft(operation: str, harness: Harness) -> Draft:
    """Return a request that succeeds. It is empty if the operation needs no state."""
    if operation == f"POST {BATCH_PATH}":
        return Draft({}, {}, {}, {"calls": [{"method": "GET", "path": "/v1/namespaces"}]})
    if operation == f"POST {ENDS.template}":
        return Draft({"namespace": "shop"}, {}, {}, {"items": [{"execution_id": "a"}]})
    if operation == f"POST {WEBHOOK}":
        body = json.dumps({"action": "opened", "issue": {"title": "The tea is cold"}}).encode()
        return Draft({"webhook": "github"}, {}, sign("github", body), body)
    if operation in CLIENT_MAKERS:
        names, body = await CLIENT_MAKERS[operation](harness)
        return Draft(names, CLIENT_QUERIES.get(operation, {}), {}, body)
    if operation not in _MAKERS:
        return Draft({}, {}, {}, {})
    path, make = _MAKERS[operation]
    return Draft.of(path, await make(harness))


def blend(case: Case[Any], right: Draft, share: float, rng: Random) -> None:
    """Replace this share of a random request's fields by those of a successful one. With 1.0 it has no others."""

    def mix(drawn: Any, prepared: Mapping[str, Any]) -> dict[str, Any]:
        kept = drawn if isinstance(drawn, Mapping) and share < 1 else {}
        return {**kept, **{name: value for name, value in prepared.items() if rng.random() < share or name not in kept}}

    case.path_parameters = mix(case.path_parameters, right.path_parameters)
    case.query = mix(case.query, right.query)
    case.headers.update(mix(case.headers, right.headers))
    if isinstance(right.body, bytes):
        case.body = right.body if rng.random() < share else case.body
    elif right.body or isinstance(case.body, Mapping):
        case.body = mix(case.body, right.body)
        if case.path == ERASE.template and case.body.get("execution_id") is not None:
            del case.body["subject"]  # the schema forbids both
        if case.path.endswith("/limits") and case.body.get("total") is not None:
            case.body["group"] = EVERY_GROUP  # the schema allows no other with a total
        if case.path.endswith("/rerun"):
            forbidden = OF_RERUNS if case.body.get("undo") else ("force", "steps")
            case.body = {name: value for name, value in case.body.items() if name not in forbidden}


def shorten_polls(case: Case[Any]) -> None:
    """Shorten the waiting time of long polls, which are not tested here."""
    for members in (case.query, case.body):
        if isinstance(members, dict) and "wait_ms" in members:
            members["wait_ms"] = HELD_MS
    if "wait" in (case.query or {}) or case.path.endswith(("/updates", "/ask/{name}")):  # these wait by default
        case.query = {**(case.query or {}), "wait": f"{HELD_MS}ms"}
